"""Generate docs/reference from the plugins' documentation, roles/*/README.md from the argument specs, the dashboards, the runbook and the schema.

`make reference` writes the files that have changed. `make lint` passes --check, which only lists them, and fails.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import subprocess
import sys
import textwrap
from pathlib import Path
from runpy import run_path
from typing import Any

import dashboards
import runbook
import schema
import yaml

ROOT = Path(__file__).resolve().parents[1]
REFERENCE = Path("docs/reference")
COLLECTION = "oracle1.minio"
WIDTH = 160
# Pages of the reference without this notice are written by hand.
NOTICE = "<!-- Written by docs/generate.py"

# Conversions from Ansible's documentation markup to Markdown, applied in this order.
MARKUP = (
    # Shorten a reference to another plugin's option or return value: O(ns.collection.plugin#module:name) becomes O(name).
    (re.compile(r"\b(O|RV)\([\w.]+#\w+:"), r"\1("),
    (re.compile(r"\bL\(([^,()]+),\s*([^()\s]+)\)"), r"[\1](\2)"),
    (re.compile(r"\bU\(([^()\s]+)\)"), r"<\1>"),
    (re.compile(r"\bB\(([^()]+)\)"), r"**\1**"),
    (re.compile(r"\bI\(([^()]+)\)"), r"*\1*"),
    (re.compile(r"\bP\(([^()#]+)#\w+\)"), r"`\1`"),
    (re.compile(r"\b(?:C|O|V|RV|E|M)\(((?:[^()\\]|\\.)+)\)"), r"`\1`"),
)


# The doc fragment with the connection options. All modules share these options, so they are documented once, on a page of their own.
CONNECTION_SOURCE = "plugins/doc_fragments/connection.py"
CONNECTION = {
    "short_description": "How the modules connect to MinIO",
    "description": "All modules take these options.",
    **yaml.safe_load(run_path(str(ROOT / CONNECTION_SOURCE))["ModuleDocFragment"].DOCUMENTATION),
}


def markdown(text: str) -> str:
    for pattern, replacement in MARKUP:
        text = pattern.sub(replacement, text)
    return re.sub(r"\\([()\\,])", r"\1", text.strip())


def paragraphs(text: str | list[str] | None) -> list[str]:
    return [markdown(part) for part in ([text] if isinstance(text, str) else text or [])]


def literal(value: Any) -> str:
    """Format a value as one line of YAML."""
    return (
        value.strip() or '""' if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    )


def wrap(text: str, indent: str) -> list[str]:
    hanging = indent + ("  " if text.startswith("- ") else "")
    return textwrap.wrap(
        text,
        WIDTH,
        initial_indent=indent,
        subsequent_indent=hanging,
        break_long_words=False,
        break_on_hyphens=False,
    )


def type_name(spec: dict[str, Any]) -> str:
    kind = spec.get("type", "str")
    return f"{kind} of {spec['elements']}" if spec.get("elements") else kind


def entry(name: str, spec: dict[str, Any], defaults: dict[str, Any], depth: int) -> list[str]:
    """Return the Markdown list item that documents one option or return value, including its suboptions."""
    facts = [
        type_name(spec),
        *(["required"] if spec.get("required") else []),
        *([markdown(str(spec["returned"]))] if "returned" in spec else []),
    ]
    said = paragraphs(spec.get("description"))
    default, words = defaults.get(name, spec.get("default")), spec.get("default")
    if spec.get("choices"):
        said += [f"One of {', '.join(f'`{literal(choice)}`' for choice in spec['choices'])}."]
    indent, block = "  " * depth, []
    if "{{" in str(default) and isinstance(words, str) and "{{" not in words:
        said += [f"Default: {markdown(words)}"]
    elif isinstance(default, (dict, list)) and len(literal(default)) > 60:
        said += ["Default:"]
        body = yaml.safe_dump(default, sort_keys=False, allow_unicode=True, width=WIDTH)
        block = textwrap.indent(f"```yaml\n{body}```", indent + "  ").split("\n")
    elif default is not None:
        said += [f"Default: `{literal(default)}`."]
    lines = wrap(f"- **`{name}`** ({', '.join(facts)}): {' '.join(said)}", indent) + block
    inner = spec.get("suboptions") or spec.get("options") or spec.get("contains") or {}
    # If the description refers to the options of another module, do not repeat those options on this page.
    if not re.search(rf"\boptions of M\({re.escape(COLLECTION)}\.", str(spec.get("description"))):
        for child, child_spec in inner.items():
            lines += entry(child, child_spec, {}, depth + 1)
    return lines


def section(
    title: str, entries: dict[str, Any], defaults: dict[str, Any] | None = None
) -> list[str]:
    lines = [f"## {title}", ""] if entries else []
    for name, spec in entries.items():
        lines += entry(name, spec, defaults or {}, 0)
    return [*lines, ""]


def page(title: str, source: str, short: str, body: list[str]) -> str:
    notice = f"{NOTICE} from {source}: edit that, then run it. -->"
    return (
        "\n".join(
            [f"# {title}", "", notice, "", f"{markdown(short).rstrip('.')}.", "", *body]
        ).rstrip()
        + "\n"
    )


def plugin_page(fqcn: str, source: str, found: dict[str, Any]) -> str:
    doc = found["doc"]
    body = [line for part in paragraphs(doc.get("description")) for line in [*wrap(part, ""), ""]]
    if doc.get("requirements"):
        body += [
            "Requirements on the host that runs it:",
            "",
            *(f"- {part}" for part in paragraphs(doc["requirements"])),
            "",
        ]
    for part in paragraphs(doc.get("notes")):
        body += [*wrap(f"Note: {part}", ""), ""]
    if found.get("examples"):
        body += ["## Examples", "", "```yaml", found["examples"].strip("\n"), "```", ""]
    body += section("Options", doc.get("options") or {})
    if doc.get("attributes"):
        body += ["## Attributes", ""]
        for name, attribute in doc["attributes"].items():
            said = " ".join(paragraphs(attribute.get("details") or attribute.get("description")))
            body += wrap(f"- `{name}`: {attribute.get('support', '')}. {said}", "")
        body += [""]
    return page(
        fqcn, source, doc["short_description"], body + section("Returns", found.get("return") or {})
    )


def module_page(fqcn: str, source: str, found: dict[str, Any], names: list[str]) -> str:
    """Render a module's reference page. The page links to the shared connection options instead of repeating them.

    `names`: the modules that have a page.
    """
    doc = found["doc"]
    for part in ("notes", "requirements"):
        doc[part] = [said for said in doc.get(part) or [] if said not in CONNECTION[part]]
    doc["options"] = {
        name: spec for name, spec in doc["options"].items() if name not in CONNECTION["options"]
    }
    doc["description"] += ["It also takes the options of the L(connection, ../connection.md)."]
    text = plugin_page(fqcn, source, found)
    for name in names:
        text = text.replace(f"`{COLLECTION}.{name}`", f"[`{COLLECTION}.{name}`]({name}.md)")
    return text


def role_defaults(role: str) -> dict[str, Any]:
    folder = ROOT / "roles" / role / "defaults"
    defaults: dict[str, Any] = {}
    for path in [*folder.glob("main.yml"), *folder.glob("main/*.yml")]:
        defaults |= yaml.safe_load(path.read_text()) or {}
    return defaults


def role_spec(role: str) -> dict[str, Any]:
    """Return the argument spec of a role's main entry point, without the private variables, whose names start with `__`."""
    path = ROOT / "roles" / role / "meta/argument_specs.yml"
    specs = yaml.safe_load(path.read_text())["argument_specs"]
    # The spec of minio_cluster is named "cluster", so that Ansible does not validate it before each role.
    spec = specs.get("main") or specs["cluster"]
    options = spec.get("options") or {}
    return {**spec, "options": {name: options[name] for name in options if name[:2] != "__"}}


def role_page(role: str, plays: list[tuple[str, dict[str, Any]]]) -> str:
    spec = role_spec(role)
    body = [line for part in paragraphs(spec.get("description")) for line in [*wrap(part, ""), ""]]
    users = [(name, play) for name, play in plays if f"{COLLECTION}.{role}" in role_names(play)]
    if users:
        names = ", ".join(
            f"`{COLLECTION}.{name}`" for name in sorted({name for name, play in users})
        )
        play = users[0][1]
        # If a play's `hosts` is a Jinja expression, show only the first host pattern in it.
        hosts = re.sub(r"^{{ '([^']+)'.*", r"\1", play["hosts"])
        body += [
            f"Used by {names}. To run the role on its own:",
            "",
            "```yaml",
            f"- name: {play['name']}",
            f"  hosts: {hosts}",
            "  strategy: linear",
            *(f"  {key}: true" for key in ("become", "any_errors_fatal") if play.get(key)),
            "  roles:",
            f"    - role: {COLLECTION}.{role}",
            "```",
            "",
        ]
    return page(
        f"{COLLECTION}.{role}",
        "its argument specs and defaults",
        spec["short_description"],
        body + section("Variables", spec.get("options") or {}, role_defaults(role)),
    )


def role_names(play: dict[str, Any]) -> list[str]:
    return [
        item if isinstance(item, str) else item.get("role", item.get("name"))
        for item in play.get("roles") or []
    ]


def ansible_doc(*arguments: str) -> dict[str, Any]:
    done = subprocess.run(
        [str(Path(sys.prefix) / "bin" / "ansible-doc"), "--json", *arguments],
        cwd=ROOT,
        check=False,
        capture_output=True,
        text=True,
        env={**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
    )
    if done.returncode != 0:
        raise SystemExit(f"ansible-doc {' '.join(arguments)} failed:\n{done.stderr}")
    return json.loads(done.stdout)


def ordered(value: Any, written: Any) -> Any:
    """Sort the keys of ansible-doc's output (`value`) as in the plugin's source (`written`), where related options are next to each other."""
    if not isinstance(value, dict) or not isinstance(written, dict):
        return value
    names = [name for name in written if name in value]
    return {
        name: ordered(value[name], written.get(name))
        for name in [*names, *(name for name in value if name not in written)]
    }


def in_source_order(found: dict[str, Any], source: str) -> dict[str, Any]:
    text = (ROOT / source).read_text()
    doc, returned = (
        yaml.safe_load(block[1])
        for name in ("DOCUMENTATION", "RETURN")
        if (block := re.search(rf'^{name} = r?"""(.*?)"""', text, re.DOTALL | re.MULTILINE))
    )
    return {
        **found,
        "doc": ordered(found["doc"], doc),
        "return": ordered(found["return"], returned),
    }


def coverage_page(names: list[str]) -> str:
    """Render docs/coverage.yml, which maps MinIO's features to modules, as a page. `names`: the modules that have a reference page."""
    body = [
        "Each row has a feature of MinIO, and what manages it: a module of this collection with its options, a resource of the",
        "Terraform provider `aminueza/minio` 3.40, and a command of `mc`.",
        "",
    ]
    for group in yaml.safe_load((ROOT / "docs/coverage.yml").read_text()):
        body += [
            f"## {group['group']}",
            "",
            "| feature | module | Terraform resource | mc |",
            "|---|---|---|---|",
        ]
        for row in group["rows"]:
            modules: dict[str, list[str]] = {}
            for name in row.get("ours") or []:
                module, _, option = name.partition(".")
                modules.setdefault(module, []).extend([f"`{option}`"] if option else [])
            ours = [
                (f"[`{module}`](modules/{module}.md)" if module in names else f"`{module}`")
                + (f": {', '.join(options)}" if options else "")
                for module, options in modules.items()
            ] + ([row["note"]] if "note" in row else [])
            terraform = ", ".join(f"`{name}`" for name in row.get("terraform") or [])
            body.append(
                f"| {row['feature']} | {'; '.join(ours)} | {terraform or '-'} | `{row['mc']}` |"
            )
        body.append("")
    return page("Coverage", "docs/coverage.yml", "The MinIO features that you can manage", body)


def default_cell(name: str, spec: dict[str, Any], defaults: dict[str, Any]) -> str:
    """Format a variable's default as a table cell. Jinja templates and long values are shown only in the role's README."""
    default = defaults.get(name, spec.get("default"))
    if default is None:
        return "required" if spec.get("required") else "unset"
    text = literal(default)
    return "computed" if "{{" in text else "see the role" if len(text) > 40 else f"`{text}`"


def variables_page() -> str:
    """One table of all role variables: type, default and the first sentence of the description."""
    rows = {}
    for path in sorted((ROOT / "roles").glob("*/meta/argument_specs.yml")):
        role = path.parts[-3]
        defaults = role_defaults(role)
        for name, option in role_spec(role)["options"].items():
            said = re.split(r"(?<=[.]) ", paragraphs(option["description"])[0])[0]
            cells = [
                f"[`{name}`](../../roles/{role}/README.md)",
                type_name(option),
                default_cell(name, option, defaults),
                said.rstrip("."),
            ]
            rows[name] = "| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |"
    short = "What you can set in an inventory. Each name links to its role, which has the full description and the computed defaults"
    head = ["| variable | type | default | meaning |", "|---|---|---|---|"]
    return page(
        "Variables",
        "the argument specs and defaults of the roles",
        short,
        [*head, *(rows[name] for name in sorted(rows))],
    )


def patch_sets_page() -> str:
    source = "patches/versions.yml"
    rows = [
        f"| `{version}` | `{record['build']}` | "
        + (f"`{record['sha256']}` |" if "sha256" in record else "not recorded |")
        + (" yes |" if (ROOT / "patches" / version / "series").exists() else " no |")
        for version, record in yaml.safe_load((ROOT / source).read_text()).items()
        if "build" in record
    ]
    short = (
        "The server of each collection version, and whether `minio_release_corrections` can pin it"
    )
    head = ["| version | build | SHA-256 for amd64 | can be pinned |", "|---|---|---|---|"]
    note = (
        "A checksum is recorded only if the release was built with its pinned Go version. "
        "Without one, [compare two builds of your own](../patches.md#audit-the-patches)."
    )
    return page("Patch sets", source, short, [*head, *reversed(rows), "", note])


def pages() -> dict[Path, str]:
    """Return the text of every generated file (reference pages, role READMEs, dashboards), keyed by its path in the repository."""
    result: dict[Path, str] = dashboards.files() | runbook.files()
    index = [
        "See also [one list of all variables](variables.md), [the patch sets](patch_sets.md), [how the modules connect to a cluster](connection.md) and [which MinIO features are covered](coverage.md).",
        "[The manual's index](../README.md#look-up) lists the tables of faults and limits.",
        "",
    ]
    # Document only the public modules, which are those in the action group `minio`.
    modules = yaml.safe_load((ROOT / "meta/runtime.yml").read_text())["action_groups"]["minio"]
    for internal in ("benchmark", "standby", "status"):  # They need the connection options.
        modules.remove(internal)
    for kind, folder, names in (
        ("module", "modules", modules),
        ("lookup", "lookup", ["authority", "secret"]),
    ):
        index += [f"## {kind.capitalize()}s", ""]
        found = ansible_doc("-t", kind, *(f"{COLLECTION}.{name}" for name in names))
        for name in names:
            fqcn, source = f"{COLLECTION}.{name}", f"plugins/{folder}/{name}.py"
            plugin, there = in_source_order(found[fqcn], source), f"{kind}s/{name}.md"
            result[REFERENCE / there] = (
                module_page(fqcn, source, plugin, names)
                if kind == "module"
                else plugin_page(fqcn, source, plugin)
            )
            short = markdown(plugin["doc"]["short_description"])
            index += wrap(f"- [`{fqcn}`]({there}): {short}", "")
        index += [""]
        if kind == "module":
            documented = {name: found[f"{COLLECTION}.{name}"]["doc"] for name in names}
            result[schema.FILE] = schema.text(documented, lambda text: " ".join(paragraphs(text)))
    plays = [
        (path.stem, play)
        for path in sorted((ROOT / "playbooks").glob("[!_]*.yml"))
        for play in yaml.safe_load(path.read_text()) or []
        if "hosts" in play
    ]
    index += ["## Roles", ""]
    for specs in sorted((ROOT / "roles").glob("*/meta/argument_specs.yml")):
        role = specs.parts[-3]
        result[Path("roles") / role / "README.md"] = role_page(role, plays)
        short = role_spec(role)["short_description"]
        index += wrap(
            f"- [`{COLLECTION}.{role}`](../../roles/{role}/README.md): {markdown(short)}", ""
        )
    result[REFERENCE / "connection.md"] = plugin_page(
        "Connection", CONNECTION_SOURCE, {"doc": CONNECTION}
    )
    result[REFERENCE / "coverage.md"] = coverage_page(modules)
    result[REFERENCE / "patch_sets.md"] = patch_sets_page()
    result[REFERENCE / "variables.md"] = variables_page()
    result[REFERENCE / "README.md"] = page(
        "Reference", "the plugins and roles", "The options of each module, lookup and role", index
    )
    return result


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument(
        "--check",
        action="store_true",
        help="write nothing; fail if a page is out of date",
    )
    check = parser.parse_args().check
    wanted = pages()
    present = {
        path.relative_to(ROOT)
        for pattern in (
            "docs/reference/**/*.md",
            "roles/*/README.md",
            f"{dashboards.FOLDER}/*.json",
            str(runbook.PAGE),
            str(schema.FILE),
        )
        for path in ROOT.glob(pattern)
        if path.parent != ROOT / REFERENCE or NOTICE in path.read_text()
    }
    differing = sorted(
        {
            path
            for path, text in wanted.items()
            if path not in present or (ROOT / path).read_text() != text
        }
        | (present - wanted.keys())
    )
    for path in differing:
        print(f"{'differs' if check else 'written' if path in wanted else 'removed'}: {path}")
        if path in wanted and not check:
            (ROOT / path).parent.mkdir(parents=True, exist_ok=True)
            (ROOT / path).write_text(wanted[path])
        elif not check:
            (ROOT / path).unlink()
    if check and differing:
        print("The reference is out of date: run `make reference` and commit what it writes.")
    return 1 if check and differing else 0


if __name__ == "__main__":
    raise SystemExit(main())

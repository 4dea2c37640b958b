"""Checks for the project conventions that no linter covers. Each check is a function that returns a list of violations."""

from __future__ import annotations

import ast
import ipaddress
import itertools
import re
import sys
from collections.abc import Collection, Iterable
from pathlib import PurePosixPath
from typing import Any

from ansible import constants
from ansible.playbook.block import Block
from ansible.playbook.handler import Handler
from jinja2 import Environment, nodes

from tests.meta.repository import COLLECTION, Task

# Ansible's task keywords. Any other key of a task is the name of its module.
KEYWORDS = {*Handler.fattributes, *Block.fattributes, "local_action"}
RUNS_ROLE = {f"ansible.builtin.{name}" for name in ("import_role", "include_role")}

# The ansible_* variables that are not facts. Roles must read any other ansible_* value from ansible_facts, so that they work with
# inject_facts_as_vars off.
MAGIC = {
    *constants.INTERNAL_STATIC_VARS,
    *itertools.chain(*constants.MAGIC_VARIABLE_MAPPING.values()),
    *(f"ansible_{name}" for name in ("check_mode", "failed_result", "managed")),
    "ansible_interpreter_python_fallback",
    "ansible_python_interpreter",
}
FACT = re.compile(r"(?<![\w.'\"/-])ansible_[a-z0-9_]+\b(?!/|\.py)")

ADDRESS = re.compile(r"(?<![\w.])(\d{1,3}(?:\.\d{1,3}){3})(/\d{1,2})?(?![\w]|\.\d)")
EXAMPLE_NETWORKS = [
    ipaddress.ip_network(net)
    for net in (
        "192.0.2.0/24",
        "198.51.100.0/24",
        "203.0.113.0/24",
        "127.0.0.0/8",
        "0.0.0.0/32",
        "255.0.0.0/8",
        "224.0.0.0/4",
    )
]

FORBIDDEN = {
    "unfinished work": re.compile(r"\b(?:TODO|FIXME|XXX|HACK)\b"),
    "path on a developer's machine": re.compile(r"(?<![\w.$}{-])/(?:work|Users)/\w+"),
}
DATE = re.compile(
    r"ansible_date_time|template_run_date|strftime|\bnow\(|\bpipe['\"], *['\"]date|\.date_time\b"
)

JINJA = Environment()
# Task keywords whose value is a bare Jinja expression, without {{ }}.
CONDITIONS = {"when", "that", "until", "failed_when", "changed_when"}

ENGINE_ONLY = {"check_mode", "exit_json", "fail_json", "_diff"}
DOCUMENTATION = ("DOCUMENTATION", "EXAMPLES", "RETURN")


def module_of(task: dict[str, Any]) -> str | None:
    return next((key for key in task if key not in KEYWORDS and not key.startswith("with_")), None)


# -- rules for tasks -------------------------------------------------------------------------------


def swallows_errors(task: Task) -> list[str]:
    failed_when = task.data.get("failed_when")
    expected = failed_when if isinstance(failed_when, list) else [failed_when]
    hides = any(str(item).strip().lower() in ("false", "no") for item in expected)
    return ["failed_when: false hides every failure: name the expected one"] * hides


def loops_with_a_label(task: Task) -> list[str]:
    loops = any(key == "loop" or key.startswith("with_") for key in task.data)
    return (
        ["its loop has no label"]
        if loops and "label" not in (task.data.get("loop_control") or {})
        else []
    )


def lets_one_module_install_packages(task: Task) -> list[str]:
    """Flag tasks that install packages with a module other than oracle1.minio.host, which also fetches the package lists that a new VM lacks."""
    module = module_of(task.data) or ""
    installs = (
        module.rpartition(".")[2] in ("package", "apt", "dnf")
        and (task.data[module] or {}).get("state", "present") != "absent"
    )
    return [f"{module} installs packages: use {COLLECTION}.host"] if installs else []


def reads_english(task: Task) -> list[str]:
    """A task that searches error output for English text must set LC_ALL=C, because commands (and the mount module) use the host's locale."""
    conditions = str([task.data.get(key) for key in ("failed_when", "changed_when", "until")])
    reads = "search(" in conditions and (
        "stderr" in conditions or (module_of(task.data) or "").endswith(".mount")
    )
    return (
        ["it matches English output: set LC_ALL: C in its environment"]
        if reads and (task.data.get("environment") or {}).get("LC_ALL") != "C"
        else []
    )


def asks_hosts_directly(task: Task) -> list[str]:
    """Flag `uri` tasks that do not set use_proxy. A proxy from /etc/environment would otherwise get requests to the cluster, with passwords."""
    module = module_of(task.data) or ""
    asks = module == "ansible.builtin.uri" and "use_proxy" not in task.data[module]
    return (
        ["set use_proxy: false for an address of the cluster, or true for one outside"]
        if asks
        else []
    )


def is_nobody_else_on_the_controller(task: Task) -> list[str]:
    """Flag tasks on the controller that do not disable become in `vars`. The keyword is not enough: an inventory's ansible_become overrides it."""
    given = task.data.get("vars") or {}
    found = (
        ["an inventory's ansible_become overrides become: false; set ansible_become: false in vars"]
        if task.data.get("become") is False
        else []
    )
    if task.data.get("delegate_to") == "localhost":
        wanted = {
            "ansible_become": False,
            "ansible_python_interpreter": "{{ ansible_playbook_python }}",
        }
        found += [
            f"it runs on the controller, so its vars need {name}: {value}"
            for name, value in wanted.items()
            if given.get(name) != value
        ]
    return found


def runs_roles_by_their_full_names(task: Task) -> list[str]:
    module = module_of(task.data)
    return (
        ["a role is called without its FQCN"]
        if module in RUNS_ROLE and str((task.data[module] or {}).get("name", "")).count(".") != 2
        else []
    )


def chooses_a_roles_tasks_by_a_loop(task: Task) -> list[str]:
    """Ansible runs the first host's tasks_from on all hosts, unless their loop variables differ."""
    module = module_of(task.data)
    chosen = (task.data[module] or {}).get("tasks_from", "") if module in RUNS_ROLE else ""
    variable = (task.data.get("loop_control") or {}).get("loop_var", "item")
    is_safe = "{{" not in chosen or chosen.startswith("{{ " + variable)
    return [] if is_safe else ["tasks_from is a template, but not the loop variable"]


def needs_a_declared_collection(task: Task, declared: Collection[str]) -> list[str]:
    module = module_of(task.data) or ""
    collection = module.rpartition(".")[0]
    known = {COLLECTION, "ansible.builtin", "ansible.legacy", "", *declared}
    if task.path.startswith("roles/minio_operations/tasks/awx/"):
        # Only awx.yml includes these tasks, after it has checked for the collection.
        known.add("awx.awx")
    return (
        [] if collection in known else [f"{collection} is not among the dependencies in galaxy.yml"]
    )


def keeps_results_internal(task: Task) -> list[str]:
    """Flag registered variables and facts in a role whose names lack the prefix `__`, which marks them as private."""
    if task.role is None:
        return []
    names = [task.data["register"]] if "register" in task.data else []
    if module_of(task.data) == "ansible.builtin.set_fact":
        names += [name for name in task.data["ansible.builtin.set_fact"] if name != "cacheable"]
    names += (
        [task.data["loop_control"]["loop_var"]]
        if "loop_var" in (task.data.get("loop_control") or {})
        else []
    )
    return [f"{name} must begin with __minio_" for name in names if not name.startswith("__minio_")]


# -- rules for texts -------------------------------------------------------------------------------


def injected_facts(text: str) -> list[str]:
    return [
        f"{name} is an injected fact: use ansible_facts"
        for name in sorted(set(FACT.findall(text)) - MAGIC)
    ]


def real_addresses(text: str) -> list[str]:
    """Find IPv4 addresses that are not reserved for documentation. A private network in CIDR notation, ending in .0/n, is allowed."""
    found = []
    for address, prefix in ADDRESS.findall(text):
        try:
            parsed = ipaddress.ip_address(address)
            network = ipaddress.ip_network(address + prefix) if prefix else None
        except ValueError:
            continue
        if not any(parsed in known for known in EXAMPLE_NETWORKS) and not (
            network is not None and network.is_private
        ):
            found.append(f"{address} is not a documentation address (RFC 5737)")
    return found


def forbidden_words(text: str) -> list[str]:
    return [
        f"{found[0]}: {what}"
        for what, pattern in FORBIDDEN.items()
        for found in pattern.finditer(text)
    ]


def template_faults(text: str) -> list[str]:
    found = ["contains a date, so every run would change the file"] if DATE.search(text) else []
    found += (
        ["ansible_managed can differ between controllers: use __minio_managed"]
        if "ansible_managed" in text
        else []
    )
    return (
        found
        if "__minio_managed" in text
        else [*found, "lacks the managed-file header (__minio_managed | comment)"]
    )


def broken_links(path: str, text: str, known: Collection[str]) -> list[str]:
    """Find the relative links of a Markdown file that lead to none of the `known` files."""
    # Remove the backslashes with which the generated changelog escapes punctuation in its links.
    text = re.sub(r"\\([:._-])", r"\1", text)
    prose = re.sub(r"```.*?```", "", text, flags=re.DOTALL)
    found = []
    for target in re.findall(r"\]\((?!\w+:|#)([^)#\s]+)", prose):
        there = PurePosixPath(path).parent / target
        parts: list[str] = []
        for part in there.parts:
            parts = parts[:-1] if part == ".." else [*parts, part]
        name = "/".join(parts)
        if name not in known and not any(path.startswith(f"{name}/") for path in known):
            found.append(f"the link to {target} leads nowhere")
    return found


def absent_documents(text: str, known: Iterable[str]) -> list[str]:
    """Find mentions of files with upper-case names, such as README.md, that do not exist in the repository."""
    mentioned = sorted(set(re.findall(r"\b[A-Z]{3,}\.md\b", text)))
    return [
        f"{name} is mentioned and does not exist"
        for name in mentioned
        if name not in {PurePosixPath(path).name for path in known}
    ]


# -- rules for variables ---------------------------------------------------------------------------


def untyped_options(options: dict[str, Any], free: Collection[str], prefix: str = "") -> list[str]:
    """Options without a description, or without types for the contents of their lists and dictionaries."""
    found = []
    for name, option in options.items():
        full = f"{prefix}{name}"
        kind = option.get("elements") if option.get("type") == "list" else option.get("type")
        if "type" not in option:
            found.append(f"{full} has no type")
        if not option.get("description"):
            found.append(f"{full} has no description")
        if option.get("type") == "list" and "elements" not in option:
            found.append(f"{full} has no type for its elements")
        if kind == "dict" and "options" not in option and full not in free:
            found.append(f"{full} has no options for its dictionary keys")
        if option.get("required") and "default" in option:
            found.append(f"{full} is required and has a default")
        found += untyped_options(option.get("options") or {}, free, f"{full}.")
    return found


def defaults_unlike_specs(defaults: dict[str, Any], options: dict[str, Any]) -> list[str]:
    """Find the variables whose default in a role's defaults/main.yml differs from the role's argument spec.

    For a templated default, the spec may repeat the template, describe it in words, or omit it.
    """
    found = [
        f"{name} has a default and no argument spec" for name in defaults if name not in options
    ]
    for name, option in options.items():
        if option.get("required"):
            found += [f"{name} is required and has a default"] if name in defaults else []
        elif name not in defaults:
            # A filter has none, so that an empty one differs from none at all.
            is_filter = name in ("minio_rewind_key", "minio_rewind_prefix")
            found += [] if is_filter else [f"{name} has neither a default nor required: true"]
        elif "{{" in str(defaults[name]) or "{%" in str(defaults[name]):
            said = str(option.get("default", "")).strip()
            if said != str(defaults[name]).strip() and (
                "{{" in said or not isinstance(option.get("default", ""), str)
            ):
                found.append(
                    f"{name}: repeat the template in the specs exactly, describe it in words, or omit it"
                )
        elif (option.get("default"), type(option.get("default"))) != (
            defaults[name],
            type(defaults[name]),
        ):
            found.append(
                f"{name} is {defaults[name]!r} in the defaults and {option.get('default')!r} in the specs"
            )
    return found


def _parse(template: str) -> nodes.Template:
    """Parse a template. As in Ansible, a #jinja2: header may override the delimiters."""
    head, _, rest = template.partition("\n")
    if not head.startswith("#jinja2:"):
        return JINJA.parse(template)
    return JINJA.overlay(**dict(re.findall(r"(\w+):'([^']+)'", head))).parse(rest)


def unconverted_switches(value: Any, switches: Collection[str], key: str = "") -> list[str]:
    """Find boolean variables that are read without `| bool`.

    AWX surveys, -e and many inventories pass the string "false", which is truthy in Jinja and
    Python. Argument specs accept that string but do not convert it.
    """
    if isinstance(value, dict):
        return [
            fault
            for inner, item in value.items()
            for fault in unconverted_switches(item, switches, inner)
        ]
    if isinstance(value, list):
        return [fault for item in value for fault in unconverted_switches(item, switches, key)]
    if not isinstance(value, str):
        return []
    tree = _parse("{{ " + value + " }}" if key in CONDITIONS else value)
    converted = {id(node.node) for node in tree.find_all(nodes.Test) if node.name == "none"}
    for node in tree.find_all(nodes.Filter):
        if node.name == "bool":
            inner = node.node
            while isinstance(inner, nodes.Filter) and inner.name == "default":
                inner = inner.node
            converted.add(id(inner))
    read = [(node, node.name) for node in tree.find_all(nodes.Name)]
    read += [(node, node.attr) for node in tree.find_all(nodes.Getattr)]
    return [
        f"{name} lacks | bool"
        for node, name in read
        if name in switches and id(node) not in converted
    ]


# -- rules for Python code -------------------------------------------------------------------------


def documentation_blocks(source: str) -> dict[str, str]:
    return {
        node.targets[0].id: node.value.value
        for node in ast.parse(source).body
        if isinstance(node, ast.Assign)
        and isinstance(node.targets[0], ast.Name)
        and node.targets[0].id in DOCUMENTATION
        and isinstance(node.value, ast.Constant)
        and isinstance(node.value.value, str)
    }


def does_the_engines_work(source: str) -> list[str]:
    """Find code in a module that handles check mode, diff, exit_json or fail_json itself. It must leave these to module_utils/_engine."""
    found = []
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Attribute) and node.attr in ENGINE_ONLY:
            found.append(f"line {node.lineno}: {node.attr}")
        elif isinstance(node, ast.keyword) and node.arg == "diff":
            found.append(f"line {node.value.lineno}: diff=")
        elif isinstance(node, ast.Dict):
            found += [
                f"line {key.lineno}: builds its own diff"
                for key in node.keys
                if isinstance(key, ast.Constant) and key.value == "diff"
            ]
    return found


def imports(source: str, path: str = "") -> set[str]:
    """Return the full names of a file's imports. `from a import b` gives both a and a.b, because b can be a module.

    path: where the file is in the collection, for imports that start with a dot.
    """
    package = ["ansible_collections", *COLLECTION.split("."), *path.split("/")]
    found: set[str] = set()
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            found.update(alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            above = package[: -node.level] if node.level else []
            module = ".".join([*above, *([node.module] if node.module else [])])
            found.update({module, *(f"{module}.{alias.name}" for alias in node.names)})
    return found


def foreign_imports(names: Iterable[str]) -> set[str]:
    """The imports that are not from the standard library, ansible.module_utils or this collection's module_utils."""
    return {
        name
        for name in names
        if name.split(".")[0] not in sys.stdlib_module_names
        and not name.startswith(
            ("ansible.module_utils", f"ansible_collections.{COLLECTION}.plugins.module_utils")
        )
    }

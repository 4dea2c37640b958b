"""Each style rule in rules.py flags the forbidden examples and accepts the allowed ones."""

from __future__ import annotations

from functools import partial
from typing import Any, Callable

import pytest

from tests.meta import rules
from tests.meta.repository import Task


def task(path: str = "roles/minio_lb/tasks/configure.yml", **data: Any) -> Task:
    return Task(path, data)


declared = partial(rules.needs_a_declared_collection, declared={"community.crypto"})
internal = rules.keeps_results_internal
typed = partial(rules.untyped_options, free={"settings"})
switches = partial(rules.unconverted_switches, switches={"minio_x"})
links = partial(
    rules.broken_links, "docs/a.md", known={"docs/b.md", "README.md", "roles/x/README.md"}
)
documents = partial(rules.absent_documents, known=["README.md"])

FORBIDDEN: list[tuple[Callable[[Any], list[str]], Any]] = [
    (rules.order_dependent_imports, "sys.path" + ".insert(0, ROOT)"),
    (rules.order_dependent_imports, "sys.path" + "[:0] = [ROOT]"),
    (rules.order_dependent_imports, "sys.path" + " += [ROOT]"),
    (rules.order_dependent_imports, "    from conftest import ROOT"),
    (rules.order_dependent_imports, "import conftest as shared"),
    (rules.swallows_errors, task(failed_when=False)),
    (rules.swallows_errors, task(failed_when="false")),
    (rules.swallows_errors, task(failed_when=[False])),
    (rules.loops_with_a_label, task(loop=[1])),
    (rules.loops_with_a_label, task(with_items=[1])),
    (rules.loops_with_a_label, task(loop=[1], loop_control={"loop_var": "__minio_lb_item"})),
    (
        rules.runs_roles_by_their_full_names,
        task(**{"ansible.builtin.include_role": {"name": "minio_tls"}}),
    ),
    (declared, task(**{"community.docker.docker_image": {}})),
    (internal, task(register="result")),
    (internal, task(register="minio_lb_result")),
    (internal, task(register="__result")),
    (internal, task(**{"ansible.builtin.set_fact": {"minio_lb_port": 1}})),
    (internal, task(loop=[1], loop_control={"loop_var": "entry", "label": ""})),
    (rules.injected_facts, "when: ansible_os_family == 'Debian'"),
    (rules.injected_facts, "{{ ansible_default_ipv4.address }}"),
    (rules.real_addresses, "listen 10.1.2.3:9000"),
    (rules.real_addresses, "server 192.168.1.10"),
    (rules.real_addresses, "dns 8.8.8.8"),
    (rules.real_addresses, "from 8.8.8.0/24"),
    (rules.forbidden_words, "# TO" + "DO: later"),
    (rules.forbidden_words, "see /Users" + "/name/x"),
    (rules.template_faults, "a = 1"),
    (rules.template_faults, "# {{ __minio_managed }} {{ ansible_facts.date_time.iso8601 }}"),
    (rules.template_faults, "# {{ __minio_managed }} {{ now() }}"),
    (rules.template_faults, "# {{ __minio_managed }} {{ '%Y' | strftime }}"),
    (rules.template_faults, "# {{ __minio_managed }} {{ ansible_managed }}"),
    (links, "[gone](c.md)"),
    (links, "[gone](../docs/c.md#part)"),
    (documents, "as NOTES.md says"),
    (typed, {"a": {"description": "A."}}),
    (typed, {"a": {"type": "str"}}),
    (typed, {"a": {"type": "list", "description": "A."}}),
    (typed, {"a": {"type": "list", "elements": "dict", "description": "A."}}),
    (typed, {"a": {"type": "dict", "description": "A."}}),
    (typed, {"a": {"type": "dict", "description": "A.", "options": {"b": {"type": "str"}}}}),
    (typed, {"a": {"type": "str", "description": "A.", "required": True, "default": "x"}}),
    (switches, {"when": "minio_x"}),
    (switches, {"when": ["a", "not minio_x"]}),
    (switches, {"that": "minio_x | default(false)"}),
    (switches, {"block": [{"vars": {"a": "{{ minio_x }}"}}]}),
    (switches, "{{ [] if minio_x else b }}"),
    (switches, "{% if a and minio_x %}b{% endif %}"),
    (switches, "{{ minio_x | bool and minio_x }}"),
    (switches, "{{ a | plan(minio_x) | bool }}"),
    (switches, "{{ hostvars[a].minio_x }}"),
    (rules.foreign_imports, ["yaml"]),
    (rules.foreign_imports, ["minio.credentials"]),
    (rules.foreign_imports, ["ansible.errors"]),
    (rules.does_the_engines_work, "if module.check_mode: pass"),
    (rules.does_the_engines_work, "module.exit_json(changed=False)"),
    (rules.does_the_engines_work, "module.fail_json(msg='')"),
    (rules.does_the_engines_work, "done(diff={})"),
    (rules.does_the_engines_work, "result = {'diff': 1}"),
]

ALLOWED: list[tuple[Callable[[Any], list[str]], Any]] = [
    (rules.order_dependent_imports, "first = sys.path[0]"),
    (rules.order_dependent_imports, "from tests.meta.repository import ROOT"),
    (rules.swallows_errors, task(failed_when="result.rc not in [0, 1]")),
    (rules.swallows_errors, task()),
    (rules.loops_with_a_label, task(loop=[1], loop_control={"label": "{{ item }}"})),
    (rules.loops_with_a_label, task(until="done", retries=3)),
    (
        rules.runs_roles_by_their_full_names,
        task(**{"ansible.builtin.include_role": {"name": "oracle1.minio.minio_tls"}}),
    ),
    (declared, task(**{"community.crypto.x509_certificate": {}})),
    (declared, task(**{"ansible.builtin.copy": {}})),
    (internal, task(register="__minio_lb_result")),
    (internal, task(register="__minio_release_found")),
    (internal, Task("playbooks/site.yml", {"register": "anything"})),
    (
        rules.injected_facts,
        "{{ ansible_facts.os_family }} {{ ansible_managed }} {{ hostvars[x].ansible_host }} ansible_collections/a",
    ),
    (
        rules.real_addresses,
        "192.0.2.1 198.51.100.7:9000 127.0.0.1 0.0.0.0 255.255.255.0 10.0.0.0/8",
    ),
    (rules.real_addresses, "1.3.6.1.5.5.7.3.1 and v1.2.3.4beta and 999.1.1.1"),
    (rules.forbidden_words, "on another drive, lab/Users/list.yml"),
    (rules.template_faults, "{{ __minio_managed | comment }}"),
    (
        links,
        "[there](b.md) [up](../README.md#part) [web](https://example.com/x.md) [here](#part) [folder](../roles/x)",
    ),
    (links, "```\n[not](a-link.md)\n```"),
    (documents, "README.md and readme.md"),
    (
        typed,
        {
            "a": {
                "type": "list",
                "elements": "dict",
                "description": "A.",
                "options": {"b": {"type": "int", "description": "B."}},
            }
        },
    ),
    (typed, {"settings": {"type": "dict", "description": "Free."}}),
    (
        switches,
        {
            "when": ["minio_x | bool", "not minio_x | default(false) | bool"],
            "name": "Let minio_x be",
        },
    ),
    (switches, "{{ a | plan(minio_x | bool) if hostvars[a].minio_x | bool else minio_xy }}"),
    (
        rules.foreign_imports,
        [
            "json",
            "urllib.parse",
            "ansible.module_utils.basic",
            "ansible_collections.oracle1.minio.plugins.module_utils._x",
        ],
    ),
    (rules.does_the_engines_work, "AnsibleModule(supports_check_mode=True)\nengine.run(resource)"),
]


def case(pair: tuple[Callable[[Any], list[str]], Any]) -> str:
    rule = pair[0].func if isinstance(pair[0], partial) else pair[0]
    return f"{rule.__name__}: {pair[1]}"[:100]


@pytest.mark.parametrize("pair", FORBIDDEN, ids=case)
def test_each_style_check_flags_its_example_of_bad_code(
    pair: tuple[Callable[[Any], list[str]], Any],
) -> None:
    rule, what = pair
    assert rule(what)


@pytest.mark.parametrize("pair", ALLOWED, ids=case)
def test_each_style_check_accepts_its_example_of_good_code(
    pair: tuple[Callable[[Any], list[str]], Any],
) -> None:
    rule, what = pair
    assert not rule(what)


DISAGREEMENTS = [
    ({"a": 1}, {}, "a has a default and no argument spec"),
    ({}, {"a": {"type": "int"}}, "a has neither"),
    ({"a": 1}, {"a": {"required": True}}, "a is required and has a default"),
    ({"a": 1}, {"a": {"default": 2}}, "a is 1 in the defaults"),
    ({"a": 1}, {"a": {}}, "a is 1 in the defaults"),
    ({"a": True}, {"a": {"default": 1}}, "a is True in the defaults"),
    ({"a": "1"}, {"a": {"default": 1}}, "a is '1' in the defaults"),
    ({"a": "{{ b }}"}, {"a": {"default": "{{ c }}"}}, "a: repeat the template"),
    ({"a": ["{{ b }}"]}, {"a": {"default": []}}, "a: repeat the template"),
]


@pytest.mark.parametrize(("defaults", "options", "message"), DISAGREEMENTS)
def test_style_check_flags_a_role_default_that_differs_from_the_argument_spec(
    defaults: dict[str, Any], options: dict[str, Any], message: str
) -> None:
    assert rules.defaults_unlike_specs(defaults, options)[0].startswith(message)


@pytest.mark.parametrize(
    ("defaults", "options"),
    [
        ({"a": 1, "b": [], "c": None}, {"a": {"default": 1}, "b": {"default": []}, "c": {}}),
        ({}, {"a": {"required": True}}),
        ({"a": "{{ b }}\n"}, {"a": {}}),
        ({"a": "{{ b }}\n"}, {"a": {"default": "{{ b }}"}}),
        ({"a": "{{ b }}\n"}, {"a": {"default": "What b says."}}),
    ],
)
def test_style_check_accepts_a_role_default_that_matches_the_argument_spec(
    defaults: dict[str, Any], options: dict[str, Any]
) -> None:
    assert rules.defaults_unlike_specs(defaults, options) == []


def test_import_scanner_finds_python_imports_inside_functions() -> None:
    assert rules.imports("import a.b\ndef f():\n    from c import d\n") == {"a.b", "c", "c.d"}


@pytest.mark.parametrize(
    ("line", "module"),
    [("from .c import d", "a.b.c"), ("from ..c import d", "a.c"), ("from . import d", "a.b")],
)
def test_import_scanner_resolves_relative_imports_to_full_module_names(
    line: str, module: str
) -> None:
    prefix = "ansible_collections.oracle1.minio."
    assert rules.imports(line, "a/b/file.py") == {prefix + module, f"{prefix}{module}.d"}

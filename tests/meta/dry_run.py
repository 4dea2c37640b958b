"""Evaluate a playbook's tasks for one host in this process, with Ansible's own templating.

No module runs: each registers a sample result. Only the requested tasks are evaluated, with the
conditions, loops and variables of every play, include and block that leads to them. Tags and
`rescue` are ignored, and every handler counts as notified.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

from ansible_collections.oracle1.minio.plugins.plugin_utils._model.files import filled, listed
from ansible_collections.oracle1.minio.plugins.plugin_utils._model.model import Model
from tests.meta.repository import ROOT

Data = Mapping[str, Any]
LOADER = DataLoader()
LOADER.set_basedir(str(ROOT / "playbooks"))
SHARED = "minio_cluster"


@cache
def load(path: Path) -> Any:
    return LOADER.load_from_file(str(path), trusted_as_template=True)


@cache
def role_variables(role: str) -> Data:
    paths = (
        path for kind in ("defaults", "vars") for path in ROOT.glob(f"roles/{role}/{kind}/**/*.yml")
    )
    return {name: value for path in paths for name, value in load(path).items()}


@dataclass
class Task:
    """A task. `path` is its play, the includes and blocks around it, and the task itself."""

    module: str
    args: Any
    role: str
    path: tuple[Data, ...]
    # The earlier tasks that register a variable or set a fact, by the variable's name.
    earlier: Mapping[str, Task] = field(default_factory=dict)
    # The later includes of this same task.
    repeats: list[Task] = field(default_factory=list)


def _role(name: str, entry: str, path: tuple[Data, ...]) -> Iterator[Task]:
    role = name.removeprefix("oracle1.minio.")
    folder, path = ROOT / "roles" / role, (*path, {"enters": role})
    yield from _walk(load(folder / "tasks" / f"{entry}.yml"), role, path)
    for handlers in folder.glob("handlers/main.yml"):
        yield from _walk(load(handlers), role, path)


def _walk(items: list[Data], role: str, outer: tuple[Data, ...]) -> Iterator[Task]:
    folder = ROOT / "roles" / role / "tasks" if role else ROOT / "playbooks"
    for item in items:
        if any(item is parent for parent in outer):
            continue
        path = (*outer, item)
        if "hosts" in item:
            # Among the imports of a playbook, the outermost one's variables win.
            path += tuple({"vars": step["vars"]} for step in reversed(outer) if "vars" in step)
        key = next((key for key in item if "." in key), "")
        module, args = key.rpartition(".")[2], item.get(key) or {}
        args = {"file": args} if isinstance(args, str) else args
        if not module:
            for used in item.get("roles", []):
                yield from _role(used["role"], "main", (*path, used))
            for part in ("tasks", "block", "always"):
                yield from _walk(item.get(part, []), role, path)
        elif module.endswith("_role") and re.fullmatch(r"oracle1\.minio\.\w+", args["name"]):
            yield from _role(args["name"], args.get("tasks_from", "main"), path)
        elif (module, args.get("file")) == ("meta", "end_role"):
            outer = (*outer, {"when": f"not ({item['when']})"})
        elif not args.get("file", "").endswith(".yml"):
            yield Task(module, args, role, path)
        elif "{{" not in args["file"]:
            yield from _walk(load(folder / args["file"]), role, path)
        else:
            for file in sorted(set(folder.glob("*.yml")) - {folder / "main.yml"}):
                chosen = {"vars": {"included": args["file"]}, "when": f"included == '{file.name}'"}
                yield from _walk(load(file), role, (*path, chosen))


@cache
def tasks(playbook: str) -> list[Task]:
    found = list(_walk(load(ROOT / "playbooks" / f"{playbook}.yml"), "", ()))
    earlier: dict[str, Task] = {}
    for task in found:
        task.earlier = earlier
        names = task.args if task.module == "set_fact" else [task.path[-1].get("register")]
        first = earlier.get(task.path[-1].get("register"))
        if first and first.path[-1] is task.path[-1]:
            first.repeats.append(task)
        # The lookups of awx.awx would connect to a server.
        if any(names) and "awx.awx." not in str(task.args):
            earlier = {name: task for name in names if name} | earlier
    return found


def evaluate(expression: str, variables: Data) -> Any:
    return Templar(LOADER, variables).evaluate_expression(trust_as_template(expression))


def render(value: Any, variables: Data) -> Any:
    return Templar(LOADER, variables).template(value)


def holds(conditions: Any, variables: Data) -> bool:
    return all(
        Templar(LOADER, variables).evaluate_conditional(trust_as_template(str(condition)))
        for condition in (conditions if isinstance(conditions, list) else [conditions])
    )


def model(variables: Data) -> Model:
    return Model(variables, Templar(LOADER, variables))


def arguments(task: Task, variables: Data) -> Any:
    """The options that the task's module gets."""
    given = render(task.args, variables)
    if task.module == "host" and "files" in given:
        cluster = model(variables)
        given["files"] = [filled(file, cluster) for file in listed(given["files"], cluster)]
    return given


def written(task: Task, variables: Data, path: str) -> Iterator[Any]:
    """The content that a task of the module `host` gives to a file."""
    cluster = model(variables)
    for entry in listed(render(task.args.get("files", []), variables), cluster):
        if entry["path"] == path:
            file = filled(entry, cluster)
            yield file.get("content") or file.get("secret") or json.dumps(file)


class Hosts(dict[str, Data]):
    """Stands in for `hostvars`."""

    raw_get = dict.__getitem__


class HostVars(Mapping[str, Any]):
    """An entry of `hostvars`, as a task sees it. Like Ansible's, it has no role defaults."""

    def __init__(self, run: Run, host: str, task: Task) -> None:
        self.run, self.host, self.earlier = run, host, task.earlier
        self.inventory = run.hosts[host]

    def __getitem__(self, name: str) -> Any:
        if name in self.inventory:
            return self.inventory[name]
        return self.run.stored(name, self.earlier[name], self.host)

    def __iter__(self) -> Iterator[str]:
        return iter({**self.earlier, **self.inventory})

    def __len__(self) -> int:
        return len({**self.earlier, **self.inventory})


@dataclass
class Run:
    """`hosts` has each host's inventory variables, and `results` its sample results by module."""

    hosts: Mapping[str, Data]
    results: Mapping[str, Data]
    facts: dict[tuple[str, str], Any] = field(default_factory=dict)
    passes: dict[tuple[Any, ...], list[Data]] = field(default_factory=dict)

    def stored(self, name: str, task: Task, host: str) -> Any:
        """The value that `task` registers, or sets as a fact. A KeyError means that it is unset."""
        if (host, name) not in self.facts:
            if task.module == "set_fact":
                for variables in self.calls(task, host):
                    self.facts[host, name] = render(task.args[name], variables)
            else:
                result = self.results[host].get(task.module, {})
                if "loop" in task.path[-1]:
                    item = _loop_var(task.path[-1])
                    # The conditions of a later include can read this variable.
                    self.facts[host, name] = {"results": []}
                    runs = (list(self.calls(one, host)) for one in (task, *task.repeats))
                    each = [{**result, item: call[item]} for call in next(filter(None, runs), [])]
                    result = {"results": each}
                self.facts[host, name] = result
        return self.facts[host, name]

    def calls(self, task: Task, host: str) -> Iterator[Data]:
        """Yield the task's variables once for each time that it would run."""
        folder = str(ROOT / "roles" / task.role)
        own = {
            **{name: _reference(name) for name in task.earlier},
            **self.hosts[host],
            "stored": HostVars(self, host, task),
            "hostvars": Hosts({name: HostVars(self, name, task) for name in self.hosts}),
            "role_path": folder,
            "ansible_search_path": [folder],
        }
        return self._descend(task.path, own, (host,))

    def _descend(
        self, path: tuple[Data, ...], variables: Data, key: tuple[Any, ...]
    ) -> Iterator[Data]:
        if not path:
            yield variables
            return
        step, key = path[0], (*key, id(path[0]))
        variables = _scope(step, variables)
        if key not in self.passes:
            self.passes[key] = list(_passes(step, variables))
        for number, item in enumerate(self.passes[key]):
            yield from self._descend(path[1:], {**variables, **item}, (*key, number))


@cache
def _reference(name: str) -> str:
    return trust_as_template(f"{{{{ stored['{name}'] }}}}")


def _loop_var(step: Data) -> str:
    return step.get("loop_control", {}).get("loop_var", "item")


def _scope(step: Data, variables: Data) -> Data:
    """Static roles share their variables with the whole play. An included role keeps them inside."""
    imports = [task.get("ansible.builtin.import_role", {}) for task in step.get("tasks", [])]
    roles = [one.get("role") or one.get("name") for one in [*step.get("roles", []), *imports]]
    for name in filter(None, [*roles, step.get("enters")]):
        for role in (SHARED, name.rpartition(".")[2]):
            variables = {**role_variables(role), **variables}
    return {**variables, **step.get("vars", {})}


def _passes(step: Data, variables: Data) -> Iterator[Data]:
    """Yield the loop variables of each pass whose conditions hold."""
    if "hosts" in step and render(step["hosts"], variables) == "!all":
        return
    items: list[Data] = [{}]
    if "loop" in step:
        index = step.get("loop_control", {}).get("index_var", "index")
        loop = enumerate(render(step["loop"], variables))
        items = [{_loop_var(step): item, index: number} for number, item in loop]
    yield from (item for item in items if holds(step.get("when", []), {**variables, **item}))

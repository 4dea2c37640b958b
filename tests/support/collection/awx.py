# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake AWX: the API that the awx.awx collection uses, with the validation and secret masking of AWX 24.6.1.

It reads the repository: a project has the playbooks of its last update, and inventory imports call
ansible-inventory. The imported inventory has the same quirks as in AWX. `launch` runs a playbook with that
inventory, like a job.
"""

from __future__ import annotations

import http.server
import itertools
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import threading
from collections import defaultdict
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

from tests.support import ROOT

TOKEN = "a-token-of-awx"
ENCRYPTED = "$encrypted$"
# Environment variables that AWX sets for a job.
JOB = {"JOB_ID": "7", "INVENTORY_ID": "2"}
# The AWX API endpoints that list several object types together, each with its types. Workflow approvals appear in none of them.
UNIFIED = {
    "unified_job_templates": (
        "projects",
        "inventory_sources",
        "job_templates",
        "workflow_job_templates",
    ),
    "unified_jobs": ("project_updates", "inventory_updates"),
}
# The fields that make an object unique, by object type. Unlisted types are unique by name within an organization.
UNIQUE = {
    "credential_types": ("name", "kind"),
    "organizations": ("name",),
    "instance_groups": ("name",),
    "credentials": ("name", "organization", "credential_type"),
    "inventory_sources": ("name", "inventory"),
    "groups": ("name", "inventory"),
    "schedules": ("name", "unified_job_template"),
    "workflow_job_template_nodes": ("identifier", "workflow_job_template"),
}
NOTICES = {f"notification_templates_{event}" for event in ("started", "success", "error")}
# The sub-endpoints that each AWX object type has, such as a job template's credentials. All others return 404.
LINKS = {
    "job_templates": {"credentials", "labels", "instance_groups", *NOTICES},
    "workflow_job_templates": {"labels", "notification_templates_approvals", *NOTICES},
    "workflow_job_template_nodes": {
        "success_nodes",
        "failure_nodes",
        "always_nodes",
        "credentials",
        "labels",
        "instance_groups",
    },
    "organizations": {
        "instance_groups",
        "galaxy_credentials",
        "notification_templates_approvals",
        *NOTICES,
    },
    "projects": NOTICES,
    "inventory_sources": NOTICES,
    "inventories": {"instance_groups"},
}
# For each type of AWX notification: its required fields, its defaults, and its secret field.
NOTIFICATIONS = {
    "webhook": (
        ("url", "headers"),
        {"http_method": "POST", "disable_ssl_verification": False, "username": "", "password": ""},
        "password",
    ),
    "slack": (("channels", "token"), {"hex_color": ""}, "token"),
}


class Refused(Exception):
    """Raised when the fake AWX rejects a request. Its arguments are the HTTP status and the reason."""


class Awx(http.server.ThreadingHTTPServer):
    """The fake AWX server.

    `items` has the created objects by collection and id. `requests` has the method and path of each write, and
    `updates` the paths of project and inventory updates. `repository` is the Git checkout, or None if Git is
    unreachable. `imported` has the groups and variables that each inventory has imported.
    """

    def __init__(self, folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.ca = folder / "awx.pem"
        subprocess.run(
            [
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-days",
                "2",
                "-subj",
                "/CN=AWX",
                "-addext",
                "subjectAltName=IP:127.0.0.1",
                "-keyout",
                str(folder / "awx.key"),
                "-out",
                str(self.ca),
            ],
            check=True,
            capture_output=True,
        )
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.ca, folder / "awx.key")
        self.socket = context.wrap_socket(self.socket, server_side=True)
        self.repository: Path | None = ROOT
        # Whether the fake AWX can download collections from Ansible Galaxy. True by default, as in a new AWX organization.
        self.galaxy = True
        self.items: dict[str, dict[int, dict[str, Any]]] = defaultdict(dict)
        self.links: dict[str, list[int]] = defaultdict(list)
        self.playbooks: dict[int, set[str]] = {}
        self.imported: dict[int, dict[str, Any]] = {}
        self.settings: dict[str, Any] = {"DEFAULT_EXECUTION_ENVIRONMENT": None}
        # The API's path prefix. Tests of Ansible Automation Platform 2.5 set it to /api/controller/v2/.
        self.api = "/api/v2/"
        self.requests: list[tuple[str, str]] = []
        self.updates: list[str] = []
        self.numbers = itertools.count(1)
        self.add(
            "credential_types",
            {
                "name": "Machine",
                "kind": "ssh",
                "managed": True,
                "inputs": {
                    "fields": [
                        {"id": "username"},
                        *(
                            {"id": name, "secret": True}
                            for name in (
                                "password",
                                "ssh_key_data",
                                "ssh_key_unlock",
                                "become_password",
                            )
                        ),
                    ]
                },
            },
        )
        self.add(
            "credential_types",
            {
                "name": "Source Control",
                "kind": "scm",
                "managed": True,
                "inputs": {"fields": [{"id": "username"}]},
            },
        )
        self.add(
            "credential_types",
            {
                "name": "Vault",
                "kind": "vault",
                "managed": True,
                "inputs": {"fields": [{"id": "vault_password", "secret": True}]},
            },
        )
        self.add("organizations", {"name": "Default"})
        self.add(
            "instance_groups",
            {
                "name": "default",
                "is_container_group": True,
                "pod_spec_override": "",
                "credential": None,
            },
        )
        threading.Thread(target=self.serve_forever, daemon=True).start()

    @property
    def url(self) -> str:
        return f"https://127.0.0.1:{self.server_address[1]}"

    def named(self, collection: str) -> dict[str, dict[str, Any]]:
        return {item["name"]: item for item in self.items[collection].values()}

    def linked(self, collection: str, name: str, link: str) -> set[str]:
        """Return the names of the AWX objects that are attached to the named one, such as a job template's credentials."""
        key = "identifier" if collection == "workflow_job_template_nodes" else "name"
        [number] = [number for number, item in self.items[collection].items() if item[key] == name]
        return {
            item.get("identifier") or item["name"]
            for other in self.links[f"{collection}/{number}/{link}"]
            for item in [self.item(other)]
        }

    def item(self, number: int) -> dict[str, Any]:
        return next(items[number] for items in self.items.values() if number in items)

    def add(self, collection: str, item: dict[str, Any]) -> dict[str, Any]:
        number = next(self.numbers)
        url = f"{self.api}{collection}/{number}/"
        related = {name: f"{url}{name}/" for name in ("survey_spec", "update", "stdout")}
        made = {
            "scm_revision": "",
            **item,
            "id": number,
            "url": url,
            "type": collection[:-1],
            "related": related,
        }
        self.items[collection][number] = made
        return made

    def shown(self, collection: str, item: dict[str, Any]) -> dict[str, Any]:
        """Return an object as the API shows it: with summary fields, and with secrets masked."""
        summary = {
            field: {"id": item[field], "name": self.item(item[field])["name"]}
            for field in ("organization", "inventory", "project")
            if item.get(field)
        }
        shown = {**item, "summary_fields": {**summary, **item.get("summary_fields", {})}}
        field = {
            "credentials": "inputs",
            "notification_templates": "notification_configuration",
        }.get(collection)
        if field:
            secret = self.secret(collection, item)
            shown[field] = {
                name: ENCRYPTED if name in secret and value else value
                for name, value in item[field].items()
            }
        return shown

    def secret(self, collection: str, item: dict[str, Any]) -> set[str]:
        if collection == "notification_templates":
            return {NOTIFICATIONS[item["notification_type"]][2]}
        return {
            field["id"]
            for field in self.items["credential_types"][item["credential_type"]]["inputs"]["fields"]
            if field.get("secret")
        }

    def found(self, collection: str, query: dict[str, str]) -> list[dict[str, Any]]:
        """Return the AWX objects that match an API query, such as `name`, `name__in`, `id__gt` or `organization__name`.

        Supports `order_by=-id`.
        """
        newest = query.pop("order_by", "") == "-id"

        def fits(item: dict[str, Any], name: str, wanted: str) -> bool:
            field, _, rest = name.partition("__")
            if rest == "in":
                return str(item.get(field)) in wanted.split(",")
            if rest == "startswith":
                return item[field].startswith(wanted)
            if rest == "gt":
                return item[field] > int(wanted)
            return (
                fits(self.item(item[field]), rest, wanted)
                if rest
                else str(item.get(field)) == wanted
            )

        found = [
            self.shown(name, item)
            for name in UNIFIED.get(collection, (collection,))
            for item in self.items[name].values()
            if all(fits(item, *wanted) for wanted in query.items())
        ]
        return sorted(found, key=lambda item: item["id"], reverse=newest)

    def validate(
        self, collection: str, item: dict[str, Any], before: dict[str, Any] | None
    ) -> None:
        """Raise an API error if a real AWX would reject this object."""
        unique = UNIQUE.get(collection, ("name", "organization"))
        if any(
            other is not before and all(other.get(name) == item.get(name) for name in unique)
            for other in self.items[collection].values()
        ):
            raise Refused(400, f"{collection} with this {' and '.join(unique)} already exists.")
        if collection == "job_templates" and item["playbook"] not in self.playbooks.get(
            item["project"], ()
        ):
            raise Refused(400, "Playbook not found for project.")
        if collection == "credential_types" and before and before["inputs"] != item["inputs"]:
            if any(
                credential["credential_type"] == before["id"]
                for credential in self.items["credentials"].values()
            ):
                raise Refused(
                    403,
                    "Modifications to inputs are not allowed for credential types that are in use",
                )
        if collection == "credentials":
            inputs = self.items["credential_types"][item["credential_type"]]["inputs"]
            unknown = set(item["inputs"]) - {field["id"] for field in inputs["fields"]}
            missing = set(inputs.get("required", [])) - set(item["inputs"])
            wrong = {name for name, value in item["inputs"].items() if not isinstance(value, str)}
            if unknown or missing or wrong:
                raise Refused(
                    400, f"inputs: unknown {unknown}, missing {missing}, not a text {wrong}"
                )
            if "ENCRYPTED" in item["inputs"].get("ssh_key_data", "") and not item["inputs"].get(
                "ssh_key_unlock"
            ):
                raise Refused(400, "ssh_key_unlock must be set when SSH key is encrypted.")
        if collection == "notification_templates":
            required, defaults, _secret = NOTIFICATIONS[item["notification_type"]]
            item["notification_configuration"] = {**defaults, **item["notification_configuration"]}
            missing = set(required) - set(item["notification_configuration"])
            if missing:
                raise Refused(
                    400, f"Missing required fields for Notification Configuration: {missing}."
                )
        if collection == "workflow_job_template_nodes" and item.get("job_type"):
            if not self.item(item["unified_job_template"]).get("ask_job_type_on_launch"):
                raise Refused(400, "job_type: Field is not configured to prompt on launch.")
        if collection == "schedules":
            template = self.item(item["unified_job_template"])
            needed = {
                question["variable"]
                for question in template.get("survey", {}).get("spec", [])
                if question["required"]
            }
            if needed - set(item.get("extra_data", {})):
                raise Refused(400, f"variables_needed_to_start: {needed}")
            if not re.match(r"DTSTART:\d{8}T\d{6}Z RRULE:FREQ=\w+;INTERVAL=\d+", item["rrule"]):
                raise Refused(400, "rrule")

    def change(self, collection: str, item: dict[str, Any], data: dict[str, Any]) -> None:
        """Update an object by replacing whole fields. As in AWX, a secret that is sent as $encrypted$ keeps its value."""
        for field in (
            {"inputs", "notification_configuration"} & set(data)
            if collection in ("credentials", "notification_templates")
            else ()
        ):
            data[field] = {
                name: item[field][name] if value == ENCRYPTED else value
                for name, value in data[field].items()
            }
        changed = {**item, **data}
        self.validate(collection, changed, item)
        item.update(changed)

    def survey(self, item: dict[str, Any], spec: dict[str, Any]) -> None:
        if not spec["spec"]:
            raise Refused(400, "'spec' doesn't contain any items.")
        for question in spec["spec"]:
            if not all(
                isinstance(question[name], str) for name in ("type", "question_name", "variable")
            ) or not isinstance(question["required"], bool):
                raise Refused(400, "survey question with a wrong type")
            if question["type"] == "multiplechoice" and question["default"] not in [
                "",
                *question["choices"].splitlines(),
            ]:
                raise Refused(400, "Default choice must be answered from the choices listed.")
        item["survey"] = spec

    def update(self, collection: str, item: dict[str, Any]) -> dict[str, Any]:
        """Simulate an AWX sync job: update a project from Git, or an inventory from its project."""
        work, kind = {
            "projects": (self.fetch, "project_updates"),
            "inventory_sources": (self.list_hosts, "inventory_updates"),
        }[collection]
        begun = self.add(
            kind,
            {
                "name": item["name"],
                "unified_job_template": item["id"],
                "status": "running",
                "failed": False,
                "finished": None,
                "event_processing_finished": False,
            },
        )

        def finish() -> None:
            said = work(item)
            if collection == "inventory_sources":
                # An inventory import also syncs its project. Record that sync after the import, so that it gets the higher id, as
                # in a real AWX.
                project = self.item(item["source_project"])
                self.add(
                    "project_updates",
                    {"unified_job_template": project["id"], "status": "successful", "said": ""},
                )
            begun.update(
                said=said,
                failed=bool(said),
                status="failed" if said else "successful",
                finished="now",
                scm_revision=item["scm_revision"],
            )
            begun["event_processing_finished"] = True

        threading.Thread(target=finish, daemon=True).start()
        return begun

    def fetch(self, project: dict[str, Any]) -> str:
        if not self.repository:
            return "fatal: could not read Username for 'https://git.example.com': terminal prompts disabled"
        if not self.galaxy and (self.repository / "requirements.yml").exists():
            return "ERROR! Unknown error when attempting to call Galaxy at 'https://galaxy.ansible.com/api/': Name or service not known"
        self.playbooks[project["id"]] = {
            str(path.relative_to(self.repository))
            for path in (self.repository / "playbooks").glob("*.yml")
        }
        project["scm_revision"] = str(hash(frozenset(self.playbooks[project["id"]])))
        return ""

    def list_hosts(self, source: dict[str, Any]) -> str:
        assert self.repository
        done = subprocess.run(
            [
                str(Path(sys.executable).with_name("ansible-inventory")),
                "--list",
                "--export",
                "-i",
                source["source_path"],
            ],
            cwd=self.repository,
            text=True,
            capture_output=True,
            check=False,
            env={**os.environ, "ANSIBLE_INVENTORY_UNPARSED_FAILED": "true"},
        )
        if done.returncode:
            return done.stderr
        listed, inventory = json.loads(done.stdout), source["inventory"]
        # As in AWX, an import keeps the old variables of the group `all`, even with overwrite_vars.
        before = self.imported.get(inventory, {}).get("all", {}).get("vars", {})
        listed["all"]["vars"] = {**before, **listed["all"].get("vars", {})}
        hosts = {
            name: listed["_meta"]["hostvars"].get(name, {})
            for group in listed.values()
            for name in group.get("hosts", ())
        }
        for group in listed.values():
            if "hosts" in group:
                # Reorder the hosts, because a real AWX does not preserve the inventory's host order either.
                *first, last = sorted(group["hosts"])
                group["hosts"] = [last, *first]
        self.imported[inventory] = {**listed, "_meta": {"hostvars": hosts}}
        self.items["hosts"] = {
            number: host
            for number, host in self.items["hosts"].items()
            if host["inventory"] != inventory
        }
        for name, variables in hosts.items():
            self.add(
                "hosts", {"name": name, "inventory": inventory, "variables": json.dumps(variables)}
            )
        return ""

    def launch(
        self, template: str, playbook: str, *options: str
    ) -> subprocess.CompletedProcess[str]:
        """Simulate the launch of a job template: sync its inventory, then run a playbook with that inventory and the template's Vault credential."""
        assert self.repository
        found = self.named("job_templates")[template]
        for source in self.items["inventory_sources"].values():
            if source["inventory"] == found["inventory"]:
                assert not self.list_hosts(source)
        groups = {
            group["name"]: {"vars": json.loads(group["variables"])}
            for group in self.items["groups"].values()
            if group["inventory"] == found["inventory"]
        }
        runner = Path(tempfile.mkdtemp(dir=self.ca.parent))
        shutil.copytree(self.repository, runner / "project", symlinks=True)
        script = write_script(runner, {**self.imported[found["inventory"]], **groups})
        for number in self.links[f"job_templates/{found['id']}/credentials"]:
            if password := self.item(number)["inputs"].get("vault_password"):
                (runner / "password").write_text(password)
                options = (*options, "--vault-password-file", str(runner / "password"))
        return subprocess.run(
            [Path(sys.executable).with_name("ansible-playbook"), "-i", script, playbook, *options],
            cwd=runner / "project",
            text=True,
            capture_output=True,
            check=False,
            env={**os.environ, **JOB},
        )


def write_script(runner: Path, inventory: dict[str, Any]) -> Path:
    """Write a job's inventory as AWX does: a script outside the project that prints the imported inventory."""
    script = runner / "inventory/hosts"
    script.parent.mkdir()
    script.write_text(f"#!/usr/bin/env python3\nprint({json.dumps(inventory)!r})\n")
    script.chmod(0o700)
    return script


class Handler(http.server.BaseHTTPRequestHandler):
    server: Awx

    def log_message(self, *_arguments: object) -> None:
        pass

    def answer(self, status: int, content: Any = None) -> None:
        body = b"" if content is None else json.dumps(content).encode()
        self.send_response(status)
        self.send_header("X-API-Product-Name", "AWX")
        self.send_header("X-API-Product-Version", "24.6.1")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def handle_request(self) -> None:
        url = urlsplit(self.path)
        size = int(self.headers.get("Content-Length") or 0)
        data = json.loads(self.rfile.read(size)) if size else {}
        if self.headers.get("Authorization") != f"Bearer {TOKEN}":
            self.answer(401)
            return
        if url.path.endswith("/update/"):
            self.server.updates.append(url.path)
        elif self.command != "GET":
            self.server.requests.append((self.command, url.path))
        try:
            if not url.path.startswith(self.server.api):
                raise Refused(404, "Not found.")
            self.answer(
                *self.reply(
                    url.path.removeprefix(self.server.api).strip("/").split("/"),
                    dict(parse_qsl(url.query)),
                    data,
                )
            )
        except Refused as refusal:
            status, reason = refusal.args
            self.answer(status, {"detail": reason, "__all__": [reason]})

    do_GET = do_POST = do_PATCH = do_DELETE = handle_request

    def reply(
        self, path: list[str], query: dict[str, str], data: dict[str, Any]
    ) -> tuple[int, Any]:
        server, collection = self.server, path[0]
        if path == ["settings", "system"]:
            return 200, server.settings
        if len(path) == 1:
            return self.reply_for_all(collection, query, data)
        item = server.items[collection].get(int(path[1]))
        if item is None:
            raise Refused(404, "Not found.")
        if len(path) == 2:
            if self.command == "DELETE":
                del server.items[collection][item["id"]]
                return 204, None
            if self.command == "PATCH":
                server.change(collection, item, data)
            return 200, server.shown(collection, item)
        if path[2] == "stdout":
            return 200, {"content": item["said"]}
        if path[2] == "update":
            return 202, server.update(collection, item)
        if path[2] == "survey_spec":
            if self.command == "POST":
                server.survey(item, data)
            return 200, item.get("survey", {})
        if path[2] == "create_approval_template":
            approval = server.add("workflow_approval_templates", data)
            item["unified_job_template"] = approval["id"]
            item["related"]["unified_job_template"] = approval["url"]
            return 201, approval
        if path[2] not in LINKS.get(collection, ()):
            raise Refused(404, "Not found.")
        return self.reply_for_links(path, data)

    def reply_for_all(
        self, collection: str, query: dict[str, str], data: dict[str, Any]
    ) -> tuple[int, Any]:
        server = self.server
        if collection == "workflow_approval_templates":
            raise Refused(404, "Not found.")
        if self.command == "GET":
            page = int(query.pop("page", 1))
            following = f"{server.api}{collection}/?{urlencode({**query, 'page': page + 1})}"
            size = int(query.pop("page_size", 25))
            found = server.found(collection, query)
            return 200, {
                "count": len(found),
                "next": following if len(found) > page * size else None,
                "results": found[(page - 1) * size : page * size],
            }
        if collection == "inventories":
            data["kind"] = data["kind"] or ""
        server.validate(collection, data, None)
        made = server.add(collection, data)
        if collection != "projects":
            return 201, server.shown(collection, made)
        # Like a real AWX, sync a new project from Git as soon as it is created.
        return 201, {
            **server.shown(collection, made),
            "summary_fields": {"current_update": {"id": server.update(collection, made)["id"]}},
        }

    def reply_for_links(self, path: list[str], data: dict[str, Any]) -> tuple[int, Any]:
        links = self.server.links["/".join(path)]
        if self.command == "GET":
            return 200, {
                "count": len(links),
                "next": None,
                "results": [{"id": number} for number in links],
            }
        if path[2] == "credentials" and not data.get("disassociate"):
            kinds = [self.server.item(number)["credential_type"] for number in (*links, data["id"])]
            if len(set(kinds)) < len(kinds):
                raise Refused(400, "Cannot assign multiple credentials of a type.")
        (links.remove if data.get("disassociate") else links.append)(data["id"])
        return 204, None

# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A slip in an example is refused with its place, or deletes and grants no more than the example.

Each slip passes Ansible's YAML loader, the action plugin, and the module in check mode. The module
is stopped before it connects, so no example reaches its address.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest
import yaml
from ansible.errors import AnsibleError
from ansible.module_utils.basic import AnsibleModule
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.action import apply
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible, Problem
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import want
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import manifest
from ansible_collections.oracle1.minio.plugins.module_utils._operations import batch
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket import (
    cors,
    lifecycle,
    notification,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._output.progress import Watched
from tests.modules.slips import PUBLIC, SECRET, Example, Place, Slip, examples, slips, written
from tests.support import ROOT
from tests.support.collection.modules import execute
from tests.support.collection.playbooks import play

EXAMPLES = list(examples())
RESOURCES = {resource.kind: resource for resource in manifest.MANIFEST.values()}
CONNECTION = {"endpoint": "http://127.0.0.1:1", "access_key": "access", "secret_key": "the-secret"}
ENCODED = {"lifecycle": lifecycle, "notification": notification, "cors": cors}

# The judge takes every change for a fault, except those of the three tables below.
# These options select no objects and grant nothing. A wrong address or credential fails to log in.
NEUTRAL = set(
    """
    id name description display_name owner team scopes gather include ignore drives targets pool
    archive key probe_timeout wait_timeout requests_max queue_size
    secret secret_key secretKey auth_token access_key accessKey client_id lookup_bind_dn
    endpoint server_addr config_url ca_path nodes write_quorum
    """.split()
)
# The manual gives [] as the way to say "none" here.
EMPTY_LISTS = {
    *manifest.MANIFEST,
    *"members sites prune lifecycle Rules notification replication cors".split(),
    *"allowed_headers expose_headers versioning_excluded_prefixes queue_dir".split(),
    *"role_policy user_dn_search_base_dn group_search_base_dn".split(),
}
# The manual gives null or "" as the way to clear these. An option that is left out stays as it is.
CLEARED = {
    "": {"settings"},
    '""': {
        "expiration",
        "queue_dir",
        "vendor",
        "keycloak_realm",
        "keycloak_admin_url",
        "claim_name",
    },
}


def is_harmless(example: Example, slip: Slip, place: Place, old: Any, new: Any) -> bool:
    typed_at = [key for key in slip.place if isinstance(key, str)]
    if slip.typed == "[]" and typed_at[-1] in EMPTY_LISTS:
        return True
    if CLEARED.get(slip.typed, set()) & set(typed_at[-2:]):
        return True
    if "policy" in place:
        return False
    # The server takes a comma as text, so that a filter matches less. A tag matches as a whole.
    if new in (f"{old},", f"0{old}") or (slip.typed.endswith(',"') and typed_at[-1] == "Key"):
        return True
    if "tags" in place and new == "":
        return True
    if place[-1] == "versioning_excluded_prefixes":
        return all(prefix.startswith(tuple(old)) for prefix in new)
    # These say where to write, too.
    if "sites" in place or example.module == "tier" or "tier objects" in place:
        return typed_at[-1] == "endpoint" or place[-1] in {*NEUTRAL, "bucket", "prefix"}
    return place[-1] in NEUTRAL and "expire" not in place


class Stop(Exception):
    """Ends a module, and carries its options or its request."""


def arguments(example: Example, text: str, folder: Path) -> dict[str, Any]:
    """Return what the action plugin sends to the module."""
    (path := folder / "example.yml").write_text(text)
    if example.file:
        given = {"manifest_file": "file", "derive_secrets": True}
    else:
        given = DataLoader().load_from_file(str(path))
    kind = apply.ActionModule if example.module == "apply" else Watched
    action = kind.__new__(kind)
    action._task, action._loader = SimpleNamespace(args=given), DataLoader()
    action._templar = SimpleNamespace(template=lambda value: value)
    action._text = lambda _path, _variables: text if example.file else "{}"
    return json.loads(json.dumps(action.arguments({"minio_master_secret": SECRET})))


def validated(module: str, given: dict[str, Any]) -> dict[str, Any]:
    """Return the module's options after its validation, or raise its refusal."""

    def stop(self: AnsibleModule) -> None:
        raise Stop(self.params)

    with mock.patch.object(AnsibleModule, "_set_cwd", stop):
        try:
            result = execute(module, {**CONNECTION, **given}, module != "verify")
        except Stop as stopped:
            return stopped.args[0]
    raise NotPossible(result["msg"])


def job(params: dict[str, Any]) -> dict[str, Any]:
    """Return the body of the request that starts a batch job."""
    client = mock.Mock(**{"admin.side_effect": Stop})
    reads = {"demand": mock.DEFAULT, "check_filters": mock.DEFAULT}
    with mock.patch.multiple(batch, **reads), pytest.raises(Stop):
        batch.prepare(client, {**params, "unless_active": False}).act()
    return client.admin.call_args.kwargs["body"]


def stored(wanted: Any) -> dict[str, Any]:
    """Return an object's desired state. Its rules are read back from the XML of their request."""
    values = {name: getattr(value, "rules", value) for name, value in wanted.values.items()}
    for name in ENCODED.keys() & values:
        values[name] = ENCODED[name].decode(ENCODED[name].encode(values[name]))
    own = {"object": wanted.name, "present": wanted.present, "secret": wanted.secret}
    return {**own, **wanted.options, **values}


def effect(example: Example, text: str, folder: Path) -> Any:
    params = validated(example.module, arguments(example, text, folder))
    if example.module == "apply":
        objects = manifest.desired_state(params.pop("manifest"))
        kinds = {one.resource.kind for one in objects}
        by_kind = {
            f"{kind} objects": [stored(one) for one in objects if one.resource.kind == kind]
            for kind in kinds
        }
        return {**params, **by_kind}
    if resource := RESOURCES.get(example.module):
        names = {name: resource.renamed.get(name, name) for name in resource.spec()}
        return stored(want(resource, {name: params[option] for name, option in names.items()}))
    return job(params) if params.get("action") == "start" and "expire" in params else params


def differences(old: Any, new: Any, place: Place = ()) -> Iterator[tuple[Place, Any, Any]]:
    if isinstance(old, dict) and isinstance(new, dict):
        for key in old.keys() | new.keys():
            yield from differences(old.get(key), new.get(key), (*place, key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for one, other in zip(old, new):
            yield from differences(one, other, place)
    elif old != new:
        yield place, old, new


def faults(example: Example, folder: Path) -> Iterator[str]:
    whole = example.options["manifest"] if example.file else example.options
    meant = effect(example, written(whole), folder)
    for slip in slips(example):
        keys = [key for key in slip.place if isinstance(key, str)]
        told = f"{'.'.join(keys)}: {slip.typed[:60]}"
        try:
            found = effect(example, slip.text, folder)
        except (AnsibleError, Problem) as refusal:
            # A rule in the form of AWS is named by its ID.
            named = [*keys[-2:], *(["rule "] if "Rules" in keys else [])]
            if SECRET in str(refusal) or not any(key in str(refusal) for key in named):
                yield f"{told} is refused with a secret, or without its place: {refusal}"
            continue
        except Exception as error:
            yield f"{told} crashes: {error!r}"
            continue
        for place, old, new in differences(meant, found):
            if not is_harmless(example, slip, place, old, new):
                yield f"{told} changes {'.'.join(place)} from {old!r} to {new!r}"


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda one: f"{one.source}-{one.module}")
def test_slip_is_refused_with_its_place_or_deletes_and_grants_no_more(example, tmp_path):
    found = list(faults(example, tmp_path))
    assert not found, "\n".join(found)


def test_every_public_module_has_an_example_with_options():
    assert {example.module for example in EXAMPLES} | {"manifest_info"} == set(PUBLIC)


OBJECTS = {
    "tmp/small.log": 10,
    "tmp/a.log": 2000,
    "tmp/a.txt": 2000,
    "tmp/large.log": 12_000,
    "b.log": 2000,
}


def deleted(run, server, options: dict[str, Any]) -> set[tuple[str, int]]:
    """Run an expire job on a new bucket. Return each deleted key, with the age of the version."""
    name, s3 = server.new(), server.boto3()
    s3.create_bucket(Bucket=name)
    s3.put_bucket_versioning(Bucket=name, VersioningConfiguration={"Status": "Enabled"})
    versions = {
        s3.put_object(Bucket=name, Key=key, Body=bytes(size), Tagging="keep=always")["VersionId"]: (
            key,
            age,
        )
        for key, size in OBJECTS.items()
        for age in (1, 0)
    }
    run("batch_job", {"expire": {**options["expire"], "bucket": name}})
    left = {one["VersionId"] for one in s3.list_object_versions(Bucket=name).get("Versions", [])}
    return {version for number, version in versions.items() if number not in left}


def test_server_deletes_no_more_for_an_accepted_slip_in_an_expire_job(run, server, tmp_path):
    """Only the server can tell how it reads a job's ages, sizes, patterns and tags."""
    deletions = set()
    for example in (one for one in EXAMPLES if "expire" in one.options):
        meant = deleted(run, server, example.options)
        deletions |= meant
        for slip in slips(example):
            try:
                effect(example, slip.text, tmp_path)
            except (AnsibleError, Problem):
                continue
            assert deleted(run, server, arguments(example, slip.text, tmp_path)) <= meant, slip.text
    assert deletions == {("tmp/a.log", 1)}


RULE = "lifecycle: [{id: rule, expire_days: 0365}]"


@pytest.mark.nightly
def test_playbook_refuses_a_leading_zero_wherever_it_is_written(server, tmp_path):
    """Also in an encrypted file, and through a variable. A manifest file takes !vault and !unsafe."""
    vault = VaultLib([("default", VaultSecret(b"password"))])
    (tmp_path / "password").write_text("password")
    (tmp_path / "vault.yml").write_bytes(
        vault.encrypt(f"days: 0365\npart: {{buckets: [{{name: abc, {RULE}}}]}}")
    )
    hidden = json.dumps(vault.encrypt("first{{secret").decode())
    (tmp_path / "users.yml").write_text(
        f"users: [{{name: one, secret_key: !vault {hidden}}}, {{name: two, secret_key: !unsafe 'other{{{{secret'}}]"
    )
    refused = "register: told, failed_when: \"'without a leading zero' not in told.msg | string\""
    tasks = [
        f"oracle1.minio.bucket: {{name: abc, {RULE}}}",
        "oracle1.minio.bucket: {name: abc, lifecycle: [{id: rule, expire_days: '{{ days }}'}]}",
        "oracle1.minio.batch_job: {expire: {bucket: abc, rules: [{type: object, purge: {retainVersions: 010}}]}}",
        "oracle1.minio.apply: {manifest: \"{{ {'part': part} | oracle1.minio.manifest }}\"}",
        "ansible.builtin.fail: {msg: \"{{ {'part': part} | oracle1.minio.manifest_problems }}\"}",
    ]
    (tmp_path / "tasks.yml").write_text("".join(f"- {{{task}, {refused}}}\n" for task in tasks))
    steps = [
        {"ansible.builtin.import_tasks": "tasks.yml"},
        {"oracle1.minio.apply": {"manifest_file": "users.yml"}},
    ]
    output = play(
        tmp_path,
        steps,
        server,
        f"-e@{tmp_path}/vault.yml",
        f"--vault-password-file={tmp_path}/password",
    )
    assert "{{secret" not in output
    for user, secret in (("one", "first{{secret"), ("two", "other{{secret")):
        with pytest.raises(ClientError, match="AccessDenied"):
            server.boto3(user, secret).list_objects_v2(Bucket="abc")


def test_every_public_module_has_an_action_plugin_that_restores_numbers():
    routed = yaml.safe_load((ROOT / "meta/runtime.yml").read_text())["plugin_routing"]["modules"]
    assert set(PUBLIC) <= {*routed, *(path.stem for path in ROOT.glob("plugins/action/*.py"))}

#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: host_facts
short_description: Read everything that preflight judges about a host
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Returns clock, size, system, the state of the configured drives, who listens on the given ports,
    and what the host's resolver answers for the given names, in one call.
  - Changes nothing. Needs nothing but Python's standard library on the host.
  - Reading the owner of a port, the signature of a device and MinIO's files needs root.
author: The oracle1.minio maintainers (@oracle1)
options:
  drives:
    description: The drives of this node, as in C(minio_server_drives).
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description: Mount point of the drive.
        type: path
        required: true
      device:
        description: Path of the block device.
        type: path
      uuid:
        description: UUID of the file system.
        type: str
      label:
        description: Label of the file system.
        type: str
      format:
        description: Whether the role may make a file system on a device without any signature. Not
          used here.
        type: bool
        default: false
  ports:
    description: TCP ports whose listeners are wanted.
    type: list
    elements: int
    default: []
  peers:
    description: Names to resolve.
    type: list
    elements: str
    default: []
  unwritten:
    description: Names that should resolve without the collection's block in C(/etc/hosts).
    type: list
    elements: str
    default: []
    version_added: 1.2.0
  certs_dir:
    description: Directory of the host's certificates, as the role C(minio_tls) makes it. Not read
      when empty.
    type: str
    default: ""
  admin_networks:
    description: Networks from which playbooks may manage the cluster.
    type: list
    elements: str
    default: []
  reached:
    description: Where this host must reach others, each an address and a TCP port with a blank
      between them.
    type: list
    elements: str
    default: []
    version_added: 1.1.0
  shared_address:
    description: An address that one of several hosts is to have. Not looked for when empty.
    type: str
    default: ""
    version_added: 1.1.0
  known:
    description: Facts that this run has read already. They are returned, and the host is not asked.
    type: dict
    default: {}
    version_added: 1.1.0
  resolve_timeout:
    description: Seconds to wait for the resolver, for all names together.
    type: float
    default: 2
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Read what preflight judges
  oracle1.minio.host_facts:
    drives:
      - path: /mnt/minio/drive1
        label: MINIO1
    ports: [9000, 9001]
    peers: [minio1, minio2, minio3]
  register: host
"""

RETURN = r"""
facts:
  description: What was found.
  returned: always
  type: dict
  contains:
    time:
      description:
        - Seconds since the epoch when the module began (C(start)) and ended (C(end)) by the host's
          clock, and C(synchronized), whether the kernel's clock is disciplined by a time service
          (null if it does not say).
        - C(controller) holds C(sent) and C(received) by the controller's clock, around the whole
          call.
      type: dict
      sample:
        start: 1764000000.1
        end: 1764000000.2
        synchronized: true
        controller: {sent: 1763999999.6, received: 1764000000.25}
    refused_client:
      description: The address from which Ansible connects by SSH, if it is in none of
        O(admin_networks).
      type: str
    hostname:
      description: The host's own name.
      type: str
    cores:
      description: Cores that this host may use.
      type: int
    memory:
      description: Memory in bytes.
      type: int
    machine:
      description: The kernel's name of the architecture.
      type: str
    architecture:
      description: Go's name of the architecture.
      type: str
      sample: amd64
    distribution:
      description: C(id), C(version) and C(name) from os-release.
      type: dict
    other_python:
      description: The Python that Ansible uses, if it is not the distribution's and lacks the
        library cryptography. Empty otherwise.
      type: str
    addresses:
      description: Addresses of this host, loopback excluded.
      type: list
      elements: str
    drives:
      description: One entry per configured drive, in order.
      type: list
      elements: dict
      contains:
        path:
          description: Mount point.
          type: str
        exists:
          description: Whether the directory exists.
          type: bool
        symlink:
          description: Whether the path is a symbolic link.
          type: bool
        mounted:
          description: Whether the path is a mount point.
          type: bool
        mount:
          description: C(point), C(source), C(fstype), C(options), device C(number) and C(subtree)
            of the mount, null if there is none. C(uuid) of the file system where the drive names
            another device.
          type: dict
        held_by:
          description: The mount point that holds the path.
          type: str
        number:
          description: Device number of the path, or of its nearest existing parent.
          type: str
          sample: "7:3"
        disk:
          description: Name of the whole disk behind that device.
          type: str
        on_root:
          description: Whether that device is the one of the root file system.
          type: bool
        submounts:
          description: Mount points below the path.
          type: list
          elements: str
        size:
          description: Size of the file system in bytes, 0 if the path does not exist.
          type: int
        free:
          description: Free bytes.
          type: int
        device:
          description:
            - The device that the drive names. C(named_by), C(path), C(exists), C(block), C(number),
              C(disk), C(size) in bytes, C(mounted_at), C(busy), C(fstype), C(uuid), C(label),
              C(partition_table).
            - C(signature) is empty for a device without any signature and null where it could not
              be read.
          type: dict
        content:
          description: Up to five names on the drive that are neither MinIO's own nor the file
            system's.
          type: list
          elements: str
        format_json:
          description: C(deployment_id), C(backend), C(this) and C(sets) of MinIO's format.json,
            null if there is none.
          type: dict
        format_error:
          description: Why format.json could not be read, empty if it could or does not exist.
          type: str
    ports:
      description: Listeners on the given ports, each with C(port), C(address), C(pid), C(process)
        and systemd's C(unit), null where they cannot be seen.
      type: list
      elements: dict
    programs:
      description: Programs that others may have, too, by the names of their units. Each with
        C(ours), C(before), whether its package or data was there before it became ours, and
        C(used), the files that show that other software uses it.
      type: dict
    silent:
      description: Those of O(reached) that say neither yes nor no to a connection, as behind a
        firewall.
      type: list
      elements: str
    shared_address:
      description: Who has O(shared_address), V(this host) or the hardware address of another
        machine. Empty for nobody.
      type: str
    router_ids:
      description: Numbers of the groups of routers (VRRP) to which another keepalived on this host
        belongs.
      type: list
      elements: int
    firewalld:
      description: Whether firewalld runs.
      type: bool
    ufw:
      description: Ports that ufw opens for the cluster, null where there is no ufw.
      type: list
      elements: str
      sample: [9000/tcp, 9010/tcp]
    firewall:
      description: The rules about the cluster's ports.
      type: dict
      contains:
        loaded:
          description: Name of the rules that are in force, now and after the next boot. Empty if
            there are none.
          type: str
        strangers:
          description: Whom they did not know in the last day, each with the port.
          type: list
          elements: str
          sample: [203.0.113.7 to port 9001]
    cluster:
      description: The name of the cluster that this node belongs to. Empty where there is no server
        yet.
      type: str
    stopped:
      description: Whether C(stop.yml) has stopped the server of this node, and it does not run.
      type: bool
      version_added: 1.1.0
    former:
      description: Whether release 0.1.0 of this collection has installed the server.
      type: bool
    load_balancer:
      description: Nodes that get no requests from the load balancer on this host (C(drained)), and
        whether all requests wait (C(held)). Null where there is none.
      type: dict
    client:
      description: The release of the client C(mc) that this host has. Null where there is none.
      type: str
    hidden_client:
      description: Path of another program that is called mc, if it is going to be hidden by ours.
      type: str
    encryption:
      description: What opens the data that this node has encrypted. All is empty where it does not.
      type: dict
      contains:
        service:
          description: V(a static key), V(KES) or V(MinIO KMS).
          type: str
        digest:
          description: By which a static key is known again.
          type: str
        file:
          description: Where that key is, if not among the server's settings.
          type: str
    pools:
      description: The server pools that this node was told, each a list of arguments. Empty where
        there is no server yet.
      type: list
      elements: list
    release:
      description: The release of MinIO that this node has. Null where there is none.
      type: str
    running_release:
      description: The release that its server was started from. Null where none runs.
      type: str
      version_added: 1.1.0
    certificates:
      description: Content of O(certs_dir). Texts are empty where there is no file.
      type: dict
      contains:
        ca:
          description: The authorities that this host trusts.
          type: str
        extra:
          description: Other authorities that the server trusts.
          type: str
        certificate:
          description: The host's own certificate.
          type: str
        key_is_newer:
          description: Whether the private key is younger than the certificate, which then belongs
            to another.
          type: bool
        authorities:
          description: SHA-1 of each file of authorities that the server trusts.
          type: list
          elements: str
        files:
          description: Name, mode, owner and group of each file; name and target of a link.
          type: list
          elements: list
    peers:
      description: The given names, each with C(name), C(addresses) and C(error), null when the name
        resolves.
      type: list
      elements: dict
    proxied:
      description: Those of the given names that services would ask through a proxy, because
        systemd gives it to all of them.
      type: list
      elements: str
    only_in_block:
      description: Those of O(unwritten) that resolve through that block alone.
      type: list
      elements: str
    free:
      description: Free bytes of C(/), and of C(/var) if it is a file system of its own.
      type: dict
    fapolicyd:
      description: Whether fapolicyd runs.
      type: bool
    lost_at_boot:
      description: Those of the given names that are in C(/etc/hosts) until cloud-init writes it
        again (C(manage_etc_hosts)).
      type: list
      elements: str
"""

import os
import time

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._common.envfile import parse_systemd
from ansible_collections.oracle1.minio.plugins.module_utils._facts import (
    drives,
    encryption,
    firewall,
    ownership,
    system,
    vip,
)
from ansible_collections.oracle1.minio.plugins.module_utils._node import lb_drain
from ansible_collections.oracle1.minio.plugins.module_utils._node.process import (
    release_of,
    running_release,
    show,
)

DRIVE = {
    "path": {"type": "path", "required": True},
    "device": {"type": "path"},
    "uuid": {"type": "str"},
    "label": {"type": "str"},
    "format": {"type": "bool", "default": False},
}
# Where the role minio_server writes them.
ENVIRONMENT = "/etc/default/minio"
CONFIGURATION = "/etc/minio/config.yml"
# Under which the role minio_cluster opens the ports in ufw.
APPLICATION = "oracle1-minio"
UNIT = "/etc/systemd/system/minio.service"
BINARY = "/usr/local/bin/minio"
# What stop.yml leaves.
STOPPED = "/opt/minio/stopped"
CLIENT = "/usr/local/bin/mc"
ARGUMENTS = {
    "drives": {"type": "list", "elements": "dict", "default": [], "options": DRIVE},
    "ports": {"type": "list", "elements": "int", "default": []},
    "peers": {"type": "list", "elements": "str", "default": []},
    "unwritten": {"type": "list", "elements": "str", "default": []},
    "certs_dir": {"type": "str", "default": ""},
    "admin_networks": {"type": "list", "elements": "str", "default": []},
    "reached": {"type": "list", "elements": "str", "default": []},
    "shared_address": {"type": "str", "default": ""},
    "known": {"type": "dict", "default": {}},
    "resolve_timeout": {"type": "float", "default": 2},
}


def main() -> None:
    start = time.time()
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    facts = {
        **system.system(),
        "other_python": system.other_python(),
        "addresses": system.addresses(),
        "drives": drives.drives(module.params["drives"]),
        "ports": system.listening(module.params["ports"]),
        "cluster": system.cluster(system.read_text(UNIT)),
        "stopped": os.path.exists(STOPPED) and not system.runs("minio.service"),
        "former": system.is_former(system.read_text(UNIT)),
        "programs": ownership.state(),
        "load_balancer": lb_drain.state(),
        "client": release_of(CLIENT),
        "hidden_client": ownership.hidden_client(),
        "encryption": encryption.found(
            parse_systemd(system.read_text(ENVIRONMENT)), system.read_text
        ),
        "pools": system.pools(system.read_text(ENVIRONMENT), system.read_text(CONFIGURATION)),
        "release": release_of(BINARY),
        "running_release": (
            running_release(show("minio.service").pid) if os.path.islink(BINARY) else None
        ),
        "refused_client": system.outside(
            system.ssh_client() if module.params["admin_networks"] else "",
            module.params["admin_networks"],
        ),
        # A first question may be lost, and is asked again after one and after three seconds.
        "silent": system.silent(module.params["reached"], 5),
        "shared_address": vip.holder(module.params["shared_address"], 1)
        if module.params["shared_address"]
        else "",
        "router_ids": vip.router_ids(),
        "firewalld": system.runs("firewalld.service"),
        "ufw": firewall.ufw(APPLICATION),
        "firewall": firewall.state(),
        "certificates": system.certificates(module.params["certs_dir"]),
        "peers": system.resolve(module.params["peers"], module.params["resolve_timeout"]),
        "proxied": system.proxied(module.params["peers"], system.environment_of_services()),
        "only_in_block": system.only_in_block(
            module.params["unwritten"], system.read_text("/etc/hosts")
        ),
        "free": system.free_bytes(),
        "fapolicyd": system.runs("fapolicyd.service"),
        "lost_at_boot": system.lost_at_boot(module.params["peers"], system.read_text("/etc/hosts")),
    }
    facts["time"] = {"start": start, "synchronized": system.synchronized(), "end": time.time()}
    module.exit_json(changed=False, facts=facts)


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: host_facts
short_description: Internal. Gather the host facts that the preflight checks need
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Returns the clock, CPU and memory, OS, state of the configured drives, listeners on the given
    ports, and DNS results for the given names, in one call.
  - Changes nothing. Requires only the Python standard library on the host.
  - Requires root to read port owners, device signatures and MinIO's files.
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
        description: Whether the role may format a blank device. Ignored by this module.
        type: bool
        default: false
  ports:
    description: TCP ports to check for listeners.
    type: list
    elements: int
    default: []
  peers:
    description: Names to resolve.
    type: list
    elements: str
    default: []
  targets:
    description: IP addresses that this host connects to, beside those of O(peers).
    type: list
    elements: str
    default: []
    version_added: 2.0.0
  unwritten:
    description: Names that should resolve without the collection's block in C(/etc/hosts).
    type: list
    elements: str
    default: []
    version_added: 1.2.0
  certs_dir:
    description:
      - The host's certificate directory, as created by the role C(minio_tls). Empty to skip it.
    type: str
    default: ""
  admin_networks:
    description: Networks from which playbooks may manage the cluster.
    type: list
    elements: str
    default: []
  reached:
    description:
      - Endpoints that this host must be able to reach, each as an address and a TCP port separated
        by a space.
    type: list
    elements: str
    default: []
    version_added: 1.1.0
  clients:
    description: Addresses and CIDRs whose zones in firewalld to find. firewalld must run.
    type: list
    elements: str
    default: []
    version_added: 1.4.0
  shared_address:
    description: The virtual IP (VIP) whose current holder to look up. Empty to skip it.
    type: str
    default: ""
    version_added: 1.1.0
  packages:
    description: RPM packages that this host must have, or be able to install.
    type: list
    elements: str
    default: []
    version_added: 1.5.0
  metrics_scheme:
    description: V(http) or V(https), to read the metrics of this host's MinIO server.
    type: str
    default: ""
    version_added: 3.0.0
  known:
    description:
      - Facts gathered earlier in this run. If set, they are returned without contacting the host.
    type: dict
    default: {}
    version_added: 1.1.0
  resolve_timeout:
    description: Total seconds to wait for DNS, for all names together.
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
- name: Gather facts for the preflight checks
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
  description: The gathered facts.
  returned: always
  type: dict
  contains:
    time:
      description:
        - Unix time on the host at the start (C(start)) and end (C(end)) of the module.
          C(synchronized) is true if NTP disciplines the kernel clock, and null if unknown.
        - C(controller) contains the controller's time before (C(sent)) and after (C(received)) the
          call.
      type: dict
      sample:
        start: 1764000000.1
        end: 1764000000.2
        synchronized: true
        controller: {sent: 1763999999.6, received: 1764000000.25}
    refused_client:
      description: Source address of Ansible's SSH connection, if it is outside O(admin_networks).
      type: str
    ssh_client:
      description: Source address of Ansible's SSH connection. Empty without O(admin_networks).
      type: str
      version_added: 1.5.0
    admin_networks:
      description: The value of O(admin_networks).
      type: list
      elements: str
      version_added: 1.5.0
    unavailable:
      description: Entries of O(packages) that are neither installed nor in a repository of dnf.
      type: list
      elements: str
      version_added: 1.5.0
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
      description: CPU architecture, as named by the kernel.
      type: str
    architecture:
      description: CPU architecture, as named by Go.
      type: str
      sample: amd64
    distribution:
      description: C(id), C(version) and C(name) from os-release.
      type: dict
    other_python:
      description:
        - The Python interpreter that Ansible uses, if it is not the distribution's and lacks the
          cryptography library. Empty otherwise.
      type: str
    system_python:
      description: Major and minor version of C(/usr/bin/python3). Empty if it does not run.
      type: list
      elements: int
      version_added: 1.4.0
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
          description:
            - The mount's C(point), C(source), C(fstype), C(options), C(fs_options), device
              C(number) and C(subtree), or null if nothing is mounted. Includes the file system's
              C(uuid) if the drive is configured with a different device.
          type: dict
        boot:
          description:
            - The C(lines) of C(/etc/fstab) for the path, and whether the first C(names_drive).
            - The drive's C(uuid), whether it can be mounted C(by_uuid), and whether it has an
              C(other_mounter).
          type: dict
        held_by:
          description: Mount point of the file system that contains the path.
          type: str
        number:
          description: Device number of the path, or of its nearest existing parent.
          type: str
          sample: "7:3"
        disk:
          description: Name of the whole disk behind that device.
          type: str
        on_root:
          description: Whether the path is on the same device as the root file system.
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
            - The configured device, with C(named_by), C(path), C(exists), C(block), C(number),
              C(disk), C(size) in bytes, C(mounted_at), C(busy), C(fstype), C(uuid), C(label) and
              C(partition_table).
            - C(signature) is empty for a device without any signature and null where it could not
              be read.
          type: dict
        content:
          description:
            - Up to five entries on the drive that belong to neither MinIO nor the file system.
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
      description:
        - Listeners on the given ports, each with C(port), C(address), C(pid), C(process) and
          systemd C(unit). Fields that cannot be read are null.
      type: list
      elements: dict
    programs:
      description:
        - Ownership of services such as nginx that may also be installed for other purposes, by unit
          name. C(ours) is true if this collection manages the service. C(before) is true if its
          package or data existed before that. C(used) lists files that show that other software
          uses it.
      type: dict
    overrides:
      description: Foreign drop-ins, masks and disabled timers of our units, as path and effect.
      type: dict
      version_added: 1.3.0
      sample: {/etc/systemd/system/minio.service.d/override.conf: overrides Restart}
    silent:
      description:
        - Entries of O(reached) where the connection timed out, as it does behind a firewall.
      type: list
      elements: str
    shared_address:
      description:
        - Holder of O(shared_address), as V(this host) or the MAC address of another machine. Empty
          if the VIP is free.
      type: str
    router_ids:
      description: VRRP router IDs of C(keepalived.service), if it runs or is enabled.
      type: list
      elements: int
    firewalld:
      description: Whether firewalld runs.
      type: bool
    firewalld_zones:
      description:
        - The zones of firewalld that exist (C(known)), and that have the cluster's ports (C(open)).
        - With O(clients), C(needed) has the default zone and the zones in which they arrive.
      type: dict
      version_added: 1.4.0
    ufw_enabled:
      description: Whether ufw is installed and enabled.
      type: bool
      version_added: 1.4.0
    ufw:
      description: Ports that ufw opens for the cluster. Null if ufw is not installed.
      type: list
      elements: str
      sample: [9000/tcp, 9010/tcp]
    firewall:
      description: State of the firewall rules for the cluster's ports.
      type: dict
      contains:
        loaded:
          description:
            - Name of the rule set that is both active and loaded at boot. Empty if there is none.
          type: str
        strangers:
          description:
            - Unknown source addresses that the rules saw in the last day, each with the destination
              port.
          type: list
          elements: str
          sample: [203.0.113.7 to port 9001]
    cluster:
      description: The name of the cluster that this node belongs to. Empty where there is no server
        yet.
      type: str
    stopped:
      description: Whether the server was stopped by C(stop.yml) and is still down.
      type: bool
      version_added: 1.1.0
    former:
      description: Whether release 0.1.0 of this collection has installed the server.
      type: bool
    load_balancer:
      description:
        - State of the load balancer on this host, or null if there is none. C(drained) lists the
          drained nodes, and C(held) is true if all requests are paused.
      type: dict
    client:
      description: The release of the client C(mc) that this host has. Null where there is none.
      type: str
    hidden_client:
      description: Path of an unrelated binary named mc that the MinIO client would shadow.
      type: str
    encryption:
      description:
        - The KMS or key that encrypts this node's data. The texts are empty if encryption is off.
      type: dict
      contains:
        service:
          description: V(a static key), V(KES) or V(MinIO KMS).
          type: str
        digest:
          description: Fingerprint of the static key.
          type: str
        plain:
          description: Whether MinIO is installed, and configured without a key.
          type: bool
        file:
          description:
            - Path of the static key, if it is stored in a file instead of the server's environment.
          type: str
    pools:
      description:
        - The server pools configured on this node, each as a list of arguments. Empty if no server
          is installed yet.
      type: list
      elements: list
    release:
      description: The installed MinIO release, or null.
      type: str
    binary:
      description:
        - Checksum and path of the installed server, as a line of C(sha256sum).
        - Empty without O(drives), or if the binary does not match its stored checksum.
      type: str
      version_added: 1.3.0
    running_release:
      description: The release of the running server, or null if it is not running.
      type: str
      version_added: 1.1.0
    certificates:
      description: Content of O(certs_dir). A missing file gives an empty string.
      type: dict
      contains:
        ca:
          description: The CA bundle that this host trusts.
          type: str
        extra:
          description: Additional CA certificates that the server trusts.
          type: str
        certificate:
          description: The host's own certificate.
          type: str
        key_is_newer:
          description:
            - Whether the private key is newer than the certificate, which means that they no longer
              match.
          type: bool
        authorities:
          description: SHA-1 of each CA file that the server trusts.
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
    sources:
      description: The address from which the host connects to each one of O(targets) and O(peers).
      type: dict
    proxied:
      description:
        - Entries of O(peers) that services would reach through the HTTP proxy set in systemd's
          default environment.
      type: list
      elements: str
    only_in_block:
      description:
        - Entries of O(unwritten) that resolve only through the collection's block in C(/etc/hosts).
      type: list
      elements: str
    free:
      description: Free bytes of C(/), and of C(/var) if it is a file system of its own.
      type: dict
    fapolicyd:
      description: Whether fapolicyd runs.
      type: bool
    optional_apis:
      description:
        - Number of requests to each optional API that has any. Empty without O(metrics_scheme).
      type: dict
      version_added: 3.0.0
    lost_at_boot:
      description:
        - Entries of O(peers) that are in C(/etc/hosts) now, but will be lost when cloud-init
          rewrites the file (C(manage_etc_hosts)).
      type: list
      elements: str
"""

import os
import time

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._common import optional_apis
from ansible_collections.oracle1.minio.plugins.module_utils._common.envfile import parse_systemd
from ansible_collections.oracle1.minio.plugins.module_utils._facts import (
    drives,
    encryption,
    firewall,
    firewalld,
    overrides,
    ownership,
    system,
    vip,
)
from ansible_collections.oracle1.minio.plugins.module_utils._node import lb_drain, metrics
from ansible_collections.oracle1.minio.plugins.module_utils._node.process import (
    intact_binary,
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
# Paths of MinIO's environment file and configuration file, written by the role minio_server.
ENVIRONMENT = "/etc/default/minio"
CONFIGURATION = "/etc/minio/config.yml"
# Name of the ufw application profile and of the firewalld service that open the cluster's ports.
APPLICATION = "oracle1-minio"
UNIT = "/etc/systemd/system/minio.service"
BINARY = "/usr/local/bin/minio"
# Marker file that playbooks/stop.yml writes on a node that it has stopped.
STOPPED = "/opt/minio/stopped"
CLIENT = "/usr/local/bin/mc"
ARGUMENTS = {
    "drives": {"type": "list", "elements": "dict", "default": [], "options": DRIVE},
    "ports": {"type": "list", "elements": "int", "default": []},
    "peers": {"type": "list", "elements": "str", "default": []},
    "targets": {"type": "list", "elements": "str", "default": []},
    "unwritten": {"type": "list", "elements": "str", "default": []},
    "certs_dir": {"type": "str", "default": ""},
    "admin_networks": {"type": "list", "elements": "str", "default": []},
    "reached": {"type": "list", "elements": "str", "default": []},
    "clients": {"type": "list", "elements": "str", "default": []},
    "shared_address": {"type": "str", "default": ""},
    "packages": {"type": "list", "elements": "str", "default": []},
    "metrics_scheme": {"type": "str", "default": ""},
    "known": {"type": "dict", "default": {}},
    "resolve_timeout": {"type": "float", "default": 2},
}


def main() -> None:
    start = time.time()
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    client = system.ssh_client() if module.params["admin_networks"] else ""
    peers = system.resolve(module.params["peers"], module.params["resolve_timeout"])
    targets = [*module.params["targets"], *(one for peer in peers for one in peer["addresses"])]
    environment = parse_systemd(system.read_text(ENVIRONMENT))
    facts = {
        **system.system(),
        "other_python": system.other_python(),
        "system_python": system.system_python(),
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
        "encryption": encryption.found(environment, system.read_text),
        "optional_apis": optional_apis.count(
            metrics.read(module.params["metrics_scheme"], environment)
        ),
        "pools": system.pools(system.read_text(ENVIRONMENT), system.read_text(CONFIGURATION)),
        "release": release_of(BINARY),
        "binary": intact_binary(BINARY) if module.params["drives"] else "",
        "running_release": (
            running_release(show("minio.service").pid) if os.path.islink(BINARY) else None
        ),
        "ssh_client": client,
        "admin_networks": module.params["admin_networks"],
        "refused_client": system.outside(client, module.params["admin_networks"]),
        "unavailable": system.unavailable(module.params["packages"]),
        # The addresses to which a TCP connection times out. The 5 s timeout leaves time for a lost
        # SYN packet to be resent twice, after 1 s and 3 s.
        "silent": system.silent(module.params["reached"], 5),
        "shared_address": vip.holder(module.params["shared_address"], 1)
        if module.params["shared_address"]
        else "",
        "router_ids": vip.router_ids(),
        "firewalld": system.runs("firewalld.service"),
        "firewalld_zones": firewalld.zones(APPLICATION, module.params["clients"]),
        "ufw_enabled": firewall.ufw_enabled(),
        "ufw": firewall.ufw(APPLICATION),
        "firewall": firewall.state(),
        "certificates": system.certificates(module.params["certs_dir"]),
        "peers": peers,
        "sources": system.sources(targets),
        "proxied": system.proxied(module.params["peers"], system.environment_of_services()),
        "only_in_block": system.only_in_block(
            module.params["unwritten"], system.read_text("/etc/hosts")
        ),
        "free": system.free_bytes(),
        "fapolicyd": system.runs("fapolicyd.service"),
        "lost_at_boot": system.lost_at_boot(module.params["peers"], system.read_text("/etc/hosts")),
    }
    facts["overrides"] = overrides.found(
        name for name, program in facts["programs"].items() if program["ours"]
    )
    facts["time"] = {"start": start, "synchronized": system.synchronized(), "end": time.time()}
    module.exit_json(changed=False, facts=facts)


if __name__ == "__main__":
    main()

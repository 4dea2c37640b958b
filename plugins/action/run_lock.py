# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Locks the cluster against concurrent playbook runs, with a lock file on a host.

The lock is a lease, which a background process on the controller renews. That process releases the
lock when ansible-playbook ends, however it ends. If the controller dies, the lease expires.
"""

from __future__ import annotations

import contextlib
import getpass
import multiprocessing
import os
import shlex
import signal
import socket
import time
from pathlib import Path
from typing import Any, NoReturn

from ansible import constants, context
from ansible.errors import AnsibleActionFail, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

LEASE, RENEWAL, POLL = 40, 8, 0.25
BUSY = 75
# The shell script that takes, renews and releases the lock against concurrent runs. A module could
# not release the lock, because by then ansible-playbook has removed its temporary files. The lock
# file has three lines: the run's ID, the host's uptime at which the lock expires, and the owner.
SCRIPT = f"""
umask 077; mkdir -p "${{1%/*}}" && exec 9<"${{1%/*}}" && flock -w 10 9 || exit 1
now=$(cut -d. -f1 /proc/uptime); id=; expires=0
if [ -s "$1" ]; then {{ read -r id; read -r expires; read -r owner; }} <"$1"; fi
if [ "$id" != "$2" ] && [ "$now" -lt "$expires" ]; then printf '%s\\n' "$owner"; exit {BUSY}; fi
if [ -z "$3" ]; then rm -f "$1"; exit; fi
if [ "$id" != "$2" ]; then owner=$3; echo taken; fi
printf '%s\\n%s\\n%s\\n' "$2" $((now + {LEASE})) "$owner" >"$1"
"""


def owner(variables: dict[str, Any]) -> str:
    """Describe who holds the lock: this run's playbook, user and start time.

    Other command line arguments are omitted, because they may contain secrets.
    """
    playbooks = " ".join(Path(name).name for name in context.CLIARGS.get("args") or ())
    if variables.get("awx_job_id"):
        who = f"AWX job {variables['awx_job_id']} of {variables.get('awx_user_name', 'a schedule')}"
    else:
        who = f"user {os.getuid()}"
        with contextlib.suppress(KeyError, OSError):
            who = getpass.getuser()
        who += f"@{socket.gethostname()}"
    since = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime())
    return " ".join(f"{playbooks}, started by {who} at {since}".split())


def is_alive(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except OSError:
        return False
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    return True


def _time_out(_number: int, _frame: Any) -> NoReturn:
    raise TimeoutError


class ActionModule(ActionBase):
    _supports_check_mode = True

    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        result = {**super().run(tmp, task_vars), "changed": False, "held": False}
        _validation, options = self.validate_argument_spec(
            {
                "path": {"type": "str", "required": True},
                "timeout": {"type": "int", "default": 60},
            }
        )
        if self._task.check_mode:
            return result
        parent = multiprocessing.parent_process()
        pid = parent.pid if parent and parent.pid else os.getpid()
        # The lock file's path and this run's ID. The ID is unique, because Ansible's temporary
        # directory has a random name in each run.
        lock = [options["path"], f"{socket.gethostname()}:{Path(constants.DEFAULT_LOCAL_TMP).name}"]
        text = owner(task_vars or {})
        try:
            answer = self._take(lock, text, options["timeout"])
        except AnsibleError as error:
            answer = {"rc": 1, "stdout": "", "stderr": error.message}
        if answer["rc"] == BUSY:
            raise AnsibleActionFail(
                f"Another run is changing this cluster: {answer['stdout'].strip()}. Run this again "
                f"when it has ended, or wait longer with minio_lock_timeout ({options['timeout']} "
                f"s). The lock of a killed run expires within {LEASE} s."
            )
        if answer["rc"]:
            said = (answer["stderr"] or answer["stdout"]).strip()
            Display().warning(
                f"Cannot take the run lock on this host: {said}. The run continues without "
                "protection against concurrent runs"
            )
            return result
        if "taken" in answer["stdout"] and not os.fork():
            self._keep(lock, text, pid)
        return {**result, "held": True, "waited": answer["waited"]}

    def _call(self, lock: list[str], text: str) -> dict[str, Any]:
        """Take or renew the run lock. `text` names its owner; an empty `text` releases it."""
        return self._low_level_execute_command(shlex.join(["sh", "-c", SCRIPT, "sh", *lock, text]))

    def _take(self, lock: list[str], text: str, timeout: int) -> dict[str, Any]:
        deadline = time.monotonic() + timeout
        answer = self._call(lock, text)
        waited = answer["rc"] == BUSY
        if waited and timeout:
            Display().display(f"Waiting up to {timeout} s for {answer['stdout'].strip()}")
        while answer["rc"] == BUSY and time.monotonic() < deadline:
            time.sleep(1)
            answer = self._call(lock, text)
        return {**answer, "waited": waited}

    def _keep(self, lock: list[str], text: str, pid: int) -> NoReturn:
        try:
            os.setsid()
            # Close the inherited stdout and stderr in this background process. Otherwise a program
            # that reads the playbook's output would never see EOF.
            nothing = os.open(os.devnull, os.O_RDWR)
            for descriptor in os.listdir("/dev/fd"):
                os.dup2(nothing, int(descriptor))
            Display().verbosity = 0
            signal.signal(signal.SIGTERM, signal.SIG_DFL)
            signal.signal(signal.SIGALRM, _time_out)
            renewed = time.monotonic()
            while is_alive(pid):
                time.sleep(POLL)
                if time.monotonic() - renewed > RENEWAL:
                    self._try(lock, text)
                    renewed = time.monotonic()
            self._try(lock, "")
        finally:
            os._exit(0)

    def _try(self, lock: list[str], text: str) -> None:
        """Renew or release the run lock. Ignore errors, because the host could be rebooting."""
        with contextlib.suppress(AnsibleError, OSError):
            # The alarm raises TimeoutError wherever it arrives, so it must end inside this block.
            try:
                signal.alarm(LEASE // 2)
                self._call(lock, text)
            finally:
                signal.alarm(0)

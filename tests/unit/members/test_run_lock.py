"""Tests for the lock that prevents two playbook runs on one cluster, with concurrent ansible-playbook processes on localhost."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
PLAY = """
- hosts: localhost
  gather_facts: false
  tasks:
    - oracle1.minio.run_lock: {path: "{{ playbook_dir }}/run/lock", timeout: "{{ wait }}"}
      loop: [1, 2]
    - ansible.builtin.shell: while [ -e {{ playbook_dir }}/busy ]; do sleep 0.1; done
      when: holds | default(false) | bool
"""


def until(condition):
    for _try in range(1200):
        if condition():
            return
        time.sleep(0.1)
    pytest.fail("the condition did not become true within two minutes")


@pytest.fixture
def start(tmp_path):
    (tmp_path / "work.yml").write_text(PLAY)
    (tmp_path / "busy").touch()

    def run(*arguments):
        return subprocess.Popen(
            [Path(sys.executable).with_name("ansible-playbook"), tmp_path / "work.yml", *arguments],
            cwd=ROOT,
            text=True,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )

    yield run
    (tmp_path / "busy").unlink()


def test_running_playbook_locks_out_a_second_run_until_it_is_killed(start, tmp_path):
    lock = tmp_path / "run/lock"
    with start("-e", "wait=0 holds=true secret=hidden") as first:
        until(lock.exists)
        with start("-e", "wait=0") as second, start("-e", "wait=0", "--check") as reader:
            said = " ".join(second.communicate()[0].split())
            reader.communicate()
        os.killpg(first.pid, signal.SIGKILL)
        until(lambda: not lock.exists())
    assert (second.returncode, reader.returncode) == (2, 0)
    assert "work.yml, started by" in said and "minio_lock_timeout" in said and "hidden" not in said


def test_playbook_proceeds_once_the_stale_lock_of_an_earlier_run_expires(start, tmp_path):
    lock = tmp_path / "run/lock"
    lock.parent.mkdir()
    uptime = int(float(Path("/proc/uptime").read_text().split()[0]))
    lock.write_text(f"other\n{uptime + 2}\nsite.yml\n")
    with start("-e", "wait=120") as run:
        said = run.communicate()[0]
    assert run.returncode == 0, said
    until(lambda: not lock.exists())

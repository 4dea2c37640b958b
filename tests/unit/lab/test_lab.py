"""The container test cluster (lab/) and `make demo` fail early on an unsuitable machine, and name the cause and the fix."""

from __future__ import annotations

import contextlib
import os
import shutil
import socket
import subprocess
import sys
import venv
from pathlib import Path

import bootstrap
import containers
import demo
import pytest

ROOT = Path(__file__).resolve().parents[3]


@pytest.fixture(autouse=True)
def _as_root(monkeypatch):
    """Pass the lab's check for root, because `make test-fast` runs without it."""
    monkeypatch.setattr("os.geteuid", lambda: 0)


@pytest.fixture
def machine(tmp_path, monkeypatch):
    """Return a container test cluster (Lab) without hosts, whose state files are in a temporary directory."""
    monkeypatch.setattr(containers, "STATE", tmp_path)
    usage = shutil.disk_usage(tmp_path)._replace(free=2**40)
    monkeypatch.setattr(containers.shutil, "disk_usage", lambda path: usage)
    made = containers.Lab("test", {"subnet": "198.18.9.0/24", "hosts": {}})
    made.dir.mkdir()
    return made


@pytest.mark.parametrize(
    "arguments",
    [
        ["lab/lab.py", "down", "nothing"],
        ["lab/demo.py", "up"],
        ["lab/demo.py", "down"],
        ["lab/bootstrap.py", "host"],
    ],
    ids=lambda value: " ".join(value),
)
def test_starting_the_test_cluster_without_root_fails_with_a_hint_to_use_sudo(arguments):
    code = (
        "import os, sys; os.geteuid = lambda: 1000; sys.argv = sys.argv[1:]; "
        "import runpy; runpy.run_path(sys.argv[0], run_name='__main__')"
    )
    done = subprocess.run(
        [sys.executable, "-c", code, *arguments],
        cwd=ROOT,
        env={**os.environ, "PYTHONPATH": "lab"},
        text=True,
        capture_output=True,
        check=False,
    )
    assert done.returncode == 1 and "root" in done.stderr and "sudo" in done.stderr, done.stderr


def test_error_for_a_port_in_use_names_the_port_and_the_container(machine, monkeypatch):
    monkeypatch.setattr(containers, "run", lambda *argv, **more: "")
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]
        with pytest.raises(containers.LabError, match=f"Port {port} on 127.0.0.1 .* lb1 "):
            machine.check_room({"lb1": {"publish": {str(port): 9000}}})


def fake_docker(monkeypatch, **printed):
    """Replace the docker command with a fake.

    `docker inspect` returns the value of the keyword argument whose name is in its format string.
    """
    monkeypatch.setattr(
        containers,
        "run",
        lambda *argv, **more: (
            "one two"
            if argv[1] == "ps"
            else next(text for word, text in printed.items() if word in argv[3])
            if argv[1] == "inspect"
            else ""
        ),
    )


def test_port_published_by_the_test_clusters_own_container_is_not_a_conflict(machine, monkeypatch):
    with socket.socket() as own:
        own.bind(("127.0.0.1", 0))
        own.listen()
        port = str(own.getsockname()[1])
        fake_docker(monkeypatch, HostPort=f"9000 {port}")
        machine.check_room({"minio1": {"publish": {port: 9000}}})


def test_error_for_a_missing_ssh_key_shows_how_to_remove_the_test_cluster(machine, monkeypatch):
    fake_docker(monkeypatch, Source=f"{machine.dir}/id_ed25519.pub")
    with pytest.raises(
        containers.LabError, match="id_ed25519.pub is missing.*: python lab/lab.py down test"
    ):
        machine.up()
    (machine.dir / "id_ed25519.pub").touch()
    machine.check_files()


def test_demo_fails_if_its_containers_belong_to_another_git_checkout(
    machine, monkeypatch, tmp_path
):
    elsewhere = tmp_path / "theirs/build/lab/demo/id_ed25519.pub"
    elsewhere.parent.mkdir(parents=True)
    elsewhere.touch()
    fake_docker(monkeypatch, Source=str(elsewhere))
    machine.name = "demo"
    with pytest.raises(
        containers.LabError, match=f"another checkout: {tmp_path}/theirs.*make demo-down"
    ):
        machine.up()


def test_lab_container_is_restarted_if_its_first_start_was_interrupted(machine, monkeypatch):
    started = []
    monkeypatch.setattr(
        containers,
        "run",
        lambda *argv, **more: (
            started.append(argv[2]) if argv[1] == "start" else "running" if started else ""
        ),
    )
    monkeypatch.setattr(
        containers.socket, "create_connection", lambda *to, **more: contextlib.nullcontext()
    )
    machine.definition["hosts"]["minio1"] = {"address": "198.18.9.11"}
    machine.wait("minio1")
    assert started == ["test-minio1"]


def test_incomplete_ssh_key_pair_of_the_test_cluster_is_regenerated(machine):
    (machine.dir / "id_ed25519").write_text("what an interrupted run has left")
    assert machine.key().with_suffix(".pub").read_text().startswith("ssh-ed25519 ")
    kept = machine.key().read_text()
    assert machine.key().read_text() == kept and "PRIVATE KEY" in kept


def test_demo_does_not_regenerate_its_master_secret_while_drives_hold_data(
    machine, monkeypatch, tmp_path
):
    monkeypatch.setattr(demo, "MASTER", tmp_path / ".master")
    monkeypatch.setattr(demo, "ROOT", tmp_path)
    demo.master_secret(machine)
    first = demo.MASTER.read_text()
    machine.images("minio1", {"drives": ["1M"]})
    demo.master_secret(machine)
    assert (
        demo.MASTER.read_text() == first
        and len(first) > 40
        and demo.MASTER.stat().st_mode & 0o777 == 0o600
    )
    demo.MASTER.unlink()
    with pytest.raises(
        containers.LabError, match="hold data, but .master is gone.*lab.py down test"
    ):
        demo.master_secret(machine)


def test_container_cluster_requires_8_gib_of_free_disk_space(machine, monkeypatch):
    monkeypatch.setattr(containers, "run", lambda *argv, **more: "")
    monkeypatch.setattr(
        containers.shutil,
        "disk_usage",
        lambda path: shutil._ntuple_diskusage(2**40, 2**40 - 2**30, 2**30),
    )
    with pytest.raises(containers.LabError, match="Less than 8 GiB free"):
        machine.check_room({})


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (
            'ID=debian\nVERSION_ID="11"\nPRETTY_NAME="Debian GNU/Linux 11 (bullseye)"\n',
            "Debian GNU/Linux 11 .bullseye. is not supported here. Known: debian 12, 13",
        ),
        (
            'ID="rhel"\nVERSION_ID="9.4"\nPRETTY_NAME="Red Hat Enterprise Linux 9.4"\n',
            "Red Hat Enterprise Linux 9.4 is not supported here",
        ),
        ("ID=arch\n", "This system is not supported here"),
    ],
)
def test_error_for_an_unsupported_linux_distribution_lists_the_supported_ones(
    tmp_path, monkeypatch, text, message
):
    release = tmp_path / "os-release"
    release.write_text(text)
    monkeypatch.setattr(bootstrap, "OS_RELEASE", release)
    with pytest.raises(containers.LabError, match=message):
        bootstrap.check_machine()


def test_demo_accepts_ubuntu_26_04(tmp_path, monkeypatch):
    (tmp_path / "os-release").write_text('ID=ubuntu\nVERSION_ID="26.04"\n')
    monkeypatch.setattr(bootstrap, "OS_RELEASE", tmp_path / "os-release")
    monkeypatch.setattr(bootstrap, "LOOP_CONTROL", tmp_path)
    bootstrap.check_machine()


def test_missing_loop_devices_fail_with_a_modprobe_hint(tmp_path, monkeypatch):
    monkeypatch.setattr(bootstrap, "LOOP_CONTROL", tmp_path / "absent")
    with pytest.raises(containers.LabError, match="No loop device.*modprobe loop"):
        bootstrap.check_machine()


@pytest.mark.parametrize(
    ("settings", "blamed"),
    [
        ('Dir::Etc::SourceList "{0}/list"; Dir::State::Lists "{0}/lists";', True),
        ("no settings", False),
    ],
)
def test_apt_error_blames_the_mirror_only_if_it_is_unreachable(
    tmp_path, monkeypatch, settings, blamed
):
    """Runs the real apt, once with an unreachable mirror and once with an invalid configuration."""
    (tmp_path / "lists/partial").mkdir(parents=True)
    (tmp_path / "list").write_text("deb [trusted=yes] http://127.0.0.1:1/ stable main\n")
    (tmp_path / "apt.conf").write_text(
        'Dir::Etc::SourceParts "-"; Acquire::Retries "0"; ' + settings.format(tmp_path)
    )
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    with pytest.raises(containers.LabError) as told:
        bootstrap.install(["oracle1-no-such-package"])
    assert ("package mirror must be reachable" in str(told.value)) is blamed


def test_recreated_venv_keeps_the_vault_password_setting(tmp_path, monkeypatch):
    activate, named = (
        tmp_path / ".venv/bin/activate",
        "export ANSIBLE_VAULT_PASSWORD_FILE=~/.minio-vault\n",
    )

    def made(*argv, **more):
        activate.parent.mkdir(parents=True, exist_ok=True)
        activate.write_text("export PATH\n")

    made()
    activate.write_text(f"export PATH\n{named}")
    monkeypatch.setattr(bootstrap, "ROOT", tmp_path)
    monkeypatch.setattr(bootstrap, "install", lambda packages: None)
    monkeypatch.setattr(
        bootstrap, "run", lambda *argv, **more: made() if argv[1:3] == ("-m", "venv") else ""
    )
    assert bootstrap.venv() == activate.parent
    assert activate.read_text() == f"export PATH\n{named}"


@pytest.mark.parametrize(
    ("known", "taken"),
    [({"promtool", "prometheus"}, "promtool"), ({"prometheus"}, "prometheus")],
    ids=["Debian 13", "Debian 12"],
)
def test_promtool_is_extracted_from_the_right_debian_package(tmp_path, monkeypatch, known, taken):
    fetched = []

    def apt(*argv, **more):
        if argv[1] == "download":
            fetched.append(argv[-1])
            (more["cwd"] / "package.deb").touch()
        return " ".join(known.intersection(argv)) if argv[1] == "madison" else ""

    monkeypatch.setattr(bootstrap, "CACHE", tmp_path / "lab")
    monkeypatch.setattr(bootstrap, "TOOLS", {"promtool": bootstrap.TOOLS["promtool"]})
    monkeypatch.setattr(bootstrap, "run", apt)
    monkeypatch.setenv("PATH", "")
    bootstrap.tools(tmp_path)
    assert fetched == [taken] and (tmp_path / "promtool").is_symlink()


def test_error_for_an_outdated_python_names_the_version_to_install(tmp_path, monkeypatch):
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/uv").write_text("#!/bin/sh\necho 'error: No interpreter found' >&2; exit 2\n")
    (tmp_path / "bin/uv").chmod(0o755)
    with pytest.raises(
        containers.LabError,
        match="No interpreter found\nThe collection needs Python 3.15 or later.*\n*.*Install Python 3.15.*PYTHON3=python3.15",
    ):
        bootstrap.newer_python(tmp_path)


@pytest.mark.nightly
def test_venv_that_uv_recreates_for_a_newer_python_has_pip(tmp_path, monkeypatch):
    venv.create(home := tmp_path / ".venv", symlinks=True)
    shutil.copy(Path(sys.executable).with_name("uv"), home / "bin")
    monkeypatch.setenv("PATH", f"{Path(sys.executable).resolve().parent}:{os.environ['PATH']}")
    monkeypatch.setenv("UV_PYTHON_DOWNLOADS", "never")
    bootstrap.newer_python(home)
    assert "(python 3.1" in containers.run(str(home / "bin/pip"), "--version")


def test_failed_command_reports_its_last_output_lines():
    with pytest.raises(containers.LabError, match="status 3:\nthe reason"):
        containers.run("sh", "-c", "echo the reason >&2; exit 3")


ENGINE = "import signal, sys, time; signal.signal(15, lambda *_: (time.sleep(0.7), sys.exit(7))); print(1, flush=True); [time.sleep(0.1) for _ in range(600)]"


def test_stopping_docker_waits_until_dockerd_has_exited(tmp_path, monkeypatch):
    (tmp_path / "dockerd").symlink_to(Path(sys.executable).resolve())
    with subprocess.Popen([tmp_path / "dockerd", "-c", ENGINE], stdout=subprocess.PIPE) as engine:
        engine.stdout.readline()
        (tmp_path / "dockerd.pid").write_text(f"{engine.pid}\n")
        monkeypatch.setattr(demo, "STATE", tmp_path)
        monkeypatch.setattr(bootstrap, "answers", lambda: False)
        demo.stop_engine()
        # Check that the process has exited. Its command line in /proc is empty then, even while it is still a zombie.
        assert (
            Path(f"/proc/{engine.pid}/cmdline").read_bytes() == b""
            and not (tmp_path / "dockerd.pid").exists()
        )
    assert engine.returncode == 7


@pytest.mark.parametrize(
    ("said", "remedy"),
    [
        ("W: GPG error: NO_PUBKEY F8D2585B8783D481", "debian-archive-keyring"),
        ("E: Failed to fetch", "mirror must be reachable"),
    ],
)
def test_mmdebstrap_error_distinguishes_outdated_keyring_from_unreachable_mirror(
    tmp_path, monkeypatch, said, remedy
):
    (tmp_path / "mmdebstrap").write_text(f"#!/bin/sh\necho '{said}' >&2\nexit 25\n")
    (tmp_path / "mmdebstrap").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(containers.LabError, match=remedy):
        containers.mmdebstrap("bookworm")

"""The lab rebuilds a look-alike when its recipe changes, and never tags an unfinished image."""

from __future__ import annotations

import shutil
from pathlib import Path

import containers
import lookalikes
import machines
import pytest


class Docker:
    """A fake of the docker command that knows only tags and container names."""

    def __init__(self) -> None:
        self.images: dict[str, str] = {}
        self.containers: set[str] = set()
        self.scripts: list[str] = []
        # Raised by a look-alike's last stage.
        self.failure: BaseException | None = None

    def __call__(self, _docker: str, command: str, *argv: str, **_options: object) -> str:
        if command == "images":
            return self.images.get(argv[-1], "")
        if command == "run":
            assert argv[1] not in self.containers, "the container's name is in use"
            self.containers.add(argv[1])
            self.scripts.append(Path(argv[argv.index("bash") + 1]).name)
            if self.failure and self.scripts[-1] == "build.sh":
                raise self.failure
        elif command in ("commit", "import"):
            self.images[argv[-1]] = argv[-1]
        elif command == "tag":
            self.images[argv[1]] = self.images[argv[0]]
        elif command == "rmi":
            self.images.pop(argv[0], None)
        elif command == "rm":
            self.containers.discard(argv[-1])
        return ""


@pytest.fixture
def recipe(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a copy of the recipes that the lab uses instead of the original."""
    copy = shutil.copytree(lookalikes.HERE, tmp_path / "lookalikes")
    monkeypatch.setattr(lookalikes, "GRAFANA", Path(shutil.copy(lookalikes.GRAFANA, copy)))
    monkeypatch.setattr(lookalikes, "HERE", copy)
    return copy


@pytest.fixture
def docker(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Docker:
    fake = Docker()
    monkeypatch.setattr(containers, "run", fake)
    monkeypatch.setattr(containers, "CACHE", tmp_path / "cache")
    monkeypatch.setattr(
        containers.Lab, "make_image", lambda lab, tag, tar: fake("docker", "import", tag)
    )
    return fake


def lab(suite: str) -> containers.Lab:
    return containers.Lab("test", {"suite": suite})


@pytest.mark.parametrize(
    ("changed", "rerun"),
    [
        ("install.sh", ["install.sh", "build.sh"]),
        ("common/files/etc/fstab", ["build.sh"]),
        ("rocky/rpms/keepalived/keepalived.conf", ["build.sh"]),
        ("rocky/files/new", ["build.sh"]),
        ("server.py", ["build.sh"]),
        ("ubuntu/build.sh", []),
        ("README.md", []),
    ],
)
def test_changed_file_rebuilds_only_the_layers_that_depend_on_it(
    docker: Docker, recipe: Path, changed: str, rerun: list[str]
) -> None:
    before = lab("rocky9").image()
    docker.scripts.clear()
    (recipe / changed).write_text("changed")
    assert (lab("rocky9").image() != before) is bool(rerun)
    assert docker.scripts == rerun


def test_tag_does_not_depend_on_the_checkouts_path(
    docker: Docker, request: pytest.FixtureRequest
) -> None:
    original = lab("rocky9").image()
    request.getfixturevalue("recipe")
    assert lab("rocky9").image() == original


def test_look_alikes_with_the_same_packages_share_their_first_layer(docker: Docker) -> None:
    assert lab("ubuntu2204").image() != lab("ubuntu2404").image()
    assert docker.scripts == ["install.sh", "build.sh", "build.sh"]


@pytest.mark.parametrize("name", containers.IMAGES)
def test_fixed_name_points_to_the_image_for_this_machines_architecture(
    docker: Docker, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.setattr(containers, "native_arch", lambda: "arm64")
    lab(name).tag_image()
    assert docker.images[f"oracle1-lab:{name}"].startswith(f"oracle1-lab:{name}-arm64-")


@pytest.mark.parametrize("failure", [containers.LabError("no mirror"), KeyboardInterrupt()])
def test_failed_build_leaves_no_image_of_the_look_alike_and_no_container(
    docker: Docker, recipe: Path, failure: BaseException
) -> None:
    lab("rocky9").tag_image()
    before = set(docker.images)
    (recipe / "rocky/build.sh").write_text("false")
    docker.failure = failure
    with pytest.raises(type(failure)):
        lab("rocky9").tag_image()
    assert set(docker.images) == before - {"oracle1-lab:rocky9"}
    assert not docker.containers


def test_container_of_a_killed_build_does_not_block_the_next_build(docker: Docker) -> None:
    docker.containers.add(f"oracle1-build-rocky9-{containers.native_arch()}")
    assert lab("rocky9").image() in docker.images
    assert not docker.containers


@pytest.mark.parametrize(("suite", "user"), [("trixie", "root"), ("ubuntu2604", "ansible")])
def test_only_look_alikes_are_reached_through_sudo(suite: str, user: str) -> None:
    assert lab(suite).user == user


def test_virtual_machines_reject_a_look_alike() -> None:
    with pytest.raises(containers.LabError, match="rocky9 exists only for containers"):
        machines.Machines("test", {"suite": "rocky9"}).image()

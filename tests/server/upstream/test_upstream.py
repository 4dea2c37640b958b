# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run MinIO's own Go tests on the packages that we patch. Our patches must break none of them, except for a list of intended differences.

Each Go test runs in its own process, because many change global state, and in a network namespace with only
loopback. A test that also fails without the patches compares nothing, so it fails the suite unless it is listed.
The regular expression UPSTREAM_TESTS selects Go tests, and pytest's -k selects packages.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path, PurePosixPath

import pytest

from tests import releases

# isort: split
from ansible_collections.oracle1.minio.plugins.module_utils._release import (
    catalogue,
    patches,
    toolchain,
)
from ansible_collections.oracle1.minio.plugins.module_utils._release import go as golang
from ansible_collections.oracle1.minio.plugins.module_utils._release.binary import (
    controller_architecture,
)
from ansible_collections.oracle1.minio.plugins.module_utils._release.cache import remove
from tests.support.builds import CACHE

pytestmark = pytest.mark.nightly

ISOLATED = [
    "unshare",
    "--net",
    "--map-root-user",
    "sh",
    "-c",
    # Some tests need a second address, and some need file permissions that root cannot override.
    "ip link set lo up && ip address add 198.18.0.1/32 dev lo && "
    'exec setpriv --bounding-set=-all --inh-caps=-all "$@"',
    "-",
]
SECONDS_PER_TEST = 900
# How often to retry a Go test that fails with the patches, because some upstream tests are flaky.
REPEATS = 1
# The upstream Go tests that are expected to fail, each with the name of our patch that changes the tested behaviour on purpose.
INTENDED = {
    "Test_decodeMinIOStringURL": "SN-2026-014",
    "TestJWTHMACType": "CVE-2026-33322",
    "TestListMultipartUploadsHandler": "list-uploads-by-prefix",
    # The next Go tests add the header x-amz-copy-source after signing the request. Our security patch SN-2026-011 rejects such
    # unsigned headers.
    "TestAPICopyObjectHandler": "SN-2026-011",
    "TestAPICopyObjectPartHandler": "SN-2026-011",
    "TestAPICopyObjectPartHandlerSanity": "SN-2026-011",
    # Its requests of version 2 sign the digest of an empty body.
    "TestPutBucketPolicyHandler": "signed-requests",
    # It signs the host localhost, and sends its request to example.com.
    "TestGetObjectLambdaHandler": "signed-requests",
    # It expects that the Resource of a statement about KMS keys is ignored.
    "TestKMSHandlerAdminAPI": "admin-keeps-scope",
}
# Go tests that cannot pass here, with or without the patches.
LEFT_OUT = {
    # They need DNS.
    "TestCheckLocalServerAddr",
    "TestCreateEndpoints",
    "TestCreateServerEndpoints",
    "TestGetLocalPeer",
    "TestGetRemotePeers",
    "TestNewEndpoint",
    # They depend on older versions of Go: the type of an error, and a body after status 1xx.
    "Test_shareObject",
    "TestTrackingResponseWriter",
}
# Go tests that use the server's buffer pool, and rely on an earlier test to create it.
NEED_BUFFERS = {
    "TestAllBitrotAlgorithms",
    "TestErasureDecode",
    "TestErasureDecodeRandomOffsetLength",
    "TestErasureEncode",
    "TestErasureHeal",
    "TestXLStorageVerifyFile",
}


def build_of(wanted: Sequence[str]) -> catalogue.Build:
    found = releases.builds(corrections=wanted)
    return catalogue.resolve(catalogue.parse(found["entries"]), "server", found["release"]).build


def patched_packages() -> list[str]:
    """Return the packages in which we edit a file of upstream. Our own packages have none of its tests."""
    places = (
        place.split("@")
        for path in build_of(["all"]).patches
        for place, checksum in patches.read(Path(path)).edits
        if checksum != patches._NO_FILE and place.endswith(".go")
    )
    return sorted(
        {str(PurePosixPath(module, rest.partition("/")[2]).parent) for module, rest in places}
    )


class Source:
    """The source tree of the default release with the given patches, ready to build."""

    def __init__(self, work: Path, wanted: Sequence[str]) -> None:
        build = build_of(wanted)
        self.work, self.go = work, toolchain.find(None, build.go, CACHE, print)
        self.environment = golang.build_environment(
            self.go, controller_architecture(), CACHE, work / "gopath", True
        )
        golang.prepare(self.go, build, work, self.environment, CACHE)

    def _go(self, verb: str, *words: str) -> str:
        done = subprocess.run(
            [self.go.executable, verb, "-mod=mod", *words],
            cwd=self.work,
            env=self.environment,
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout.strip()

    def compile(self, package: str) -> list[str]:
        """Compile the test binary of a Go package, and return the names of the tests to run."""
        self.binary, copy = self.work / "package.test", self.work / "module"
        self.binary.unlink(missing_ok=True)
        self._go("test", "-c", "-vet=off", "-trimpath", "-o", str(self.binary), package)
        if not self.binary.exists():
            return []
        # Copy the module, because tests write next to their source and Go's module cache is read-only.
        module, folder = self._go("list", "-f", "{{.Module.Dir}}\n{{.Dir}}", package).splitlines()
        remove(copy)
        shutil.copytree(module, copy)
        subprocess.run(["chmod", "-R", "u+w", copy], check=True)
        self.folder = copy / Path(folder).relative_to(module)
        listed = self._run(f"-test.list={os.environ.get('UPSTREAM_TESTS', '.')}")
        assert listed.returncode == 0, listed.stdout
        names = listed.stdout.splitlines()
        return [name for name in names if name.startswith("Test") and name not in LEFT_OUT]

    def _run(self, *flags: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [*ISOLATED, self.binary, f"-test.timeout={SECONDS_PER_TEST}s", *flags],
            cwd=self.folder,
            env={
                "PATH": os.environ["PATH"],
                "HOME": str(self.work),
                # Tests that run side by side would share and delete files with fixed names.
                "TMPDIR": tempfile.mkdtemp(dir=self.work),
                "AWS_EC2_METADATA_DISABLED": "true",
                # Use the limit on concurrent requests that MinIO's own Makefile sets for its tests.
                "MINIO_API_REQUESTS_MAX": "10000",
            },
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
            check=False,
        )

    def run(self, test: str) -> tuple[bool, str]:
        """Run one Go test. Return whether it passed, and the end of its output."""
        first = "TestAdminServerInfo|" if test in NEED_BUFFERS else ""
        done = self._run(f"-test.run=^({first}{test})$")
        return done.returncode == 0, done.stdout[-1500:]


@pytest.fixture(scope="module")
def sources(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Source, Source]]:
    """The unpatched and the patched source tree."""
    unpatched, patched = (tmp_path_factory.mktemp(name) for name in ("unpatched", "patched"))
    both = Source(unpatched, []), Source(patched, ["all"])
    shutil.copy(Path(__file__).with_name("routes_test.go"), patched / "github.com_minio_minio/cmd")
    yield both
    remove(unpatched)
    remove(patched)


@pytest.mark.parametrize("package", patched_packages())
def test_our_patches_break_no_upstream_minio_test_except_those_listed_as_intended(
    sources: tuple[Source, Source], package: str
) -> None:
    names, patched_names = (source.compile(package) for source in sources)
    assert set(names) <= set(patched_names)

    def compare(name: str) -> str:
        for _attempt in range(1 + REPEATS):
            passes, output = sources[1].run(name)
            if passes:
                print(f"{name}: passes", flush=True)
                return "passes"
        result = (
            "fails only with the patches" if sources[0].run(name)[0] else "fails in both builds"
        )
        print(f"{name}: {result}\n{output}", flush=True)
        return result

    with ThreadPoolExecutor(os.cpu_count()) as threads:
        results = dict(zip(names, threads.map(compare, names)))
    failed = {name: result for name, result in results.items() if result != "passes"}
    print(f"{package}: {len(names)} tests, {len(failed)} fail")
    assert failed == dict.fromkeys(INTENDED.keys() & results.keys(), "fails only with the patches")

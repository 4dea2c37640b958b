# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the examples of docs/applications.md unchanged, each with its real client."""

from __future__ import annotations

import contextlib
import functools
import gzip
import hashlib
import http.server
import io
import json
import os
import pwd
import shutil
import subprocess
import sys
import tarfile
import tempfile
import threading
import urllib.request
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.clients.conftest import Shell, example, output
from tests.server.checker.conftest import go  # noqa: F401
from tests.support import ROOT
from tests.support.builds import mc_binary
from tests.support.network import free_port
from tests.support.packages import CACHE, program
from tests.support.waiting import eventually
from tests.support.webhook import Receiver

HERE = Path(__file__).resolve().parent
REPORT = "app/files/report.pdf"
PYPI = ("awscli==1.46.3", "deltalake==1.8.0", "pyarrow==27.0.0")
# s3fs needs another botocore than the AWS CLI.
DATA_PYPI = (
    "duckdb==2.0.0",
    "duckdb-extension-httpfs==2.0.0",
    "pandas==3.1.2",
    "pyarrow==27.0.0",
    "s3cmd==2.4.0",
    "s3fs==2027.1.0",
)
NPM = ("@aws-sdk/client-s3@3.1203.0", "minio@8.0.7")
nightly = pytest.mark.nightly


def installed(name: str, *packages: str) -> str:
    """Return the path of a binary. Installs its Debian packages if it is missing."""
    if not shutil.which(name):
        script = "import sys, bootstrap; bootstrap.install(sys.argv[1:])"
        output([sys.executable, "-c", script, *packages], ROOT / "lab")
    return str(shutil.which(name))


def postgres_program(name: str) -> Path:
    if not any(Path("/usr/lib/postgresql").glob("*/bin/initdb")):
        installed("initdb", "postgresql")
    return max(Path("/usr/lib/postgresql").glob(f"*/bin/{name}"))


def python_with(name: str, *packages: str) -> Path:
    """Return the Python of a virtual environment with these packages from PyPI."""
    home = CACHE / name
    if not (home / "bin/pip").exists():
        output([sys.executable, "-m", "venv", "--clear", home], HERE)
    output([home / "bin/pip", "install", "-q", "--no-compile", *packages], HERE)
    return home / "bin/python"


@pytest.fixture(scope="module")
def pypi() -> Path:
    return python_with("clients", *PYPI)


@pytest.fixture(scope="module")
def data_pypi() -> Path:
    return python_with("data-clients", *DATA_PYPI)


@contextlib.contextmanager
def background(command: list[str], cwd: Path) -> Iterator[Path]:
    """Run a command in the background for the duration of the context, and yield the path of its log."""
    with open(cwd / "background.log", "wb") as log:
        process = subprocess.Popen(
            command, cwd=cwd, stdin=subprocess.DEVNULL, stdout=log, stderr=log
        )
    try:
        yield cwd / "background.log"
    finally:
        process.terminate()
        process.wait(60)


def assert_round_trip(site, shell, report):
    assert site.read(REPORT) == report
    assert (shell.home / "copy.pdf").read_bytes() == report


def assert_syncs(site, shell, report, heading, client):
    site.root.put_object(Bucket="data", Key="app/files/stale", Body=b"x")
    shell.run(example(heading, "bash"), client)
    assert_round_trip(site, shell, report)
    assert site.listing() == [REPORT]


@nightly
def test_documented_aws_cli_example_syncs_files(site, shell, report, pypi):
    assert_syncs(site, shell, report, "AWS CLI", pypi)


def test_documented_minio_client_example_syncs_files(site, shell, report):
    assert_syncs(site, shell, report, "mc", mc_binary())


def test_documented_rclone_example_syncs_files(site, shell, report):
    assert_syncs(site, shell, report, "rclone", program("rclone", "rclone"))


@pytest.mark.parametrize("heading", ["boto3", "MinIO SDK for Python"])
def test_python_sdk_uploads_and_downloads_an_object(site, shell, report, heading):
    shell.python(example(heading, "python"))
    assert_round_trip(site, shell, report)


@nightly
def test_aws_profile_works_without_credentials_in_environment_variables(site, shell, report):
    (shell.home / "example.py").write_text(example("boto3", "python"))
    alone = 'env -i AWS_EC2_METADATA_DISABLED=true AWS_CONFIG_FILE="$AWS_CONFIG_FILE"'
    endpoint = "import boto3; print(boto3.client('s3').meta.endpoint_url)"
    assert shell.run(f'{alone} {sys.executable} -c "{endpoint}"').strip() == site.endpoint
    shell.run(f"{alone} {sys.executable} example.py")
    assert_round_trip(site, shell, report)


@nightly
def test_write_only_account_uploads_with_rclone_and_boto3(site, report, tmp_path):
    shell = Shell(site.folder("writer"), tmp_path)
    shell.python(example("boto3", "python").partition("s3.download_file")[0])
    blind = "rclone copyto --no-check-dest --s3-no-head --s3-no-head-object"
    shell.run(f"{blind} files/report.pdf minio:data/app/second.pdf", program("rclone", "rclone"))
    assert site.read(REPORT) == site.read("app/second.pdf") == report


@nightly
def test_mc_mirror_watch_copies_new_objects_with_a_read_only_account(site, tmp_path):
    shell, names = Shell(site.folder("reader"), tmp_path), iter(range(1000))
    site.root.put_object(Bucket="data", Key="first", Body=b"x")
    (tmp_path / "mirror").mkdir()
    watch = shell.command("exec mc mirror --watch minio/data mirror", mc_binary())

    def copied_a_new_one() -> bool:
        site.root.put_object(Bucket="data", Key=f"new-{next(names)}", Body=b"x")
        return any(tmp_path.glob("mirror/new-*"))

    with background(watch, tmp_path) as log:
        assert eventually((tmp_path / "mirror/first").exists), log.read_text()
        assert eventually(copied_a_new_one), log.read_text()


def test_restic_backs_up_and_restores_but_cannot_delete_a_snapshot(site, report, tmp_path):
    shell, restic = Shell(site.folder("restic"), tmp_path), program("restic", "restic")
    password = "export RESTIC_PASSWORD=of-this-test\n"
    shell.run(password + example("restic", "bash"), restic)
    assert (tmp_path / "restored/files/report.pdf").read_bytes() == report
    stored = site.listing("backups")
    assert any(key.startswith("snapshots/") for key in stored)
    assert not any(key.startswith("locks/") for key in stored)
    # Check that the account cannot delete the backup. Use mc for this, because restic would retry a denied delete for a minute.
    said = shell.run("! mc rm -r --force minio/backups 2>&1", mc_binary())
    assert "Access Denied" in said and site.listing("backups") == stored


@pytest.fixture(scope="module")
def go_program(go, tmp_path_factory) -> Path:
    folder = tmp_path_factory.mktemp("go")
    for name in ("go.mod", "go.sum"):
        shutil.copy(HERE / name, folder)
    modules = [f"github.com/aws/aws-sdk-go-v2/{name}" for name in ("aws", "config", "service/s3")]
    (folder / "main.go").write_text(
        "package main\n"
        + "".join(f'import "{name}"\n' for name in ("context", "os", *modules))
        + "func check(err error) { if err != nil { panic(err) } }\n"
        + f"func main() {{\nctx := context.Background()\n{example('AWS SDK for Go', 'go')}}}\n"
    )
    go("-C", str(folder), "build", "-o", "example", ".")
    return folder / "example"


@nightly
def test_go_sdk_uploads_an_object_larger_than_16_mib(site, shell, report, go_program):
    shell.run("example", go_program)
    assert site.read(REPORT) == report


@pytest.fixture(scope="module")
def node_modules(tmp_path_factory) -> Path:
    folder = tmp_path_factory.mktemp("npm")
    output([installed("npm", "npm"), "install", "--prefix=.", "--ignore-scripts", *NPM], folder)
    return folder / "node_modules"


@nightly
def test_javascript_sdk_uploads_and_downloads_an_object(site, shell, report, node_modules):
    (shell.home / "node_modules").symlink_to(node_modules)
    (shell.home / "example.mjs").write_text(example("AWS SDK for JavaScript", "javascript"))
    shell.run("node example.mjs")
    assert_round_trip(site, shell, report)


@pytest.fixture(scope="module")
def jars(tmp_path_factory) -> Path:
    folder = tmp_path_factory.mktemp("maven")
    installed("javac", "default-jdk-headless")
    shutil.copy(HERE / "pom.xml", folder)
    output([installed("mvn", "maven"), "-q", "-B", "dependency:copy-dependencies"], folder)
    return folder / "target/dependency"


@nightly
def test_java_sdk_uploads_and_downloads_an_object(site, shell, report, jars):
    (shell.home / "Example.java").write_text(
        "import java.nio.file.Path; import software.amazon.awssdk.services.s3.S3Client;\n"
        "class Example { public static void main(String[] arguments) {\n"
        f"{example('AWS SDK for Java', 'java')}}} }}\n"
    )
    shell.run(example("AWS SDK for Java", "bash") + f"java -cp '{jars}/*' Example.java")
    assert_round_trip(site, shell, report)


@nightly
def test_pyarrow_writes_and_reads_a_dataset(site, shell, pypi):
    assert shell.python(example("pyarrow", "python"), pypi) == "3\n"
    assert site.read("app/numbers/part-0.parquet").startswith(b"PAR1")


@nightly
def test_pyarrow_adds_to_a_dataset_in_a_bucket_with_default_retention(site, tmp_path, pypi):
    shell = Shell(site.folder("restic"), tmp_path)
    code = example("pyarrow", "python").replace("s3://data/", "s3://backups/")
    adding = 'basename_template="more-{i}", existing_data_behavior="overwrite_or_ignore", format='
    assert shell.python(code, pypi) == "3\n"
    assert shell.python(code.replace("format=", adding), pypi) == "6\n"


AT_THE_FOLDER = """
import pyarrow.dataset
files = s3fs.S3FileSystem()
print(pyarrow.dataset.dataset("s3://data/app").count_rows())
def create():
    with files.open("data/app/numbers.parquet", "xb") as file:
        file.write(b"1")
for call in (create, lambda: files.cat_file("data/app2"), lambda: files.ls("data/apple")):
    try:
        call()
    except OSError as error:
        print(type(error).__name__)
"""


@nightly
def test_pandas_pyarrow_and_s3fs_work_at_the_granted_folder_and_not_beside_it(
    site, tmp_path, data_pypi
):
    for key in ("app2", "apple/key"):
        site.root.put_object(Bucket="data", Key=key, Body=b"x")
    said = Shell(site.folder("prefix"), tmp_path).python(
        example("pandas and s3fs", "python") + AT_THE_FOLDER, data_pypi
    )
    assert said.split() == [
        "3",
        "True",
        "3",
        "FileExistsError",
        "PermissionError",
        "PermissionError",
    ]


@nightly
def test_duckdb_writes_and_reads_parquet(shell, data_pypi):
    (extension,) = data_pypi.parents[1].glob("lib/**/httpfs.duckdb_extension")
    offline = f"SET autoinstall_known_extensions = false; LOAD '{extension}'"
    code = f"import duckdb; duckdb.execute({offline!r})\n" + example("DuckDB", "python")
    assert shell.python(code, data_pypi) == "3\n"


@nightly
def test_s3cmd_copies_an_object(site, shell, report, data_pypi):
    shell.run(example("s3cmd", "bash"), data_pypi)
    assert_round_trip(site, shell, report)


@nightly
@pytest.mark.parametrize("account", ["prefix", "writer"])
def test_minio_js_uploads_a_stream_of_unknown_size(site, tmp_path, node_modules, account):
    (tmp_path / "node_modules").symlink_to(node_modules)
    (tmp_path / "example.mjs").write_text(example("MinIO SDK for JavaScript", "javascript"))
    Shell(site.folder(account), tmp_path).run("node example.mjs")
    assert site.read("app/log.txt") == b"a line"


@nightly
def test_delta_lake_client_commits_two_versions_of_a_table(site, shell, pypi):
    versions = [shell.python(example("Delta Lake", "python"), pypi) for _commit in range(2)]
    assert versions == ["0\n", "1\n"]
    assert b'"add"' in site.read(f"app/table/_delta_log/{1:020}.json")


POSTGRES = """
export PGDATA=$PWD/db PGHOST=$PWD PGDATABASE=postgres PGBACKREST_CONFIG=$PWD/pgbackrest.conf PGBACKREST_STANZA=main
cat >> pgbackrest.conf <<END
lock-path=$PWD/lock
spool-path=$PWD/spool
log-level-file=off
start-fast=y
repo1-bundle=y
[main]
pg1-path=$PGDATA
pg1-socket-path=$PGHOST
END
initdb >&2
trap 'pg_ctl stop -m immediate >&2' EXIT
options="-k $PGHOST -c listen_addresses= -c archive_mode=on -c archive_command='pgbackrest archive-push %p'"
pg_ctl start -l log -o "$options" >&2
pgbackrest stanza-create
pgbackrest backup --type=full >&2
psql -qc "create table kept as select 'from the WAL archive' as text"
pgbackrest check
pg_ctl stop >&2
rm -r db
pgbackrest restore
pg_ctl start -l log -o "$options" >&2
until [ "$(psql -Atc 'select pg_is_in_recovery()')" = f ]; do pg_ctl status >&2; sleep 0.2; done
psql -Atc 'select text from kept'
"""


@nightly
def test_pgbackrest_backs_up_and_restores_a_postgresql_database(site, tmp_path):
    installed("pgbackrest", "pgbackrest")
    initdb = postgres_program("initdb")
    # Use the account nobody if the tests run as root, because PostgreSQL does not run as root.
    account = pwd.getpwnam("nobody") if os.geteuid() == 0 else pwd.getpwuid(os.geteuid())
    with tempfile.TemporaryDirectory() as name:
        shell = Shell(Path(name, "s3"), Path(name))
        site.write_folder(
            "prefix",
            tmp_path / "s3",
            minio_credentials_install_dir=str(shell.folder),
            minio_credentials_endpoint=f"https://localhost:{site.port}",
        )
        shutil.move(tmp_path / "s3", shell.folder)
        output(["chown", "-R", account.pw_name, name], tmp_path)
        script = example("pgBackRest", "bash") + POSTGRES
        assert shell.run(script, initdb, user=account.pw_uid) == "from the WAL archive\n"
    assert "app/postgres/backup/main/backup.info" in site.listing()


def write_image(folder: Path, content: bytes) -> str:
    """Write a one-file image in skopeo's `dir` format, and return the file name of its layer."""

    def blob(kind: str, data: bytes) -> dict[str, object]:
        digest = hashlib.sha256(data).hexdigest()
        (folder / digest).write_bytes(data)
        media = f"application/vnd.oci.image.{kind}"
        return {"mediaType": media, "digest": f"sha256:{digest}", "size": len(data)}

    folder.mkdir()
    archive, member = io.BytesIO(), tarfile.TarInfo("report.pdf")
    member.size = len(content)
    with tarfile.open(fileobj=archive, mode="w") as tar:
        tar.addfile(member, io.BytesIO(content))
    layers = [f"sha256:{hashlib.sha256(archive.getvalue()).hexdigest()}"]
    config = {
        "os": "linux",
        "architecture": "amd64",
        "rootfs": {"type": "layers", "diff_ids": layers},
    }
    layer = blob("layer.v1.tar+gzip", gzip.compress(archive.getvalue(), 1))
    manifest = {
        "schemaVersion": 2,
        "config": blob("config.v1+json", json.dumps(config).encode()),
        "layers": [layer],
    }
    (folder / "manifest.json").write_text(json.dumps(manifest))
    return str(layer["digest"]).removeprefix("sha256:")


@nightly
def test_container_registry_backed_by_minio_stores_and_serves_an_image(site, report, tmp_path):
    shell, address = Shell(site.folder("app"), tmp_path), f"127.0.0.1:{free_port()}"
    layer = write_image(tmp_path / "pushed", report)
    script = example("Container registry", "bash").replace("127.0.0.1:5000", address)
    copy = [installed("skopeo", "skopeo"), "--insecure-policy", "copy"]
    image = f"docker://{address}/app:1"

    def serves() -> bool:
        with contextlib.suppress(OSError), urllib.request.urlopen(f"http://{address}/v2/"):
            return True
        return False

    registry = shell.command(script, program("docker-registry", "docker-registry"))
    with background(registry, tmp_path) as log:
        assert eventually(serves), log.read_text()
        output([*copy, "--dest-tls-verify=false", "dir:pushed", image], tmp_path)
        output([*copy, "--src-tls-verify=false", image, "dir:pulled"], tmp_path)
    pushed = (tmp_path / "pushed" / layer).read_bytes()
    assert (tmp_path / "pulled" / layer).read_bytes() == pushed
    assert site.read(f"registry/docker/registry/v2/blobs/sha256/{layer[:2]}/{layer}/data") == pushed


@nightly
def test_browser_uploads_to_a_presigned_url_from_another_origin(site, shell):
    url, results = shell.python(example("Browser", "python")).strip(), Receiver()
    (shell.home / "page").mkdir()
    (shell.home / "page/index.html").write_text(
        f"""<script type="module">
        const url = {json.dumps(url)}, file = new File(["from a browser"], "upload.txt");
        const tell = (result) => fetch("{results.url}", {{method: "POST", mode: "no-cors", body: JSON.stringify(result)}});
        try {{ {example("Browser", "javascript")} tell(response.status) }} catch (error) {{ tell(String(error)) }}
        </script>"""
    )
    trust = """mkdir -p .pki/nssdb; csplit -sz -f ca- "$SSL_CERT_FILE" /-BEGIN/ '{*}'
        for ca in ca-*; do certutil -d sql:.pki/nssdb -A -t C -n $ca -i $ca; done"""
    shell.run(trust, installed("certutil", "libnss3-tools"))
    flags = (
        "--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking "
        "--disable-component-update --disable-sync --user-data-dir=profile"
    ) + " --no-sandbox" * (os.geteuid() == 0)
    files = functools.partial(http.server.SimpleHTTPRequestHandler, directory=shell.home / "page")
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), files) as pages:
        threading.Thread(target=pages.serve_forever, daemon=True).start()
        browser = f"exec chromium {flags} http://127.0.0.1:{pages.server_port}/"
        with background(
            shell.command(browser, installed("chromium", "chromium")), shell.home
        ) as log:
            assert eventually(lambda: bool(results.events), 120), log.read_text()
        pages.shutdown()
    assert results.events == [200]
    assert site.read("app/upload.txt") == b"from a browser"

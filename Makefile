# Every target works from a fresh clone and installs its missing dependencies first (Debian 12/13, Ubuntu 24.04/26.04).
PYTHON3 := python3
RUN     := PATH="$(CURDIR)/.venv/bin:$$PATH" PYTHONPATH=collections
SCENARIO ?= default
# CI images often set this. .venv is installed without bytecode, so Ansible would recompile on every start.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: help demo demo-down test test-release test-nightly test-status test-fast lint sanity unit meta integration clients sso checker server-tree server-patches server-check server-race fork-commits upstream arm64 molecule resilience tools lab docs reference module release lock bundle execution-environment venv

help:  ## Show the targets
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/^([a-z-]+):.*## /\1\t/' | expand -t 16

demo:  ## Deploy and verify a cluster of three hosts on this machine
	@$(PYTHON3) lab/demo.py up

demo-down:  ## Remove everything that `make demo` created
	@$(PYTHON3) lab/demo.py down

test: lab  ## Run the tests that every change must pass, as CI does: all except those marked `nightly`
	@$(RUN) PYTEST_ADDOPTS='-m "gate or not nightly" --no-cov' python -m tests.run docs unit+meta binaries \
		regression modules clients checker+sanity-short molecule-default+lint+server-short

test-release: tools  ## Run the suites that a release must pass, except those that have passed on today's inputs (three hours)
	@$(RUN) python -m tests.run --pending release

test-nightly: tools  ## Run test-release, and then the other suites in turn (many hours), or only SUITES="NAME.."
	@$(RUN) python -m tests.run $(if $(SUITES),binaries $(SUITES),--pending release others)

test-status: venv  ## Name the tests that prove your change, and list each suite's state and minutes
	@$(RUN) python -m tests.results

test-fast: venv  ## Run the lint, unit and meta tests (a few minutes)
	@$(RUN) python -m tests.run lint+unit+meta

lint sanity unit meta: venv  ## Run a single suite
	@$(RUN) python -m tests.run $@

integration: tools
	@$(RUN) python -m tests.run binaries regression modules modules-awx modules-growth modules-maintenance

clients sso upstream arm64: tools
	@$(RUN) python -m tests.run binaries $@

checker: lab  ## Check linearizability and availability under random faults
	@$(RUN) python -m tests.run binaries $@

server-tree: venv  ## Create build/server: MinIO's source as a git work tree, with a commit for each patch
	@$(RUN) python -m patches.tools tree

server-patches: venv  ## Export the commits of build/server to patches/current
	@$(RUN) python -m patches.tools export

server-check: lab  ## Run gofmt, go vet and our Go tests with -race, on build/server if it exists
	@$(RUN) python -m patches.tools check

server-race: lab  ## Build build/minio-race, the patched server with Go's race detector
	@$(RUN) python -m patches.tools race

fork-commits: venv  ## List the commits of the fork Silo that have no verdict yet: make fork-commits FORK=PATH-OF-A-CLONE
	@$(RUN) python -m patches.tools.fork $(if $(FORK),"$(FORK)")

molecule: $(if $(filter default rocky% ubuntu%,$(SCENARIO)),lab,tools)  ## Run one Molecule scenario: make molecule SCENARIO=default
	@$(RUN) python -m tests.run molecule-$(SCENARIO)

resilience: lab  ## Measure the client impact of faults and maintenance for docs/reference/downtime.md (hours; resumable)
	@$(RUN) python lab/lab.py up resilience tests/resilience/lab.json
	@export $(RUN); python -m tests.resilience --lab resilience --converge --repeat 5 --resume; failed=$$?; \
	python lab/lab.py down resilience; TOPOLOGY_REPORT=docs/resilience.json molecule test -s topology || failed=1; \
	python -m tests.resilience --lab resilience --render; exit $$failed

module: venv  ## Scaffold a new module: make module NAME=quota
	@$(RUN) python docs/contributing/new_module.py $(NAME)

reference: venv  ## Generate the reference, the roles' READMEs and the dashboards
	@$(RUN) python docs/generate.py
	@$(RUN) python -c "from tests import results; results.show()"

release: venv  ## Release the version in galaxy.yml: freeze its patches, write the changelog, build the archive
	@$(RUN) python -m patches.tools.release

docs: venv  ## Build the documentation as a site with search: build/site/README.html
	@$(RUN) python -m tests.run docs

bundle: lab  ## Pack everything that site.yml needs into one file for air-gapped networks (ARCH="amd64 arm64")
	@$(RUN) python lab/bundle.py make build/oracle1-minio.tar $(ARCH)

execution-environment: lab  ## Create the build context for an AWX execution environment (docs/awx.md; ARCH=amd64, RELEASES="further releases")
	@for release in "" $(RELEASES); do $(RUN) python tests/binaries.py $(or $(ARCH),amd64 arm64) $${release:+minio_release=$$release} || exit 1; done
	@rm -rf build/artifacts build/execution-environment && mkdir -p build
	@cp -r ~/.cache/oracle1.minio/artifacts build/ && rm -rf build/artifacts/*/*/.[a-z]*
	@$(RUN) uvx -q ansible-builder create -f execution-environment.yml -c build/execution-environment --output-filename Dockerfile

lock: venv  ## Regenerate .config/requirements.lock after changing requirements*.txt
	@$(RUN) uv pip compile -q requirements-dev.txt --universal --python-version 3.15 --generate-hashes --no-annotate \
		--custom-compile-command "make lock" -o .config/requirements.lock
	@sed -i -e ':next' -e '/\\$$/{N;s/ *\\\n */ /;b next' -e '}' .config/requirements.lock  # One package on one line

venv:
	@$(PYTHON3) lab/bootstrap.py venv

lab: venv  ## Install what Molecule needs: .venv, Docker and some packages
	@$(PYTHON3) lab/bootstrap.py host gcc libc6-dev gpg gpg-agent patch

# Only the nightly tests need these emulators and the browser. Ubuntu's package would replace a working Chromium with a confined snap.
tools: lab
	@$(PYTHON3) lab/bootstrap.py host qemu-user-static qemu-system-$(if $(filter x86%,$(shell uname -m)),x86,arm) binfmt-support arch-test $(if $(shell command -v chromium),,chromium)

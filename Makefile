# make demo          install quorate into .venv and audit the example repository
# make test          run the fast tests, which need no other program; ARGS='...' goes to pytest
# make test-all      run them and then the slow ones (make test-slow): other programs, processes, whole corpora
# make test-search   try each Hypothesis property on EXAMPLES=500 new random examples
# make test-cluster  run tests/cluster on real kubelets: in a new lab, in LAB=NAME, or on the disposable CONTEXT=NAME
# make coverage      measure the branch coverage of the fast tests, into htmlcov/
# make lint          floors, style, types
# make versions      run every main command on Python 3.11 and 3.14, with the oldest and the newest dependencies
# make lock          update uv.lock after a change of pyproject.toml; ARGS=--upgrade takes the newest versions
# make dist          build the wheel and the sdist into dist/, check them and run them
# make docs          build the documentation into site/; make docs-serve also serves it
# make bench         run all benchmarks

PYTHON ?= python3
BIN := .venv/bin
UV := .tools/uv/bin/uv
INSTALL := PYTHON='$(PYTHON)' tools/install.sh
ARGS :=
EXAMPLES := 500
# Each worker collects all tests for itself, so more of them gain little. With loadfile the tests of a file keep their order.
WORKERS := -n auto --maxprocesses 4 --dist loadfile

# Where no bytecode is kept, each worker and each program that a test starts compiles everything for itself.
export PYTHONDONTWRITEBYTECODE :=

.PHONY: demo test test-all test-slow test-search test-cluster coverage lint versions lock dist docs docs-serve bench install
.NOTPARALLEL: # the targets share .venv

# Exit code 1 is the finding that the example has.
demo: .venv/quorate
	@cd examples/shop && { ../../$(BIN)/quorate audit . || test $$? = 1; }
	@echo 'To use quorate in this shell: export PATH="$(CURDIR)/$(BIN):$$PATH"'

test: .venv/collected
	$(BIN)/pytest --tier fast $(WORKERS) $(ARGS)

test-all: test test-slow

# One worker more than there are cores in CI: many of these tests wait.
test-slow: install
	$(BIN)/pytest --tier slow -n 3 --dist worksteal $(ARGS)

test-search: .venv/test
	QUORATE_EXAMPLES=$(EXAMPLES) $(BIN)/pytest -m hypothesis $(WORKERS) $(ARGS)

coverage: .venv/test
	$(BIN)/coverage erase
	$(BIN)/coverage run -m pytest --tier fast $(WORKERS) $(ARGS)
	$(BIN)/coverage combine --quiet
	$(BIN)/coverage html --quiet
	$(BIN)/coverage report

# Set here, so that only the command line can name a cluster, never a variable that happens to be in the environment.
LAB :=
CONTEXT :=
TESTS := tests/cluster
test-cluster: install
	LAB='$(LAB)' CONTEXT='$(CONTEXT)' tools/lab/test.sh -rsfE $(TESTS) $(ARGS)

docs: .venv/docs
	$(BIN)/python tools/make_reference.py
	$(BIN)/python -m zensical build --strict --clean
	@echo 'Open $(CURDIR)/site/index.html'

docs-serve: .venv/docs
	$(BIN)/python tools/make_reference.py
	$(BIN)/python -m zensical serve

lint: install
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/lint-imports
	$(BIN)/mypy

versions: .tools/nox/bin/nox
	$< -s smoke

.tools/nox/bin/nox: | $(UV)
	@$(PYTHON) -m venv .tools/nox
	@$(UV) pip install --quiet --python .tools/nox nox || .tools/nox/bin/pip install --quiet nox

dist: $(UV)
	PATH="$(CURDIR)/$(<D):$$PATH" tools/dist.sh

$(UV):
	@$(INSTALL)

bench: install
	$(BIN)/python -m bench

install: .venv/installed

.venv/quorate: uv.lock pyproject.toml
	@echo 'Installing quorate into .venv (up to a minute) ...'
	@$(INSTALL) --no-default-groups
	@touch $@

.venv/test .venv/docs: uv.lock pyproject.toml
	@echo 'Installing quorate and the $(@F) tools into .venv (up to a minute) ...'
	@$(INSTALL) --no-default-groups --group $(@F)
	@touch .venv/quorate $@

.venv/installed: uv.lock pyproject.toml
	@echo 'Installing quorate and all development tools into .venv (about a minute) ...'
	@$(INSTALL) --all-groups
	@touch .venv/quorate .venv/test .venv/docs $@

# Compile the tests once, not in each worker. An error shows again in the tests.
.venv/collected: .venv/test
	@$(BIN)/pytest --tier fast --collect-only > /dev/null || true
	@touch $@

lock: $(UV)
	$(UV) lock $(ARGS)
	$(PYTHON) tools/strip_lock.py

name: Tests
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  fast:
    name: make ${{ matrix.targets }} (${{ matrix.python }}, ${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        include:
        - {os: ubuntu-latest, python: "3.11", targets: demo test}
        - {os: ubuntu-latest, python: "3.14", targets: demo coverage}
        - {os: macos-latest, python: "3.13", targets: demo}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
    - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      with:
        persist-credentials: false
    - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
      with:
        python-version: ${{ matrix.python }}
    - run: make ${{ matrix.targets }}
    - name: Show the coverage
      if: contains(matrix.targets, 'coverage')
      run: .venv/bin/coverage report --format markdown >> "$GITHUB_STEP_SUMMARY"

  all:
    name: Both tiers, linters, documentation and packages
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      with:
        persist-credentials: false
    - uses: actions/setup-python@ece7cb06caefa5fff74198d8649806c4678c61a1 # v6.3.0
      with:
        python-version: "3.12"
    - name: Install what .ci/run cannot install without root or micromamba
      run: |
        sudo apt-get update -qq
        sudo apt-get install -qq -y docker-registry jsonnet redis-server rsync
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba
        sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/
    - run: .ci/run

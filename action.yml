name: Rehearse
description: Run failure and maintenance drills against Kubernetes manifests in a simulated cluster, or audit them
inputs:
  command:
    description: rehearse or audit
    default: rehearse
  paths:
    description: Files and folders with manifests, one per line
    required: true
  drills:
    description: For rehearse, names of the drills, with spaces between them; by default all (`quorate rehearse --list`)
    default: ""
  fail-on:
    description: >-
      The step fails from this on, or never. For rehearse fail (the default) or degraded; for audit error (the default),
      warning or note
    default: ""
  options:
    description: Further arguments, one per line, such as --only=production or --charts-dir=charts
    default: ""
  baseline:
    description: For audit, a file of `quorate audit --write-baseline`; only new findings count
    default: ""
  sarif-file:
    description: For audit, where to write the report for code scanning
    default: quorate-audit.sarif
  version:
    description: A branch, tag or commit of quorate to install instead of the one that `uses` names
    default: ""
outputs:
  sarif-file:
    description: The report of an audit for code scanning; empty if the audit did not get that far
    value: ${{ steps.audit.outputs.sarif-file }}
runs:
  using: composite
  steps:
  - uses: actions/setup-python@v5
    with:
      python-version: "3.12"
  - name: Install
    shell: bash
    env:
      REPOSITORY: ${{ github.server_url }}/${{ github.action_repository }}
      FOLDER: ${{ github.action_path }}
      VERSION: ${{ inputs.version }}
    run: |
      source="$FOLDER"
      if [ -n "$VERSION" ]; then source="git+$REPOSITORY@$VERSION"; fi
      python -m venv "$RUNNER_TEMP/quorate"
      "$RUNNER_TEMP/quorate/bin/pip" install --quiet --disable-pip-version-check "$source"
      # GitHub's Ubuntu runners have helm, kustomize and conda. A program that is still missing is named in the report.
      programs=()
      if ! command -v flux && git grep -qF kustomize.toolkit.fluxcd.io; then programs+=(flux=2.8.8); fi
      if ! command -v helmfile && [ -n "$(git ls-files '*.gotmpl' '*helmfile*')" ]; then programs+=(helmfile=1.5.2); fi
      if [ "${#programs[@]}" != 0 ] && "${CONDA:-}/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/programs" \
        --override-channels --channel conda-forge --no-deps "${programs[@]}"; then
        echo "$RUNNER_TEMP/programs/bin" >> "$GITHUB_PATH"
      fi
  - name: Rehearse
    if: inputs.command != 'audit'
    shell: bash
    env:
      COMMAND: ${{ inputs.command }}
      PATHS: ${{ inputs.paths }}
      OPTIONS: ${{ inputs.options }}
      DRILLS: ${{ inputs.drills }}
      FAIL_ON: ${{ inputs.fail-on }}
    run: |
      if [ "$COMMAND" != rehearse ]; then echo "command must be rehearse or audit" >&2; exit 2; fi
      arguments=(-o markdown --fail-on "${FAIL_ON:-fail}")
      for drill in $DRILLS; do arguments+=(--drill "$drill"); done
      while IFS= read -r word; do [ -z "$word" ] || arguments+=("$word"); done <<< "$OPTIONS"
      arguments+=(--)
      while IFS= read -r path; do [ -z "$path" ] || arguments+=("$path"); done <<< "$PATHS"
      code=0
      "$RUNNER_TEMP/quorate/bin/quorate" rehearse "${arguments[@]}" > "$RUNNER_TEMP/rehearsal.md" || code=$?
      tee -a "$GITHUB_STEP_SUMMARY" < "$RUNNER_TEMP/rehearsal.md"
      exit "$code"
  - name: Audit
    id: audit
    if: inputs.command == 'audit'
    shell: bash
    env:
      PATHS: ${{ inputs.paths }}
      FAIL_ON: ${{ inputs.fail-on }}
      OPTIONS: ${{ inputs.options }}
      BASELINE: ${{ inputs.baseline }}
      SARIF_FILE: ${{ inputs.sarif-file }}
    run: |
      summary="$RUNNER_TEMP/audit.md"
      rm -f "$summary"
      arguments=(--fail-on "${FAIL_ON:-error}" --report "$summary")
      if [ -n "$SARIF_FILE" ]; then arguments+=(--report "$SARIF_FILE"); fi
      if [ -n "$BASELINE" ]; then arguments+=(--baseline "$BASELINE"); fi
      while IFS= read -r word; do [ -z "$word" ] || arguments+=("$word"); done <<< "$OPTIONS"
      paths=()
      while IFS= read -r path; do [ -z "$path" ] || paths+=("$path"); done <<< "$PATHS"
      # Without paths it would audit the cluster of the runner's kubeconfig.
      if [ "${#paths[@]}" = 0 ]; then echo "paths is empty" >&2; exit 2; fi
      code=0
      "$RUNNER_TEMP/quorate/bin/quorate" audit "${arguments[@]}" -- "${paths[@]}" || code=$?
      if [ -f "$summary" ]; then
        cat "$summary" >> "$GITHUB_STEP_SUMMARY"
      fi
      if [ -f "$summary" ] && [ -n "$SARIF_FILE" ]; then
        # GitHub does not read suppressions, and would open an alert for each finding that is ignored or in the baseline.
        "$RUNNER_TEMP/quorate/bin/python" - <<'END'
      import json, os, pathlib
      file = pathlib.Path(os.environ["SARIF_FILE"])
      log = json.loads(file.read_bytes())
      log["runs"][0]["results"] = [result for result in log["runs"][0]["results"] if not result["suppressions"]]
      file.write_text(json.dumps(log))
      END
        echo "sarif-file=$SARIF_FILE" >> "$GITHUB_OUTPUT"
      fi
      exit "$code"

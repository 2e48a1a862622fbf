"""Findings point at the line that people edit, and --fix writes it: with the real helm, kustomize and flux."""

import json
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from quorate.audit.fixing import combination
from quorate.cli.main import main
from quorate.kube import go_yaml

EXAMPLE = Path(__file__).parents[3] / "examples" / "gitops"
ON = "podDisruptionBudget:\n{0}  enabled: true\n{0}  maxUnavailable: 1\n"
Audit = Callable[..., str]
pytestmark = pytest.mark.skipif(not all(map(shutil.which, ("helm", "kustomize"))), reason="no helm or kustomize here")
needs_flux = pytest.mark.skipif(shutil.which("flux") is None, reason="no flux here")
SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  replicas: 3
  serviceName: etcd
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.4
        readinessProbe: {tcpSocket: {port: 2379}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: Service
metadata: {name: etcd}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: etcd}}
"""
APPLICATION = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: locks}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: shop}
  source:
    repoURL: https://git.example.com/shop/gitops.git
    path: charts/locks
    helm:
      values: |
        # Three are enough.
        replicas: 3
"""


@pytest.fixture
def audit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Audit:
    """Runs the command in an empty repository, and returns its output with single blanks."""
    (tmp_path / "repository" / ".git").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "repository")
    monkeypatch.setattr(combination, "default_drills", list)

    def run(*arguments: str, check: str = "budget-missing") -> str:
        with pytest.raises(SystemExit):
            main(["audit", *arguments, "--offline", "--jobs", "1", "--check", check])
        return " ".join(capsys.readouterr().out.split())

    return run


def write(files: dict[str, str], *copied: str) -> None:
    for folder in copied:
        shutil.copytree(EXAMPLE / folder, folder)
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def texts() -> dict[str, str]:
    return {str(file): file.read_text(errors="replace") for file in Path().rglob("*") if file.is_file()}


def changes(audit: Audit, *arguments: str, **options: str) -> tuple[dict[str, str], str]:
    """Return the files that --fix changes, and what it prints."""
    before, output = texts(), audit(*arguments, "--fix", **options)
    return {name: text for name, text in texts().items() if text != before.get(name)}, output


def places(output: str) -> list[str]:
    return [finding["place"] for finding in json.loads(output)["findings"]]


@needs_flux
def test_values_go_into_the_helm_release_once_for_all_environments(audit: Audit) -> None:
    write({}, "apps", "charts", "clusters")
    release = Path("apps/base/locks.yaml")
    text = release.read_text().replace("name: locks", "name: &name locks")
    release.write_text(text := text + "    size: ${DATABASE_SIZE}  # by cluster\n    owner: *name\n")
    (result,) = json.loads(audit(".", "-o", "sarif"))["runs"][0]["results"]
    location = result["locations"][0]["physicalLocation"]
    assert (location["artifactLocation"]["uri"], location["region"]["startLine"]) == (str(release), 11)
    assert changes(audit, ".")[0] == {str(release): text + "    " + ON.format("    ")}
    assert changes(audit, ".")[0] == {}


@needs_flux
def test_a_chart_without_the_value_gets_a_manifest_beside_its_release(audit: Audit) -> None:
    write({}, "apps", "charts", "clusters")
    Path("charts/locks/templates/pdb.yaml").unlink()
    chart = shutil.make_archive("charts/locks", "gztar", "charts", "locks")
    shutil.rmtree("charts/locks")
    Path(chart).rename("charts/locks-1.0.0.tgz")
    release = Path("apps/base/locks.yaml")
    release.write_text(release.read_text().replace("charts/locks", "charts/locks-1.0.0.tgz"))
    changed, _ = changes(audit, ".")
    assert list(changed) == [str(release)] and "\n---\napiVersion: policy/v1\n" in changed[str(release)]


def test_values_in_a_text_keep_their_comments(audit: Audit) -> None:
    write(
        {"locks.yaml": APPLICATION.replace("replicas: 3", "podDisruptionBudget:\n          enabled: false")}, "charts"
    )
    assert places(audit(".", "-o", "json")) == ["locks.yaml:13"]
    ending = "        # Three are enough.\n        " + ON.format("        ")
    assert changes(audit, ".")[0]["locks.yaml"].endswith(ending)


@pytest.mark.parametrize(
    ("values", "reason"),
    [
        ("# Code generated by a tool. DO NOT EDIT.\nreplicas: 3\n", "values.yaml is generated"),
        ("password: ENC[AES256_GCM,data:eA==,type:str]\n", "values.yaml is encrypted"),
        ("podDisruptionBudget: {maxUnavailable: '${MOST}'}\n", "would replace ${MOST}"),
        ("podDisruptionBudget: &off {enabled: false}\nother: *off\n", "it would change *off, too"),
    ],
)
def test_files_and_values_that_are_not_edited(audit: Audit, values: str, reason: str) -> None:
    write({"values.yaml": values}, "charts")
    changed, output = changes(audit, "--chart", "charts/locks", "--values", "values.yaml")
    assert changed == {} and reason in output


BUDGET = {"podDisruptionBudget": {"enabled": True, "maxUnavailable": 1}}


@pytest.mark.parametrize(
    ("written", "values"),
    [
        ("", [BUDGET]),
        ("  values:\n  - replicas: 3\n", [{"replicas": 3, **BUDGET}]),
        ("  values: [own.yaml.gotmpl]\n", ["own.yaml.gotmpl", BUDGET]),
        ("  values: [own.yaml]\n", None),
    ],
)
def test_values_of_a_helmfile(audit: Audit, written: str, values: list[object] | None) -> None:
    own = dict.fromkeys(("own.yaml", "own.yaml.gotmpl"), "replicas: 3\n")
    write({"helmfile.yaml": f"releases:\n- name: locks\n  chart: charts/locks\n{written}", **own}, "charts")
    ((file, text),) = changes(audit, ".")[0].items()
    if values is None:
        assert (file, text) == ("own.yaml", "replicas: 3\n" + ON.format(""))
    else:
        assert go_yaml.load(text)["releases"][0]["values"] == values


def test_a_helmfile_that_is_a_template_is_not_edited(audit: Audit) -> None:
    write({"helmfile.yaml.gotmpl": "releases: [{name: locks, chart: charts/locks}]"}, "charts")
    changed, output = changes(audit, ".")
    assert changed == {} and "no plain YAML file has the values of release locks" in output


APPLICATION_SET = """\
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: locks}
spec:
  generators:
  - list: {elements: [{name: a, chart: locks, most: "1"}, {name: b, chart: locks, most: "1"}]}
  template:
    metadata: {name: "{{name}}"}
    spec:
      destination: {name: in-cluster, namespace: "{{name}}"}
      source:
        repoURL: https://git.example.com/shop/gitops.git
        path: charts/locks
        helm:
          values: |
            owner: "{{name}}"
"""


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ("", "", ""),
        ("charts/locks", "charts/{{chart}}", "gives the same values to several charts"),
        ('owner: "{{name}}"', "owner: {{name}}", "not plain YAML"),
        ('owner: "{{name}}"', 'podDisruptionBudget: {maxUnavailable: "{{most}}0"}', "would replace {{most}}"),
    ],
)
def test_values_of_an_application_set(audit: Audit, old: str, new: str, reason: str) -> None:
    write({"set.yaml": APPLICATION_SET.replace(old, new)}, "charts")
    changed, output = changes(audit, ".")
    assert reason in output
    assert changed == ({} if reason else {"set.yaml": APPLICATION_SET + " " * 12 + ON.format(" " * 12)})


@needs_flux
@pytest.mark.parametrize("is_generated", [True, False])
def test_values_from_a_config_map(audit: Audit, is_generated: bool) -> None:
    write({}, "apps", "charts", "clusters")
    release, values = Path("apps/base/locks.yaml"), "podDisruptionBudget:\n  enabled: false\n"
    text = release.read_text().partition("  values:")[0] + "  valuesFrom: [{kind: ConfigMap, name: own}]\n"
    meta = {"name": "own", "namespace": go_yaml.load(text)["metadata"].get("namespace")}
    if is_generated:
        generator = {**meta, "files": ["values.yaml=own.yaml"], "options": {"disableNameSuffixHash": True}}
        write({str(release): text, "apps/base/own.yaml": values})
        with Path("apps/base/kustomization.yaml").open("a") as file:
            file.write(go_yaml.dump({"configMapGenerator": [generator]}))
        assert changes(audit, ".")[0] == {"apps/base/own.yaml": ON.format("")}
    else:
        config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"values.yaml": values}}
        release.write_text(text := f"{go_yaml.dump(config_map)}---\n{text}")
        assert changes(audit, ".")[0] == {str(release): f"{text}  values:\n    " + ON.format("    ")}


def test_a_pulled_chart_is_not_edited_but_an_empty_file_of_values_is(audit: Audit) -> None:
    write(
        {"Chart.yaml": "dependencies: [{name: locks, repository: 'https://example.com'}]", "v.yaml": "# None.\n{}\n"},
        "charts",
    )
    changed, output = changes(audit, "--chart", "charts/locks")
    assert changed == {} and "charts/locks/values.yaml is vendored" in output
    assert changes(audit, "--chart", "charts/locks", "--values", "v.yaml")[0] == {"v.yaml": "# None.\n" + ON.format("")}


def test_a_new_object_goes_into_the_base_without_what_overlays_add(audit: Audit) -> None:
    overlay = "resources: [../base]\nnamePrefix: {0}-\nnamespace: {0}\nlabels: [{{pairs: {{env: {0}}}, includeSelectors: true}}]\n"
    overlays = {f"{name}/kustomization.yaml": overlay.format(name) for name in ("prod", "test")}
    write({"base/etcd.yaml": SET, "base/kustomization.yaml": "resources: [etcd.yaml]\n", **overlays})
    budget = "metadata:\n  name: etcd\nspec:\n  maxUnavailable: 1\n  selector:\n    matchLabels:\n      app: etcd\n"
    changed, _ = changes(audit, ".")
    assert changed == {"base/etcd.yaml": f"{SET}---\napiVersion: policy/v1\nkind: PodDisruptionBudget\n{budget}"}


PATCH = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: etcd}\nspec:\n  persistentVolumeClaimRetentionPolicy:\n    whenScaled: Delete\n"
OPERATION = "- op: add\n  path: /spec/persistentVolumeClaimRetentionPolicy\n  value:\n    whenScaled: Delete\n"


@pytest.mark.parametrize(
    ("entry", "patch", "place"),
    [
        ("path: patch.yaml", PATCH, "prod/patch.yaml:6"),
        ("patch: |\n    " + PATCH.replace("\n", "\n    ").rstrip(), "", "prod/kustomization.yaml:9"),
        ("path: patch.yaml\n  target: {kind: StatefulSet}", OPERATION, "prod/patch.yaml:4"),
    ],
    ids=["file", "inline", "JSON patch"],
)
def test_the_patch_that_sets_a_field_is_changed(audit: Audit, entry: str, patch: str, place: str) -> None:
    overlay = {"prod/kustomization.yaml": f"resources: [../base]\npatches:\n- {entry}\n", "prod/patch.yaml": patch}
    write({"base/etcd.yaml": SET, "base/kustomization.yaml": "resources: [etcd.yaml]\n", **overlay})
    assert places(audit("-k", "prod", "-o", "json", check="retention-deletes")) == [place]
    file = place.partition(":")[0]
    assert changes(audit, "-k", "prod", check="retention-deletes")[0] == {
        file: overlay[file].replace("Delete", "Retain")
    }


def test_a_field_of_a_plain_manifest_has_its_own_line(audit: Audit) -> None:
    policy = "  persistentVolumeClaimRetentionPolicy:\n    whenScaled: Delete\n"
    write({"etcd.yaml": "# etcd\n---\n" + SET.replace("  serviceName", policy + "  serviceName")})
    assert places(audit("etcd.yaml", "-o", "json", check="retention-deletes")) == ["etcd.yaml:9"]


@pytest.mark.parametrize("arguments", [(".",), ("prod",), (".", "--only", "prod")])
def test_a_shared_file_stays_if_the_edit_harms_another_environment(audit: Audit, arguments: tuple[str, ...]) -> None:
    budget = "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: own}\n"
    budget += "spec: {maxUnavailable: 1, selector: {matchLabels: {app: etcd}}}\n"
    write({"base/etcd.yaml": SET, "base/kustomization.yaml": "resources: [etcd.yaml]\n", "test/budget.yaml": budget})
    write({"prod/kustomization.yaml": "resources: [../base]\n"})
    write({"test/kustomization.yaml": "resources: [../base, budget.yaml]\n"})
    changed, output = changes(audit, *arguments, check="budget-missing,budgets-overlap")
    assert changed == {} and "with the fix the audit finds budgets-overlap" in output and "(test)" in output


def test_a_value_that_a_parameter_overrides_is_changed_there(audit: Audit) -> None:
    parameter = '      parameters:\n      - {name: podDisruptionBudget.enabled, value: "false"}\n'
    write({"app.yaml": APPLICATION + parameter}, "charts")
    assert places(audit(".", "-o", "json")) == ["app.yaml:14"]
    text = changes(audit, ".")[0]["app.yaml"]
    assert 'value: "true"' in text and "maxUnavailable: 1" in text and "enabled: true" not in text
    assert places(audit(".", "-o", "json")) == []


def test_values_go_into_the_patch_that_replaces_those_of_the_base(audit: Audit) -> None:
    patch = "resources: [../base]\npatches:\n- target: {kind: HelmRelease}\n  patch: |\n"
    patch += "    - op: add\n      path: /spec/values\n      value:\n        replicas: 3\n"
    base = {
        "base/kustomization.yaml": "resources: [r.yaml]",
        "base/r.yaml": (EXAMPLE / "apps/base/locks.yaml").read_text(),
    }
    write({**base, "prod/kustomization.yaml": patch}, "charts")
    assert changes(audit, ".")[0] == {"prod/kustomization.yaml": patch + " " * 8 + ON.format(" " * 8)}


def test_a_finding_of_a_chart_points_at_the_value_or_at_a_line_of_the_template(audit: Audit) -> None:
    templated = SET.replace("replicas: 3", "replicas: {{ .Values.size }}")
    chart = {"Chart.yaml": "{apiVersion: v2, name: etcd, version: 1.0.0}", "values.yaml": "other: 1\nsize: 2\n"}
    write({**chart, "templates/set.yaml": templated})
    assert places(audit(".", "-o", "json", check="members-even")) == ["values.yaml:2"]
    write({"values.yaml": "size: 3"})
    assert places(audit(".", "-o", "json", check="spread-missing")) == ["templates/set.yaml:2"]


def test_a_chart_without_affinity_keeps_its_pods_apart_by_spread_constraints(audit: Audit) -> None:
    spread = "      topologySpreadConstraints: {{ toJson .Values.spread }}\n      containers:"
    chart = {"Chart.yaml": "{apiVersion: v2, name: etcd, version: 1.0.0}", "values.yaml": "spread: []\n"}
    write({**chart, "templates/set.yaml": SET.replace("      containers:", spread)})
    assert "topologyKey: kubernetes.io/hostname" in changes(audit, ".", check="spread-missing")[0]["values.yaml"]


@needs_flux
def test_a_rehearsal_gives_its_fix_for_the_patch_that_sets_the_field(
    audit: Audit, capsys: pytest.CaptureFixture[str]
) -> None:
    write({}, "apps", "charts", "clusters")
    with pytest.raises(SystemExit):
        main(["rehearse", ".", "--only", "invoices", "--drill", "node-drain", "--jobs", "1"])
    assert "in apps/staging/invoices.yaml:" in capsys.readouterr().out


def test_the_configuration_of_the_audited_folder_counts_unless_there_is_one_here(audit: Audit) -> None:
    unknown = "{apiVersion: example.org/v1, kind: MongoDB, metadata: {name: m}, spec: {replicas: 3}}"
    write({"k8s/m.yaml": unknown, "k8s/.quorate.yaml": "accept-not-judged: [{name: m, reason: later}]"})
    assert json.loads(audit("k8s", "-o", "json"))["exitCode"] == 0
    write({".quorate.yaml": "audit: {}"})
    assert json.loads(audit("k8s", "-o", "json"))["exitCode"] == 2

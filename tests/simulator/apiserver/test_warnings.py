"""Warning headers, word for word; rows marked R are from recordings."""

from base64 import b64encode

import pytest
import yaml
from tests.simulator.apiserver.conftest import ApiClient

from quorate.kube import Obj
from quorate.kube.api_resources import by_resource
from quorate.simulator.apiserver.strategies.registry import strategy_of


def warnings(resource: str, obj: Obj, old: Obj | None) -> list[str]:
    kind = by_resource(resource)
    assert kind is not None
    return strategy_of(kind).warnings(obj, old)


NO_POD = "a null labelSelector results in matching no pod"


def pod(spec: str, name: str = "a") -> Obj:
    return {"metadata": {"name": name, "generation": 1}, "spec": yaml.safe_load(spec)}


def test_pod_warnings() -> None:  # R
    found = pod(
        """{nodeSelector: {beta.kubernetes.io/os: linux}, hostname: h, containers: [{name: c, image: i,
        env: [{name: A, value: '1'}, {name: A, value: '2'}], ports: [{containerPort: 80, protocol: TCP},
        {name: x, containerPort: 80, protocol: TCP}]}]}""",
        "a.b",
    )
    assert warnings("pods", found, None) == [
        "metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is "
        "recommended: [must not contain dots]",
        'spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead',
        'spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply',
        "spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]",
    ]
    assert warnings("pods", found, found) == []


def deployment(spec: str, name: str = "a", generation: int = 1) -> Obj:
    template = {"spec": yaml.safe_load(spec)}
    return {"metadata": {"name": name, "generation": generation}, "spec": {"template": template}}


def test_workload_warnings() -> None:  # R
    dotted = [
        "metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is "
        "recommended: [must not contain dots]"
    ]
    assert warnings("deployments.apps", deployment("{}", "a.b"), None) == dotted
    assert warnings("poddisruptionbudgets.policy", {"metadata": {"name": "a.b"}, "spec": {"selector": {}}}, None) == []


def test_templates_are_checked_when_the_spec_changes() -> None:
    old = deployment("{terminationGracePeriodSeconds: -1}")
    new = deployment("{terminationGracePeriodSeconds: -1}", generation=2)
    field = "spec.template.spec.terminationGracePeriodSeconds"
    message = "must be >= 0; negative values are invalid and will be treated as 1"
    assert warnings("deployments.apps", new, old) == [f"{field}: {message}"]
    assert warnings("deployments.apps", old, old) == []


TERMS = "{required: [{topologyKey: z}]}".replace("required", "requiredDuringSchedulingIgnoredDuringExecution")
SPECS = [
    (
        "{topologySpreadConstraints: [{topologyKey: failure-domain.beta.kubernetes.io/zone}]}",
        [
            "spec.topologySpreadConstraints[0].topologyKey: failure-domain.beta.kubernetes.io/zone is deprecated since "
            'v1.17; use "topology.kubernetes.io/zone" instead',
            f"spec.topologySpreadConstraints[0].labelSelector: {NO_POD}",
        ],
    ),
    (
        f"{{affinity: {{podAntiAffinity: {TERMS}}}}}",
        [f"spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector: {NO_POD}"],
    ),
    (
        "{volumes: [{name: v, gitRepo: {}}]}",
        ["spec.volumes[0].gitRepo: deprecated in v1.11, and disabled by default in v1.33+"],
    ),
    (
        "{volumes: [{name: v, configMap: {name: m, items: [{key: a, path: x}, {key: b, path: x/y}]}}]}",
        ['volume "v" (ConfigMap "m"): overlapping paths: "x/y" with "x"'],
    ),
    (
        "{containers: [{name: c, resources: {limits: {memory: 1500m}}}]}",
        ['spec.containers[0].resources.limits[memory]: fractional byte value "1500m" is invalid, must be an integer'],
    ),
    (
        "{hostAliases: [{ip: 1.1.1.1}, {ip: 1.1.1.1}], imagePullSecrets: [{name: a}, {}]}",
        ['spec.hostAliases[1].ip: duplicate ip "1.1.1.1"', 'spec.imagePullSecrets[1].name: invalid empty name ""'],
    ),
    (
        "{volumes: [{name: v, projected: {sources: [{}, {secret: {name: s, items: [{path: token}]}}, "
        "{serviceAccountToken: {path: token}}]}}]}",
        [
            'volume "v" (Projected) has no sources provided',
            'volume "v" (Projected): overlapping paths: "token" (ServiceAccountToken) with "token" (Secret "s")',
        ],
    ),
    (
        "{containers: [{name: c, ports: [{name: p, containerPort: 1, protocol: TCP, hostIP: 1.2.3.4}, "
        "{name: p, containerPort: 2}]}]}",
        [
            "spec.containers[0].ports[0]: hostIP set without hostPort: "
            "{Name:p HostPort:0 ContainerPort:1 Protocol:TCP HostIP:1.2.3.4}",
            'spec.containers[0].ports[1]: duplicate port name "p" with spec.containers[0].ports[0], services and probes that '
            "select ports by name will use spec.containers[0].ports[0]",
        ],
    ),
    ("{containers: [{name: c, env: [{name: A, value: x}, {name: A, value: '$(A)y'}]}]}", []),
    (
        "{containers: [{name: c, ports: [{containerPort: 1}]}, {name: d, ports: [{containerPort: 1, hostPort: 9}]}]}",
        ["spec.containers[1].ports[0]: overlapping port definition with spec.containers[0].ports[0]"],
    ),
]


@pytest.mark.parametrize(("spec", "expected"), SPECS)
def test_template_warnings(spec: str, expected: list[str]) -> None:
    assert warnings("pods", pod(spec), None) == expected


@pytest.mark.parametrize(
    ("resource", "how", "warned"),
    [
        ("jobs", None, True),
        ("jobs", {"gracePeriodSeconds": 0}, True),
        ("jobs", {"propagationPolicy": "Orphan"}, False),
        ("jobs", {"propagationPolicy": "Background"}, False),
        ("jobs", {"orphanDependents": True}, False),
        ("cronjobs", None, False),
    ],
)
def test_warning_for_a_job_that_orphans_its_pods_by_default(
    api: ApiClient, resource: str, how: Obj | None, warned: bool
) -> None:
    pods = {"spec": {"restartPolicy": "Never", "containers": [{"name": "c", "image": "i"}]}}
    spec: Obj = (
        {"template": pods}
        if resource == "jobs"
        else {"schedule": "@daily", "jobTemplate": {"spec": {"template": pods}}}
    )
    path = f"/apis/batch/v1/namespaces/default/{resource}"
    api.post(path, {"metadata": {"name": "work"}, "spec": spec})
    warnings = [text for name, text in api.raw("DELETE", f"{path}/work", how).headers if name.lower() == "warning"]
    assert len(warnings) == warned
    assert all("child pods are preserved by default when jobs are deleted" in text for text in warnings)


PEM = "-----BEGIN {0}-----\nAAAA\n-----END {0}-----\n"
CERTIFICATE, KEY = PEM.format("CERTIFICATE"), PEM.format("EC PRIVATE KEY")


def tls(certificate: str, key: str) -> str:
    data = {"tls.crt": certificate, "tls.key": key}
    encoded = {name: b64encode(text.encode()).decode() for name, text in data.items()}
    return f"{{type: kubernetes.io/tls, data: {encoded}}}"


OTHERS = [
    (
        "services",
        "{spec: {type: ClusterIP, clusterIP: None, clusterIPs: [None], externalIPs: [1.2.3.4], sessionAffinity: ClientIP, "
        "loadBalancerIP: 1.2.3.4, externalName: x}}",
        [
            "spec.loadBalancerIP is ignored for headless services",
            "spec.externalIPs is ignored for headless services",
            "spec.SessionAffinity is ignored for headless services",
            'spec.externalName is ignored when spec.type is not "ExternalName"',
        ],
    ),
    (
        "services",
        "{spec: {type: ClusterIP, clusterIP: '10.0.0.1', clusterIPs: ['10.0.0.1'], trafficDistribution: PreferClose, "
        "externalIPs: ['2001:db8:0::1'], loadBalancerSourceRanges: [10.0.0.0/8, '2001:DB8::/32']}}",
        [
            'spec.externalIPs[0]: IPv6 address "2001:db8:0::1" should be in RFC 5952 canonical format ("2001:db8::1")',
            'spec.loadBalancerSourceRanges[1]: IPv6 CIDR value "2001:DB8::/32" should be in RFC 5952 canonical format '
            '("2001:db8::/32")',
            'spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"',
        ],
    ),
    (
        "networkpolicies.networking.k8s.io",
        "{spec: {egress: [{to: [{ipBlock: {cidr: '0::/0', except: ['0::/1']}}]}]}}",
        [
            'spec.egress[0].to[0].ipBlock.cidr: IPv6 CIDR value "0::/0" should be in RFC 5952 canonical format ("::/0")',
            'spec.egress[0].to[0].ipBlock.except[0]: IPv6 CIDR value "0::/1" should be in RFC 5952 canonical format ("::/1")',
        ],
    ),
    (
        "services",
        "{spec: {type: ExternalName, externalName: x.y, externalIPs: [1.2.3.4]}}",
        ['spec.externalIPs is ignored when spec.type is "ExternalName"'],
    ),
    (
        "persistentvolumeclaims",
        "{metadata: {annotations: {volume.beta.kubernetes.io/storage-class: x}}, spec: {resources: "
        "{requests: {storage: 1500m}}}}",
        [
            'metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" '
            "attribute instead",
            'spec.resources.requests[storage]: fractional byte value "1500m" is invalid, must be an integer',
        ],
    ),
    (
        "persistentvolumes",
        "{spec: {persistentVolumeReclaimPolicy: Recycle, rbd: {}, nodeAffinity: {required: {nodeSelectorTerms: "
        "[{matchExpressions: [{key: failure-domain.beta.kubernetes.io/zone}]}]}}}}",
        [
            "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to "
            "use dynamic provisioning.",
            "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key: failure-domain.beta.kubernetes.io/zone is "
            'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
            "spec.rbd: deprecated in v1.28, non-functional in v1.31+",
        ],
    ),
    (
        "storageclasses.storage.k8s.io",
        "{allowedTopologies: [{matchLabelExpressions: [{key: beta.kubernetes.io/os}]}]}",
        ['allowedTopologies[0].matchLabelExpressions[0].key: deprecated since v1.14; use "kubernetes.io/os" instead'],
    ),
    (
        "runtimeclasses.node.k8s.io",
        "{scheduling: {nodeSelector: {beta.kubernetes.io/os: linux}}}",
        ['scheduling.nodeSelector: deprecated since v1.14; use "kubernetes.io/os" instead'],
    ),
    (
        "ingresses.networking.k8s.io",
        "{metadata: {annotations: {kubernetes.io/ingress.class: nginx}}, spec: {}}",
        ["annotation \"kubernetes.io/ingress.class\" is deprecated, please use 'spec.ingressClassName' instead"],
    ),
    (
        "serviceaccounts",
        "{metadata: {annotations: {kubernetes.io/enforce-mountable-secrets: 'true'}}}",
        [
            "metadata.annotations[kubernetes.io/enforce-mountable-secrets]: deprecated in v1.32+; prefer separate namespaces to "
            "isolate access to mounted secrets"
        ],
    ),
    (
        "jobs.batch",
        "{spec: {completionMode: Indexed, completions: 100001, parallelism: 10001, template: {}}}",
        [
            "spec: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes "
            "might not be able to track completedIndexes when a big number of indexes fail"
        ],
    ),
    (
        "statefulsets.apps",
        "{spec: {template: {}, volumeClaimTemplates: [{}, {spec: {resources: {limits: {storage: 1m}}}}]}}",
        [
            'spec.volumeClaimTemplates[1].resources.limits[storage]: fractional byte value "1m" is invalid, must be an integer'
        ],
    ),
    ("secrets", tls("", ""), ["tls: failed to find any PEM data in certificate input"]),
    ("secrets", tls(CERTIFICATE, "x"), ["tls: failed to find any PEM data in key input"]),
    (
        "secrets",
        tls(CERTIFICATE, CERTIFICATE),
        ["tls: found a certificate rather than a key in the PEM for the private key"],
    ),
    (
        "secrets",
        tls(KEY, CERTIFICATE),
        [
            "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been "
            "switched"
        ],
    ),
    ("secrets", tls(CERTIFICATE, KEY), []),
    (
        "services",
        "{spec: {type: ClusterIP, clusterIP: '10.0.0.1', clusterIPs: ['10.0.0.1'], sessionAffinity: None}}",
        [],
    ),
]


@pytest.mark.parametrize(("resource", "text", "expected"), OTHERS)
def test_warnings_of_other_kinds(resource: str, text: str, expected: list[str]) -> None:
    body = yaml.safe_load(text)
    body["metadata"] = {"name": "a", "generation": 1, **body.get("metadata", {})}
    assert warnings(resource, body, None) == expected


def test_updates_repeat_warnings_only_for_some_kinds() -> None:
    ingress = {"metadata": {"name": "a", "annotations": {"kubernetes.io/ingress.class": "nginx"}}, "spec": {}}
    assert warnings("ingresses.networking.k8s.io", ingress, ingress) == []
    volume = {"metadata": {"name": "a"}, "spec": {"persistentVolumeReclaimPolicy": "Recycle"}}
    assert len(warnings("persistentvolumes", volume, volume)) == 1

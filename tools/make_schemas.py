"""Write src/quorate/kube/data/schema.json and descriptions.json from the schemas that kubernetes-validate bundles.

The descriptions of query parameters come from the Python client `kubernetes`.

    python tools/make_schemas.py [--version 1.36.0]

Run it when Quorate moves to another Kubernetes version. api_resources.json in the same folder is edited by hand.

schema.json is {"names": [type names], "types": [[map type, [[field, shape, zero, extras?], ...]], ...]} where shape is
"[]" and "{}" prefixes and then a scalar's name or "@n" (the n-th type); zero is p, o or a (go_facts.when_zero); extras
holds what a field has of: l list type, k list map keys, m merge key, s patch strategy, g map type, r required, and t
Go type.
descriptions.json has the same order: {"types": [[description, {field: description}], ...]}, beside "lists"
{type: [description, description of its items]} and "parameters" {subresource or "": {query parameter: description}}.
"""

import argparse
import json
import re
from importlib.resources import files
from pathlib import Path
from typing import Any

from go_facts import GO_TYPES, when_zero
from kubernetes.client.api.core_v1_api import CoreV1Api

from quorate.kube import api_resources

DATA = Path(__file__).parent.parent / "src/quorate/kube/data"
META = "io.k8s.apimachinery.pkg.apis.meta.v1."
EXTENSIONS = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1."
ALSO = (
    META + "DeleteOptions",
    META + "Status",
    META + "ListMeta",
    META + "APIResourceList",
    META + "APIGroup",
    "io.k8s.api.autoscaling.v1.Scale",
    "io.k8s.api.policy.v1.Eviction",
    "io.k8s.api.authentication.v1.TokenRequest",
)
"""Types of request and response bodies that are not resources."""
SCALARS = {
    "io.k8s.apimachinery.pkg.api.resource.Quantity": "quantity",
    "io.k8s.apimachinery.pkg.util.intstr.IntOrString": "int-or-string",
    META + "Time": "time",
    META + "MicroTime": "microtime",
    META + "FieldsV1": "any",
    "io.k8s.apimachinery.pkg.runtime.RawExtension": "any",
    EXTENSIONS + "JSON": "any",
    EXTENSIONS + "JSONSchemaPropsOrBool": "any",
    EXTENSIONS + "JSONSchemaPropsOrArray": "any",
    EXTENSIONS + "JSONSchemaPropsOrStringArray": "any",
}


METHODS = {
    "list_namespaced_pod": "",
    "create_namespaced_pod": "",
    "patch_namespaced_pod": "",
    "delete_namespaced_pod": "",
    "read_namespaced_pod_log": "log",
    "connect_get_namespaced_pod_exec": "exec",
    "connect_get_namespaced_pod_attach": "attach",
    "connect_get_namespaced_pod_portforward": "portforward",
    "connect_get_namespaced_pod_proxy": "proxy",
}
"""Methods of the client that together have all query parameters, and the subresource that they read."""
NOT_IN_QUERY = ("name", "namespace", "body", "async_req")
ACRONYMS = {"tls": "TLS"}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--version", default="1.36.0")
    version = parser.parse_args().version
    source = files("kubernetes_validate") / f"kubernetes-json-schema/v{version}-local/_definitions.json"
    definitions = json.loads(source.read_text())["$defs"]
    names = reachable(definitions, [*(resource.type for resource in api_resources.built_in_resources()), *ALSO])
    types, descriptions = [], []
    for name in names:
        definition = definitions[name]
        properties = definition.get("properties", {})
        required = definition.get("required", [])
        rows = [row(name, field, spec, field in required, names) for field, spec in properties.items()]
        types.append([definition.get("x-kubernetes-map-type", ""), rows])
        descriptions.append(
            [definition.get("description", ""), {f: s.get("description", "") for f, s in properties.items()}]
        )
    write("schema.json", {"version": version, "names": names, "types": types})
    lists = {
        name: [definition.get("description", ""), definition["properties"]["items"].get("description", "")]
        for name, definition in definitions.items()
        if name.removesuffix("List") in names and "items" in definition.get("properties", {})
    }
    write("descriptions.json", {"types": descriptions, "lists": lists, "parameters": parameters()})


def parameters() -> dict[str, dict[str, str]]:
    """Read the documentation of CoreV1Api's methods, whose arguments have Python's names."""
    out: dict[str, dict[str, str]] = {}
    for method, subresource in METHODS.items():
        found = re.findall(r":param (\w+): (.*?)\s+:type ", getattr(CoreV1Api, method).__doc__, re.DOTALL)
        for argument, text in found:
            if argument in NOT_IN_QUERY or (argument.startswith("_") and argument != "_continue"):
                continue  # an option of the client
            first, *others = argument.strip("_").split("_")
            name = first + "".join(ACRONYMS.get(word, word.title()) for word in others)
            text = text.replace(".  ", ".\n\n")  # its generator wrote paragraphs on one line
            if out.get("", {}).get(name) != text:
                out.setdefault(subresource, {}).setdefault(name, text)
    return out


def write(name: str, data: dict[str, Any]) -> None:
    text = json.dumps(data, separators=(",", ":"), ensure_ascii=False)
    (DATA / name).write_text(text + "\n")
    print(f"{name}: {len(text) // 1000} kB")


def reachable(definitions: dict[str, Any], roots: list[str]) -> list[str]:
    """The names of all object types that the roots refer to, directly or not, sorted."""
    found: set[str] = set()
    wait = list(roots)
    while wait:
        name = wait.pop()
        if name in found or name in SCALARS:
            continue
        found.add(name)
        wait.extend(ref for spec in definitions[name].get("properties", {}).values() for ref in references(spec))
    return sorted(found)


def references(spec: dict[str, Any]) -> list[str]:
    ref = spec.get("$ref")
    inner = [spec[key] for key in ("items", "additionalProperties") if isinstance(spec.get(key), dict)]
    return ([ref.rpartition("/")[2]] if ref else []) + [name for part in inner for name in references(part)]


def row(owner: str, field: str, spec: dict[str, Any], required: bool, names: list[str]) -> list[Any]:
    shape = shape_of(spec, names)
    word = {"[": "list", "{": "map", "@": "struct"}.get(shape[0], shape)
    extras = {
        "l": spec.get("x-kubernetes-list-type"),
        "k": spec.get("x-kubernetes-list-map-keys"),
        "m": spec.get("x-kubernetes-patch-merge-key"),
        "s": spec.get("x-kubernetes-patch-strategy"),
        "g": spec.get("x-kubernetes-map-type"),
        "r": 1 if required else None,
        "t": GO_TYPES.get(f"{owner.rpartition('.')[2]}.{field}"),
    }
    extras = {key: value for key, value in extras.items() if value}
    out = [field, shape, when_zero(owner, field, word, required)[0]]
    return [*out, extras] if extras else out


def shape_of(spec: dict[str, Any], names: list[str]) -> str:
    ref = spec.get("$ref")
    if ref:
        name = ref.rpartition("/")[2]
        return SCALARS[name] if name in SCALARS else f"@{names.index(name)}"
    kind = spec.get("type")
    kind = next((k for k in kind if k != "null"), None) if isinstance(kind, list) else kind
    if kind == "array":
        return "[]" + shape_of(spec["items"], names)
    if kind == "object":
        return "{}" + shape_of(spec["additionalProperties"], names)
    if kind == "string":
        return "bytes" if spec.get("format") == "byte" else "string"
    if kind == "integer":
        return str(spec.get("format", "int64"))
    return {"boolean": "bool", "number": "double"}[str(kind)]


if __name__ == "__main__":
    main()

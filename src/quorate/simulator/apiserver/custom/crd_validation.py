"""Validation of CustomResourceDefinitions (Kubernetes: apis/apiextensions/validation).

Kubernetes validates the internal form, which has fields that are the same in all versions at the top level of the spec. So
errors of a definition with one version name spec.validation, not spec.versions[0].schema.
"""

from collections.abc import Sequence
from typing import Any
from urllib.parse import urlsplit

from quorate.kube import Obj
from quorate.kube.names import dns1035_label_errors, dns1123_subdomain_errors
from quorate.simulator.apiserver.custom import schema_validation
from quorate.simulator.apiserver.custom.conversion import conversion_errors
from quorate.simulator.apiserver.custom.internal_form import internal_schema, internal_version
from quorate.simulator.apiserver.custom.rules import normal_path, unchanged_schemas
from quorate.simulator.apiserver.custom.version import is_true
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    forbidden,
    immutable,
    invalid,
    one_of,
    required,
    too_many,
)

APPROVED_ANNOTATION = "api-approved.kubernetes.io"
MAX_SELECTABLE_FIELDS = 8
_TOP_LEVEL_FIELDS = ("subresources", "schema", "additionalPrinterColumns", "selectableFields")
_ROOT_FIELDS = (
    "Description",
    "Type",
    "Format",
    "Title",
    "Maximum",
    "ExclusiveMaximum",
    "Minimum",
    "ExclusiveMinimum",
    "MaxLength",
    "MinLength",
    "Pattern",
    "MaxItems",
    "MinItems",
    "UniqueItems",
    "MultipleOf",
    "Required",
    "Items",
    "Properties",
    "ExternalDocs",
    "Example",
    "XPreserveUnknownFields",
    "XValidations",
)
_COLUMN_TYPES = ("boolean", "date", "integer", "number", "string")
_COLUMN_FORMATS = ("byte", "date", "date-time", "double", "float", "int32", "int64", "password")


def internal_spec(spec: Obj) -> Obj:
    """Return the spec in Kubernetes' internal form, with `validation`, `subresources`, ... if all versions share them."""
    versions: Sequence[Obj] = spec.get("versions") or ()
    if not versions:
        return spec
    first, out = versions[0], dict(spec)
    shared = [name for name in _TOP_LEVEL_FIELDS if all(v.get(name) == first.get(name) for v in versions)]
    for name in shared:
        if first.get(name) is not None:
            out["validation" if name == "schema" else name] = first[name]
    out["versions"] = [{k: v for k, v in version.items() if k not in shared} for version in versions]
    return out


def validate(definition: Obj) -> list[FieldError]:
    """Validate a new definition, except for its generic metadata."""
    errors: list[FieldError] = []
    spec, name = definition["spec"], definition["metadata"].get("name") or ""
    plural, group = (spec.get("names") or {}).get("plural") or "", spec.get("group") or ""
    if name != f"{plural}.{group}":
        errors.append(invalid("metadata.name", name, 'must be spec.names.plural+"."+spec.group'))
    errors += _spec(internal_spec(spec)) + _status(definition)
    return errors + _api_approval(definition) + _preserve_unknown_fields(spec, None)


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    spec, old_spec = new["spec"], old["spec"]
    errors = _spec(internal_spec(spec), unchanged_schemas(spec, old_spec))
    names, old_names = spec.get("names") or {}, old_spec.get("names") or {}
    if is_true(old, "Established"):
        if spec.get("scope") != old_spec.get("scope"):
            errors.append(immutable("spec.scope", spec.get("scope")))
        if names.get("kind") != old_names.get("kind"):
            errors.append(immutable("spec.names.kind", names.get("kind")))
    if spec.get("group") != old_spec.get("group"):
        errors.append(immutable("spec.group", spec.get("group")))
    if names.get("plural") != old_names.get("plural"):
        errors.append(immutable("spec.names.plural", names.get("plural")))
    errors += _status(new)
    return errors + _api_approval(new, old) + _preserve_unknown_fields(spec, old_spec)


def validate_status_update(new: Obj, _: Obj) -> list[FieldError]:
    return _names((new.get("status") or {}).get("acceptedNames") or {}, "status.acceptedNames")


def _spec(spec: Obj, unchanged: frozenset[str] = frozenset()) -> list[FieldError]:
    """Validate an internal spec. `unchanged`: the names of versions whose schemas the update does not change."""
    errors: list[FieldError] = []
    group, scope = spec.get("group") or "", spec.get("scope") or ""
    if not group:
        errors.append(required("spec.group"))
    elif messages := dns1123_subdomain_errors(group):
        errors.append(invalid("spec.group", group, ",".join(messages)))
    elif "." not in group:
        errors.append(invalid("spec.group", group, "should be a domain with at least one dot"))
    errors += one_of("spec.scope", scope, ["Cluster", "Namespaced"])
    versions: list[Obj] = spec.get("versions") or []
    shared: Obj = spec.get("validation") or {}
    if shared.get("openAPIV3Schema") is None:
        for i, version in enumerate(versions):
            if (version.get("schema") or {}).get("openAPIV3Schema") is None:
                errors.append(required(f"spec.versions[{i}].schema.openAPIV3Schema"))
    if spec.get("preserveUnknownFields") and _has_defaults([shared, *(version.get("schema") for version in versions)]):
        errors.append(
            invalid("spec.preserveUnknownFields", True, "must be false in order to use defaults in the schema")
        )
    for i, version in enumerate(versions):
        errors += _version(spec, version, f"spec.versions[{i}]", version.get("name") in unchanged)
    shown = [internal_version(version) for version in versions] or spec.get("versions")
    if len({version.get("name") for version in versions}) != len(versions):
        errors.append(invalid("spec.versions", shown, "must contain unique version names"))
    if sum(bool(version.get("storage")) for version in versions) != 1:
        errors.append(invalid("spec.versions", shown, "must have exactly one version marked as storage version"))
    if versions and (messages := dns1035_label_errors(versions[0].get("name") or "")):
        errors.append(invalid("spec.version", versions[0].get("name") or "", ",".join(messages)))
    names: Obj = spec.get("names") or {}
    errors += [
        required(f"spec.names.{field}") for field in ("plural", "singular", "kind", "listKind") if not names.get(field)
    ]
    errors += _names(names, "spec.names")
    if spec.get("validation") is not None:
        all_unchanged = all(version.get("name") in unchanged for version in versions)
        errors += _schema(shared, _any_status(spec), "spec.validation", all_unchanged)
    errors += _subresources(spec.get("subresources"), "spec.subresources")
    for i, column in enumerate(spec.get("additionalPrinterColumns") or ()):
        errors += _column(column, f"spec.additionalPrinterColumns[{i}]")
    if spec.get("selectableFields"):
        errors += _selectable(spec["selectableFields"], shared.get("openAPIV3Schema"), "spec.selectableFields")
    strategy = (spec.get("conversion") or {}).get("strategy", "None")
    if spec.get("preserveUnknownFields") and strategy != "None":
        detail = "must be None if spec.preserveUnknownFields is true"
        errors.append(invalid("spec.conversion.strategy", strategy, detail))
    return errors + conversion_errors(spec.get("conversion"))


def _has_defaults(schema: Any) -> bool:
    """Whether a schema, or one in this list, sets a default somewhere."""
    if isinstance(schema, list):
        return any(map(_has_defaults, schema))
    if not isinstance(schema, dict):
        return False
    return schema.get("default") is not None or any(map(_has_defaults, schema.values()))


def _version(spec: Obj, version: Obj, path: str, unchanged: bool) -> list[FieldError]:
    errors: list[FieldError] = []
    name = version.get("name") or ""
    if messages := dns1035_label_errors(name):
        errors.append(invalid(f"{path}.name", name, ",".join(messages)))
    warning = version.get("deprecationWarning")
    for detail in _warning_errors(bool(version.get("deprecated")), warning):
        errors.append(invalid(f"{path}.deprecationWarning", warning, detail))
    sub = (
        version.get("subresources")
        if any(v.get("subresources") for v in spec["versions"])
        else spec.get("subresources")
    )
    if version.get("schema") is not None:
        errors += _schema(version["schema"], (sub or {}).get("status") is not None, f"{path}.schema", unchanged)
    errors += _subresources(version.get("subresources"), f"{path}.subresources")
    for i, column in enumerate(version.get("additionalPrinterColumns") or ()):
        errors += _column(column, f"{path}.additionalPrinterColumns[{i}]")
    if version.get("selectableFields"):
        schema = (version.get("schema") or {}).get("openAPIV3Schema")
        if schema is None:
            # The schema is at the top of the internal form if all versions share it, and Kubernetes does not look there.
            detail = "may only be set when `version.schema.openAPIV3Schema` is not included"
            errors.append(invalid(f"{path}.selectableFields", "", detail))
        else:
            errors += _selectable(version["selectableFields"], schema, f"{path}.selectableFields")
    return errors


def _warning_errors(deprecated: bool, warning: str | None) -> list[str]:
    if warning is None:
        return []
    if not deprecated:
        return ["can only be set for deprecated versions"]
    errors = []
    if len(warning) > 256:
        errors.append("must be <= 256 characters long")
    if not warning:
        errors.append("must not be an empty string")
    bad = next((i for i, letter in enumerate(warning) if not letter.isprintable()), None)
    if bad is not None:
        at = len(warning[:bad].encode())
        errors.append(f"must only contain printable UTF-8 characters; non-printable character found at index {at}")
    return errors


def _any_status(spec: Obj) -> bool:
    subresources = [spec.get("subresources"), *(v.get("subresources") for v in spec.get("versions") or ())]
    return any((sub or {}).get("status") is not None for sub in subresources)


def _schema(validation: Obj, status: bool, path: str, unchanged: bool) -> list[FieldError]:
    schema: Obj | None = validation.get("openAPIV3Schema")
    if schema is None:
        return []
    errors: list[FieldError] = []
    at = f"{path}.openAPIV3Schema"
    if status:
        errors += _root_fields(schema, at)
    if schema.get("nullable"):
        errors.append(forbidden(f"{at}.nullable", "nullable cannot be true at the root"))
    unsupported = schema_validation.unsupported(schema)
    structural_errors: list[FieldError] = []
    if not unsupported:
        structural_errors = schema_validation.validate_structural(schema, at) or schema_validation.validate_defaults(
            schema, at
        )
        errors += structural_errors
    errors += schema_validation.validate(schema, at, not unsupported and not structural_errors, unchanged)
    return errors if errors or not unsupported else [invalid(at, "", unsupported)]


def _root_fields(schema: Obj, path: str) -> list[FieldError]:
    """Validate the fields at the root of the schema of a version with a status subresource."""
    printed = internal_schema(schema) or {}
    for name, value in printed.items():
        if value in (None, "", False, [], {}):
            continue
        if name == "Type" and value != "object":
            detail = (
                'only "object" is allowed as the type at the root of the schema if the status subresource is enabled'
            )
            return [invalid(f"{path}.type", value, detail)]
        if name not in _ROOT_FIELDS:
            allowed = " ".join(_ROOT_FIELDS)
            detail = (
                f"only [{allowed}] fields are allowed at the root of the schema if the status subresource is enabled"
            )
            return [invalid(path, printed, detail)]
    return []


def _names(names: Obj, path: str) -> list[FieldError]:
    errors: list[FieldError] = []
    for field in ("plural", "singular"):
        value = names.get(field) or ""
        if value and (messages := dns1035_label_errors(value)):
            errors.append(invalid(f"{path}.{field}", value, ",".join(messages)))
    for field in ("kind", "listKind"):
        value = names.get(field) or ""
        if value and (messages := dns1035_label_errors(value.lower())):
            detail = "may have mixed case, but should otherwise match: " + ",".join(messages)
            errors.append(invalid(f"{path}.{field}", value, detail))
    errors += _labels(names.get("shortNames"), f"{path}.shortNames")
    if names.get("kind") and names.get("kind") == names.get("listKind"):
        errors.append(invalid(f"{path}.listKind", names["listKind"], "kind and listKind may not be the same"))
    return errors + _labels(names.get("categories"), f"{path}.categories")


def _labels(labels: Sequence[str] | None, path: str) -> list[FieldError]:
    return [
        invalid(f"{path}[{i}]", value, ",".join(messages))
        for i, value in enumerate(labels or ())
        if (messages := dns1035_label_errors(value))
    ]


def _json_path(value: str, path: str) -> list[FieldError]:
    if not value.startswith("."):
        return [invalid(path, value, "must be a simple json path starting with .")]
    return []


def _subresources(subresources: Obj | None, path: str) -> list[FieldError]:
    scale = (subresources or {}).get("scale")
    if scale is None:
        return []
    errors: list[FieldError] = []
    for name, under in (("specReplicasPath", ".spec"), ("statusReplicasPath", ".status")):
        at, value = f"{path}.scale.{name}", scale.get(name) or ""
        if not value:
            errors.append(required(at))
        elif path_errors := _json_path(value, at):
            errors += path_errors
        elif not value.startswith(f"{under}."):
            errors.append(invalid(at, value, f"should be a json path under {under}"))
    selector, at = scale.get("labelSelectorPath") or "", f"{path}.scale.labelSelectorPath"
    if selector:
        if path_errors := _json_path(selector, at):
            errors += path_errors
        elif not selector.startswith((".spec.", ".status.")):
            errors.append(invalid(at, selector, "should be a json path under either .spec or .status"))
    return errors


def _column(column: Obj, path: str) -> list[FieldError]:
    errors: list[FieldError] = []
    types, formats = ",".join(_COLUMN_TYPES), ",".join(_COLUMN_FORMATS)
    type, format, at = column.get("type") or "", column.get("format") or "", column.get("jsonPath") or ""
    if not column.get("name"):
        errors.append(required(f"{path}.name"))
    if not type:
        errors.append(required(f"{path}.type", f"must be one of {types}"))
    elif type not in _COLUMN_TYPES:
        errors.append(invalid(f"{path}.type", type, f"must be one of {types}"))
    if format and format not in _COLUMN_FORMATS:
        errors.append(invalid(f"{path}.format", format, f"must be one of {formats}"))
    if not at:
        errors.append(required(f"{path}.JSONPath"))
    else:
        errors += _json_path(at, f"{path}.JSONPath")
    return errors


def _selectable(selectable_fields: Sequence[Obj], schema: Obj | None, path: str) -> list[FieldError]:
    if schema is None:
        return [invalid(path, "", "may only be set when validations.schema is included")]
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, selectable in enumerate(selectable_fields):
        at, value = f"{path}[{i}].jsonPath", selectable.get("jsonPath") or ""
        if not value:
            errors.append(required(at))
            continue
        normalized, target, message = normal_path(value, schema, arrays=False)
        if message:
            errors.append(invalid(at, value, f"is an invalid path: {message}"))
            continue
        if normalized.split(".")[0] == "metadata":
            errors.append(invalid(at, value, "must not point to fields in metadata"))
        if (target or {}).get("type") not in ("string", "boolean", "integer"):
            detail = "must point to a field of type string, boolean or integer. "
            detail += "Enum string fields and strings with formats are allowed."
            errors.append(invalid(at, value, detail))
        if normalized in seen:
            errors.append(duplicate(at, value))
        seen.add(normalized)
    if len(seen) > MAX_SELECTABLE_FIELDS:
        errors.append(too_many(path, len(seen), MAX_SELECTABLE_FIELDS))
    return errors


def _status(definition: Obj) -> list[FieldError]:
    status: Obj = definition.get("status") or {}
    errors = _names(status.get("acceptedNames") or {}, "status.acceptedNames")
    stored, at = status.get("storedVersions") or [], "status.storedVersions"
    if not stored:
        return [*errors, invalid(at, status.get("storedVersions"), "must have at least one stored version")]
    names = []
    for version in definition["spec"].get("versions") or ():
        names.append(version["name"])
        if version.get("storage") and version["name"] not in stored:
            errors.append(invalid(at, stored, f"must have the storage version {version['name']}"))
    for i, version in enumerate(stored):
        if version not in names:
            detail = (
                f"missing from spec.versions; {version} was previously a storage version, and must remain in "
                f"spec.versions until a storage migration ensures no data remains persisted in {version} and removes "
                f"{version} from status.storedVersions"
            )
            errors.append(invalid(f"{at}[{i}]", version, detail))
    return errors


def _api_approval(new: Obj, old: Obj | None = None) -> list[FieldError]:
    """Validate the approval annotation, which definitions in the groups *.k8s.io and *.kubernetes.io need."""
    group: str = new["spec"].get("group") or ""
    if not any(group == root or group.endswith(f".{root}") for root in ("k8s.io", "kubernetes.io")):
        return []
    approval = (new["metadata"].get("annotations") or {}).get(APPROVED_ANNOTATION) or ""
    old_approval = ((old or {}).get("metadata", {}).get("annotations") or {}).get(APPROVED_ANNOTATION) or ""
    at = f"metadata.annotations[{APPROVED_ANNOTATION}]"
    link = "see https://github.com/kubernetes/enhancements/pull/1111"
    if old is not None and approval == old_approval:
        return []
    if not approval:
        return [required(at, f'protected groups must have approval annotation "{APPROVED_ANNOTATION}", {link}')]
    address = urlsplit(approval)
    if approval.startswith("unapproved") or (address.scheme and address.netloc):
        return []
    detail = (
        f'protected groups must have approval annotation "{APPROVED_ANNOTATION}" with either a URL or a reason starting with '
        f'"unapproved", {link}'
    )
    return [invalid(at, approval, detail)]


def _preserve_unknown_fields(spec: Obj, old: Obj | None) -> list[FieldError]:
    if not spec.get("preserveUnknownFields") or (old is not None and old.get("preserveUnknownFields")):
        return []
    detail = "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"
    return [invalid("spec.preserveUnknownFields", True, detail)]

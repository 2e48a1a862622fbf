"""Validation of CustomResourceDefinitions (Kubernetes: apis/apiextensions/validation).

Kubernetes validates the internal form, which has fields that are the same in all versions at the top level of the spec. So
errors of a definition with one version name spec.validation, not spec.versions[0].schema.
"""

from collections.abc import Sequence
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from quorate.kube import Obj
from quorate.kube.names import dns1035_label_errors, dns1123_subdomain_errors
from quorate.simulator.apiserver.custom import schema_validation
from quorate.simulator.apiserver.custom.internal_form import internal_schema, internal_version
from quorate.simulator.apiserver.custom.rules import normal_path, unchanged_schemas
from quorate.simulator.apiserver.custom.version import CRDS, is_true
from quorate.simulator.apiserver.validation.admission import client_config, review_versions
from quorate.simulator.apiserver.validation.errors import too_many
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.formats import joined, kind_errors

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
_label_errors = joined(dns1035_label_errors)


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


def _definition(new: Fields, old: Obj | None = None) -> None:
    """Validate a definition or an update of `old`, except for the generic metadata."""
    spec = new.child("spec", internal_spec(new["spec"]))
    names, old_spec = spec.child("names"), old["spec"] if old else {}
    if old is None and new["metadata"].get("name") != f"{names.text('plural')}.{spec.text('group')}":
        new.child("metadata").invalid("name", 'must be spec.names.plural+"."+spec.group')
    _spec(spec, unchanged_schemas(new["spec"], old_spec))
    if old is not None:
        if is_true(old, "Established"):
            spec.unchanged(old_spec, "scope")
            names.unchanged(old_spec.get("names"), "kind")
        spec.unchanged(old_spec, "group")
        names.unchanged(old_spec.get("names"), "plural")
    _accepted_names(new)
    _stored_versions(new.child("status"), spec.get("versions") or ())
    _api_approval(new, old)
    if spec.get("preserveUnknownFields") and not old_spec.get("preserveUnknownFields"):
        detail = (
            "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"
        )
        spec.invalid("preserveUnknownFields", detail)


def _accepted_names(new: Fields, old: Obj | None = None) -> None:
    _names(new.child("status").child("acceptedNames"))


def _spec(spec: Fields, unchanged: frozenset[str]) -> None:
    """Validate an internal spec. `unchanged`: the names of versions whose schemas the update does not change."""
    if spec.check_required("group", joined(dns1123_subdomain_errors)) and "." not in spec["group"]:
        spec.invalid("group", "should be a domain with at least one dot")
    spec.one_of_required("scope", ("Cluster", "Namespaced"))
    versions, shared = spec.each("versions"), spec.child("validation")
    for version in () if shared.has("openAPIV3Schema") else versions:
        version.child("schema").require_set("openAPIV3Schema")
    if spec.get("preserveUnknownFields") and _has_defaults([shared, *(version.get("schema") for version in versions)]):
        spec.invalid("preserveUnknownFields", "must be false in order to use defaults in the schema")
    _versions(spec, versions, unchanged)
    spec.child("names").require("plural", "singular", "kind", "listKind")
    _names(spec.child("names"))
    has_status = any(owner.child("subresources").has("status") for owner in (spec, *versions))
    _schema(shared, has_status, all(version.get("name") in unchanged for version in versions))
    _served_fields(spec, shared, "may only be set when validations.schema is included")
    conversion = spec.child("conversion")
    if spec.get("preserveUnknownFields") and conversion.get("strategy", "None") != "None":
        conversion.invalid("strategy", "must be None if spec.preserveUnknownFields is true")
    if spec.has("conversion"):
        _conversion(conversion)


def _has_defaults(schema: Any) -> bool:
    """Whether a schema, or one in this list, sets a default somewhere."""
    if isinstance(schema, list):
        return any(map(_has_defaults, schema))
    if not isinstance(schema, dict):
        return False
    return schema.get("default") is not None or any(map(_has_defaults, schema.values()))


def _versions(spec: Fields, versions: list[Fields], unchanged: frozenset[str]) -> None:
    have_own_subresources = any(version.get("subresources") for version in versions)
    for version in versions:
        version.check("name", _label_errors)
        version.check_if_set("deprecationWarning", partial(_warning_errors, bool(version.get("deprecated"))))
        has_status = (version if have_own_subresources else spec).child("subresources").has("status")
        _schema(version.child("schema"), has_status, version.get("name") in unchanged)
        # The schema is at the top of the internal form if all versions share it, and Kubernetes does not look there.
        detail = "may only be set when `version.schema.openAPIV3Schema` is not included"
        _served_fields(version, version.child("schema"), detail)
    shown = [internal_version(version) for version in versions] or spec.get("versions")
    if len({version.get("name") for version in versions}) != len(versions):
        spec.invalid("versions", "must contain unique version names", shown)
    if sum(bool(version.get("storage")) for version in versions) != 1:
        spec.invalid("versions", "must have exactly one version marked as storage version", shown)
    if versions:
        spec.check("version", _label_errors, versions[0].text("name"))


def _warning_errors(deprecated: bool, warning: str) -> list[str]:
    if not deprecated:
        return ["can only be set for deprecated versions"]
    if not warning:
        return ["must not be an empty string"]
    errors = ["must be <= 256 characters long"] if len(warning) > 256 else []
    bad = next((i for i, letter in enumerate(warning) if not letter.isprintable()), None)
    if bad is not None:
        at = len(warning[:bad].encode())
        errors.append(f"must only contain printable UTF-8 characters; non-printable character found at index {at}")
    return errors


def _schema(validation: Fields, has_status: bool, unchanged: bool) -> None:
    if not validation.has("openAPIV3Schema"):
        return
    schema, count = validation.child("openAPIV3Schema"), len(validation.errors)
    if has_status:
        _root_fields(schema)
    if schema.get("nullable"):
        schema.forbidden("nullable", "nullable cannot be true at the root")
    unsupported = schema_validation.unsupported(schema)
    schema_validation.validate(schema, not unsupported and schema_validation.is_structural(schema), unchanged)
    if unsupported and len(schema.errors) == count:
        schema.invalid("", unsupported)


def _root_fields(schema: Fields) -> None:
    """Validate the fields at the root of the schema of a version with a status subresource."""
    printed, where = internal_schema(schema) or {}, "at the root of the schema if the status subresource is enabled"
    for name, value in printed.items():
        if value in (None, "", False, [], {}):
            continue
        if name == "Type" and value != "object":
            schema.invalid("type", f'only "object" is allowed as the type {where}')
            return
        if name not in _ROOT_FIELDS:
            schema.invalid("", f"only [{' '.join(_ROOT_FIELDS)}] fields are allowed {where}", printed)
            return


def _names(names: Fields) -> None:
    names.check_unless_empty("plural", _label_errors)
    names.check_unless_empty("singular", _label_errors)
    names.check_unless_empty("kind", kind_errors)
    names.check_unless_empty("listKind", kind_errors)
    names.check_each("shortNames", _label_errors)
    if names.get("kind") and names["kind"] == names.get("listKind"):
        names.invalid("listKind", "kind and listKind may not be the same")
    names.check_each("categories", _label_errors)


def _served_fields(owner: Fields, validation: Fields, no_schema_detail: str) -> None:
    """Validate the subresources, columns and selectable fields of a version, or those that all versions share."""
    if owner.child("subresources").has("scale"):
        scale = owner.child("subresources").child("scale")
        scale.check_required("specReplicasPath", partial(_json_path_errors, roots=(".spec",)))
        scale.check_required("statusReplicasPath", partial(_json_path_errors, roots=(".status",)))
        scale.check_unless_empty("labelSelectorPath", partial(_json_path_errors, roots=(".spec", ".status")))
    for column in owner.each("additionalPrinterColumns"):
        _column(column)
    if validation.has("openAPIV3Schema"):
        _selectable(owner, validation["openAPIV3Schema"])
    elif owner.get("selectableFields"):
        owner.invalid("selectableFields", no_schema_detail, "")


def _json_path_errors(path: str, roots: tuple[str, ...] = ("",)) -> tuple[str, ...]:
    if not path.startswith("."):
        return ("must be a simple json path starting with .",)
    if any(path.startswith(f"{root}.") for root in roots):
        return ()
    return (f"should be a json path under {'either ' if len(roots) > 1 else ''}{' or '.join(roots)}",)


def _column(column: Fields) -> None:
    column.require("name")
    detail = f"must be one of {','.join(_COLUMN_TYPES)}"
    if column.require("type", detail=detail) and column["type"] not in _COLUMN_TYPES:
        column.invalid("type", detail)
    if column.get("format") and column["format"] not in _COLUMN_FORMATS:
        column.invalid("format", f"must be one of {','.join(_COLUMN_FORMATS)}")
    column.child("", {"JSONPath": column.get("jsonPath")}).check_required("JSONPath", _json_path_errors)


def _selectable(owner: Fields, schema: Obj) -> None:
    seen: set[str] = set()
    for selectable in owner.each("selectableFields"):
        if not selectable.require("jsonPath"):
            continue
        normalized, target, message = normal_path(selectable["jsonPath"], schema, arrays=False)
        if message:
            selectable.invalid("jsonPath", f"is an invalid path: {message}")
            continue
        if normalized.split(".")[0] == "metadata":
            selectable.invalid("jsonPath", "must not point to fields in metadata")
        if (target or {}).get("type") not in ("string", "boolean", "integer"):
            detail = "must point to a field of type string, boolean or integer. "
            selectable.invalid("jsonPath", f"{detail}Enum string fields and strings with formats are allowed.")
        if normalized in seen:
            selectable.duplicate("jsonPath")
        seen.add(normalized)
    if len(seen) > MAX_SELECTABLE_FIELDS:
        owner.errors.append(too_many(owner.at("selectableFields"), len(seen), MAX_SELECTABLE_FIELDS))


def _conversion(conversion: Fields) -> None:
    """Validate spec.conversion. Kubernetes' messages name its fields as in v1beta1."""
    webhook = conversion.child("", conversion.get("webhook"))
    webhook["webhookClientConfig"] = webhook.get("clientConfig")
    if conversion.get("strategy") == "Webhook":
        if webhook.require_set("webhookClientConfig", "required when strategy is set to Webhook"):
            client_config(webhook.child("webhookClientConfig"))
        review_versions(webhook, "conversionReviewVersions")
        return
    conversion.one_of_required("strategy", ("None", "Webhook"))
    detail = "should not be set when strategy is not set to Webhook"
    webhook.forbid("webhookClientConfig", detail=detail)
    if webhook.get("conversionReviewVersions"):
        webhook.forbidden("conversionReviewVersions", detail)


def _stored_versions(status: Fields, versions: Sequence[Obj]) -> None:
    if not status.get("storedVersions"):
        status.invalid("storedVersions", "must have at least one stored version", status.get("storedVersions"))
        return
    for version in versions:
        if version.get("storage") and version["name"] not in status["storedVersions"]:
            status.invalid("storedVersions", f"must have the storage version {version['name']}")
    for at, name in status.entries("storedVersions"):
        if all(version["name"] != name for version in versions):
            detail = (
                f"missing from spec.versions; {name} was previously a storage version, and must remain in "
                f"spec.versions until a storage migration ensures no data remains persisted in {name} and removes "
                f"{name} from status.storedVersions"
            )
            status.invalid(at, detail, name)


def _api_approval(new: Fields, old: Obj | None) -> None:
    """Validate the approval annotation, which definitions in the groups *.k8s.io and *.kubernetes.io need."""
    if not f".{new['spec'].get('group') or ''}".endswith((".k8s.io", ".kubernetes.io")):
        return
    annotations = new.child("metadata").child("annotations")
    if old is not None and not annotations.changed(old["metadata"].get("annotations"), APPROVED_ANNOTATION):
        return
    approval, at = annotations.text(APPROVED_ANNOTATION), f"metadata.annotations[{APPROVED_ANNOTATION}]"
    detail = f'protected groups must have approval annotation "{APPROVED_ANNOTATION}"'
    link = "see https://github.com/kubernetes/enhancements/pull/1111"
    address = urlsplit(approval)
    if not approval:
        new.required(at, f"{detail}, {link}")
    elif not approval.startswith("unapproved") and not (address.scheme and address.netloc):
        new.invalid(at, f'{detail} with either a URL or a reason starting with "unapproved", {link}', approval)


RULES = {CRDS: Rules(_definition, _definition, _accepted_names)}

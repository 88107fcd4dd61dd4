"""The JSON form of a field: its type, format and what it refers to."""
from typing import Any

from .protobuf import Message

Shape = dict[str, Any]

META = "io.k8s.apimachinery.pkg.apis.meta.v1."
EXTENSIONS = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1."

# Types whose JSON is not their message's: type and format where they are referred to, and how they are written.
SPECIAL: dict[str, tuple[str, str, dict[str, Any]]] = {
    "io.k8s.apimachinery.pkg.api.resource.Quantity": ("string", "quantity", {"json": ["string"], "jsonAlsoRead": ["number"]}),
    "io.k8s.apimachinery.pkg.api.resource.QuantityValue": ("string", "quantity", {"json": ["string"], "jsonAlsoRead": ["number"]}),
    "io.k8s.apimachinery.pkg.util.intstr.IntOrString": (
        "any", "int-or-string", {"json": ["integer", "string"], "selector": "type", "cases": {"0": "intVal", "1": "strVal"}}),
    META + "Time": ("string", "date-time", {
        "json": ["string", "null"], "zone": "UTC", "fractionDigits": 0, "zeroValue": "null", "protoZeroValue": "empty message",
        "protoIgnored": ["nanos"]}),
    META + "MicroTime": ("string", "date-time", {
        "json": ["string", "null"], "zone": "UTC", "fractionDigits": 6, "zeroValue": "null", "protoZeroValue": "empty message",
        "protoTruncatedToMicros": ["nanos"]}),
    META + "Duration": ("string", "go-duration", {"json": ["string"], "protoUnit": "nanoseconds"}),
    META + "FieldsV1": ("object", "raw-json", {"json": ["object"], "raw": "Raw"}),
    META + "Patch": ("any", "patch-body", {"json": ["object", "array"]}),
    META + "Verbs": ("array", "wrapped-list", {"json": ["array"], "list": "items"}),
    "io.k8s.apimachinery.pkg.runtime.RawExtension": ("object", "raw-object", {"json": ["object", "null"], "raw": "raw"}),
    EXTENSIONS + "JSON": ("any", "raw-json", {"json": ["any"], "raw": "raw"}),
    EXTENSIONS + "JSONSchemaPropsOrArray": (
        "any", "schema-or-array", {"json": ["object", "array"], "cases": {"object": "schema", "array": "jSONSchemas"}}),
    EXTENSIONS + "JSONSchemaPropsOrBool": (
        "any", "schema-or-bool", {"json": ["object", "boolean"], "cases": {"object": "schema", "boolean": "allows"}}),
    EXTENSIONS + "JSONSchemaPropsOrStringArray": (
        "any", "schema-or-string-array", {"json": ["object", "array"], "cases": {"object": "schema", "array": "property"}}),
}
# Named Go lists, which are messages with one repeated field.
WRAPPED_LISTS = {"ExtraValue", "AttestationValue"}

OF_SCALARS = {"string": {"type": "string"}, "bool": {"type": "boolean"}, "bytes": {"type": "string", "format": "byte"},
              "double": {"type": "number", "format": "double"}}


def special(definition: str) -> tuple[str, str, dict[str, Any]] | None:
    return SPECIAL[META + "Verbs"] if definition.rsplit(".", 1)[-1] in WRAPPED_LISTS else SPECIAL.get(definition)


def reference(schema: dict[str, Any]) -> str:
    """The definition that a schema refers to, if any."""
    found = schema.get("$ref") or next((part["$ref"] for part in schema.get("allOf", [])), "")
    return found.rsplit("/", 1)[-1]


def of_schema(schema: dict[str, Any]) -> Shape:
    name = reference(schema)
    if name:
        known = special(name)
        return {"type": known[0], "format": known[1], "ref": name} if known else {"type": "object", "ref": name}
    kind = schema.get("type")
    if kind == "array":
        shape = {"type": "array", "items": of_schema(schema.get("items", {}))}
    elif kind == "object" and "additionalProperties" in schema:
        shape = {"type": "map", "values": of_schema(schema["additionalProperties"])}
    else:
        shape = {"type": kind or "any"} | ({"format": schema["format"]} if schema.get("format") else {})
    return shape | ({"enum": schema["enum"]} if schema.get("enum") else {})


def of_message_field(field: dict[str, Any], messages: dict[str, Message]) -> Shape:
    """For messages that no OpenAPI document has."""
    if field["label"] == "map":
        return {"type": "map", "values": _one(field["value"], field, messages)}
    one = _one(field["type"], field, messages)
    return {"type": "array", "items": one} if field["label"] == "repeated" else one


def _one(kind: str, field: dict[str, Any], messages: dict[str, Message]) -> Shape:
    if kind != "message":
        return dict(OF_SCALARS.get(kind, {"type": "integer", "format": kind}))
    definition = messages[field["message"]].definition
    known = special(definition)
    if known and known[1] == "wrapped-list":
        return {"type": "array", "items": {"type": "string"}}
    return of_schema({"$ref": definition})

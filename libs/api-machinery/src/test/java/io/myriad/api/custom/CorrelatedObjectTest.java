package io.myriad.api.custom;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;

import static org.assertj.core.api.Assertions.assertThat;

/** A schema that became stricter, and changes of an object from before; the verdicts are those of the real server v1.37.2. */
class CorrelatedObjectTest {
    private static final String OLD = """
            {"size": 5, "list": [{"v": 50}, {"v": 1}], "map": [{"k": "a", "v": 50}, {"k": "b", "v": 1}],
             "dict": {"q[x]": "LONG", "b": "x"}, "inner": {"a": 1, "b": 2}}""";

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text);
    }

    /** The schema from before, with its part for a field, or with more at its top where there is no field, replaced. */
    private static CustomSchema schema(String field, String stricter) {
        ObjectNode spec = json("""
                {"type": "object", "properties": {
                  "color": {"type": "string"}, "size": {"type": "integer"},
                  "list": {"type": "array", "items": {"type": "object", "properties": {"v": {"type": "integer"}}}},
                  "map": {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["k"],
                    "items": {"type": "object", "properties": {"k": {"type": "string"}, "v": {"type": "integer"}}}},
                  "dict": {"type": "object", "additionalProperties": {"type": "string"}},
                  "free": {"type": "object", "x-kubernetes-preserve-unknown-fields": true},
                  "inner": {"type": "object", "properties": {"a": {"type": "integer"}, "b": {"type": "integer"}}}}}""");
        ObjectNode changed = field.equals("spec") ? spec : (ObjectNode) spec.path("properties").path(field);
        changed.setAll(json(stricter));
        ObjectNode root = json("{\"type\": \"object\", \"properties\": {\"status\": {\"type\": \"object\"}}}");
        root.withObjectProperty("properties").set("spec", spec);
        return CustomSchema.compile("example.v1.Thing", root, false);
    }

    private static ObjectNode thing(ObjectNode spec, int version) {
        ObjectNode thing = json("{\"apiVersion\": \"example/v1\", \"kind\": \"Thing\", \"metadata\": {}}");
        thing.withObjectProperty("metadata").put("resourceVersion", version);
        thing.set("spec", spec);
        return thing;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"spec | {'required': ['color']} | {} |",
            "spec | {'required': ['color']} | {'size': 6} | spec.color",
            "spec | {'anyOf': [{'required': ['color']}, {'properties': {'size': {'minimum': 9}}}]} | {} |",
            "spec | {'anyOf': [{'required': ['color']}, {'properties': {'size': {'minimum': 9}}}]} | {'size': 6} "
                    + "| <nil> spec.size",
            "size | {'type': 'string'} | {'color': 'a'} |", "size | {'type': 'string'} | {'size': 6} | spec.size",
            "list | {'items': {'properties': {'v': {'maximum': 9}}}} | {'size': 6} |",
            "list | {'items': {'properties': {'v': {'maximum': 9}}}} | {'list': [{'v': 50}, {'v': 2}]} | spec.list[0].v",
            "list | {'items': {'properties': {'v': {'maximum': 9}}}} | {'list': [{'v': 1}, {'v': 50}]} | spec.list[1].v",
            "map | {'items': {'properties': {'k': {}, 'v': {'maximum': 9}}}} "
                    + "| {'map': [{'k': 'c', 'v': 3}, {'k': 'b', 'v': 1}, {'k': 'a', 'v': 50}]} |",
            "map | {'items': {'properties': {'k': {}, 'v': {'maximum': 9}}}} | {'map': [{'k': 'a', 'v': 51}]} "
                    + "| spec.map[0].v",
            "map | {'items': {'properties': {'k': {}, 'v': {'maximum': 9}}}} | {'map': [{'k': 'z', 'v': 50}]} "
                    + "| spec.map[0].v",
            "dict | {'additionalProperties': {'maxLength': 2}} | {'dict': {'q[x]': 'LONG', 'b': 'y'}} |",
            "dict | {'additionalProperties': {'maxLength': 2}} | {'dict': {'q[x]': 'LONGER'}} | spec.dict.q[x]",
            "inner | {'required': ['c'], 'maxProperties': 1} | {'size': 6} |",
            "inner | {'required': ['c'], 'maxProperties': 1} | {'inner': {'a': 2, 'b': 2}} | spec.inner spec.inner.c",
            "free | {'required': ['w']} | {'size': 6} | spec.free.w"})
    void onlyWhatChangedMustFitTheStricterSchema(String field, String stricter, String change, String wrong) {
        ObjectNode old = json(OLD);
        if (field.equals("free")) {
            old.putObject("free").put("unknown", 1);
        }
        ObjectNode spec = old.deepCopy();
        spec.setAll(json(change.replace('\'', '"')));
        List<FieldError> errors = schema(field, stricter.replace('\'', '"')).check(thing(spec, 2), thing(old, 1));
        assertThat(errors).extracting(FieldError::field)
                .containsExactlyInAnyOrder(wrong == null ? new String[0] : wrong.split(" "));
    }
}

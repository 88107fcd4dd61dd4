package io.myriad.apiserver.custom;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.cel.validation.CelEngine;

import static org.assertj.core.api.Assertions.assertThat;

/** The schemas that definitions may have; the verdicts are those of the real server v1.37.2. */
class SchemaRulesTest {
    private static final String EMBEDDED = "'type': 'object', 'x-kubernetes-embedded-resource': true,"
            + " 'x-kubernetes-preserve-unknown-fields': true";

    private static List<String> errors(String schema, boolean withStatus) {
        String text = schema.replace("EMBEDDED", EMBEDDED).replace('\'', '"');
        ObjectNode read = (ObjectNode) JsonMapper.shared().readTree(text);
        return SchemaRules.check(read, "x", withStatus, new CelEngine()).stream().map(FieldError::field).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"'oneOf': [{'required': ['spec']}] | x",
            "'anyOf': [{'required': ['spec']}] | x", "'not': {'required': ['y']} | x", "'maxProperties': 5 | x",
            "'enum': [{}] | x", "'x-kubernetes-map-type': 'atomic' | x", "'title': 't' |", "'required': ['spec'] |",
            "'pattern': 'a' |", "'example': 1 |", "'externalDocs': {'url': 'x'} |",
            "'x-kubernetes-preserve-unknown-fields': true |"})
    void aStatusOfItsOwnLeavesLittleForTheRoot(String field, String wrong) {
        String schema = "{'type': 'object', 'properties': {'spec': {'type': 'object'}}, " + field + "}";
        assertThat(errors(schema, true)).isEqualTo(wrong == null ? List.of() : List.of(wrong));
        assertThat(errors(schema, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"{'type': 'integer', 'default': 'y'} | .default",
            "{'type': 'integer', 'minimum': 3, 'default': 1} | .default", "{'type': 'integer', 'default': 1} |",
            "{'type': 'integer', 'default': 1, 'x-kubernetes-validations': [{'rule': 'self > 3'}]} | .default",
            "{'type': 'integer', 'default': 1, 'x-kubernetes-validations': [{'rule': 'self > oldSelf'}]} | .default",
            "{'type': 'integer', 'default': 1, 'x-kubernetes-validations': [{'rule': 'oldSelf.hasValue()',"
                    + " 'optionalOldSelf': true}]} | .default",
            "{'type': 'object', 'default': {'a': 1}, 'properties': {'a': {'type': 'integer',"
                    + " 'x-kubernetes-validations': [{'rule': 'self > 3'}]}}} | .default.a",
            "{'type': 'object', 'default': {'b': 1}, 'properties': {'a': {'type': 'integer'}}} | .default",
            "{'type': 'object', 'default': {}, 'required': ['a'], 'properties': {'a': {'type': 'integer'}}} | .default.a",
            "{'type': 'array', 'default': ['a', 'a'], 'x-kubernetes-list-type': 'set', 'items': {'type': 'string'}} |",
            "{'type': 'array', 'items': {'type': 'object', 'properties': {'a': {'type': 'integer', 'default': 'y'}}}}"
                    + " | .items.properties[a].default",
            "{EMBEDDED, 'default': {'metadata': {'name': 'y'}}} | .default.apiVersion .default.kind",
            "{EMBEDDED, 'default': {'apiVersion': 'v1', 'kind': 'Pod', 'metadata': {'name': 'y'}}} |",
            "{EMBEDDED, 'default': {'apiVersion': 'v1', 'kind': 'Pod', 'metadata': {'name': 'y/z'}}}"
                    + " | .default.metadata.name",
            "{'type': 'object', 'default': {'e': {'kind': 'y'}}, 'properties': {'e': {EMBEDDED}}} | .default.e.apiVersion",
            "{EMBEDDED, 'properties': {'kind': {'type': 'string', 'default': 'Pod'}}} |",
            "{EMBEDDED, 'properties': {'kind': {'type': 'string', 'default': '_'}}} | .properties[kind].default",
            "{EMBEDDED, 'properties': {'apiVersion': {'type': 'string', 'default': 'a/b/c'}}}"
                    + " | .properties[apiVersion].default",
            "{EMBEDDED, 'properties': {'metadata': {'type': 'object', 'properties': {'name': {'type': 'string',"
                    + " 'default': 'y'}}}}} |",
            "{EMBEDDED, 'properties': {'metadata': {'type': 'object', 'properties': {'labels': {'type': 'object',"
                    + " 'additionalProperties': {'type': 'string'}, 'default': {'a': 'b c'}}}}}}"
                    + " | .properties[metadata].properties[labels].default",
            "{'type': 'object', 'additionalProperties': {'type': 'integer', 'default': 1}} |"})
    void aDefaultIsAValueOfItsSchema(String schema, String wrong) {
        String at = "x.properties[a]";
        assertThat(errors("{'type': 'object', 'properties': {'a': " + schema + "}}", false)).isEqualTo(
                wrong == null ? List.of() : List.of(wrong.split(" ")).stream().map(field -> at + field).toList());
    }

    @Test
    void theMetadataOfCustomResourcesHasNoDefaults() {
        assertThat(errors("{'type': 'object', 'properties': {'metadata': {'type': 'object', 'properties': {"
                + "'name': {'type': 'string', 'default': 'y'}}}}}", false))
                .containsExactly("x.properties[metadata].properties[name].default");
        assertThat(errors("{'type': 'object', 'properties': {'kind': {'type': 'string', 'default': 'Y'}}}", false))
                .containsExactly("x.properties[kind].default");
    }
}

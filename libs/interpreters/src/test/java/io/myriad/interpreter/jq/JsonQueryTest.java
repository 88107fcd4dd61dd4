package io.myriad.interpreter.jq;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import io.myriad.interpreter.limit.LimitException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class JsonQueryTest {
    static final JsonNode POD = JsonMapper.shared().readTree("""
            {"metadata": {"labels": {"a.b/c": "x"}, "finalizers": []},
             "status": {"phase": "Running", "reason": null, "conditions": [
               {"type": "Ready", "status": "False", "count": 2}, {"type": "Other", "status": "True"}]}}""");

    @ParameterizedTest
    @CsvSource(delimiter = '~', value = {".status.phase~[\"Running\"]", ".metadata.labels[\"a.b/c\"]~[\"x\"]",
            ".metadata[\"labels\"].none~[]", ".status.reason~[]", ".status.conditions[].type~[\"Ready\",\"Other\"]",
            ".status.conditions.[] | select( .type == \"Ready\" ) | .status~[\"False\"]",
            ".status.conditions.[] | select(.status != \"True\" and .count == 2 or .missing) | .type~[\"Ready\"]",
            ".status.conditions[-1].type~[\"Other\"]", ".spec.containers.[].name~[]", ".status.phase.[]~[]"})
    void findsWhatAPathLeadsTo(String expression, String found) {
        assertThat(JsonQuery.parse(expression).apply(POD).toString().replace(", ", ",")).isEqualTo(found);
    }

    /** An expression, and what jq 1.6 prints for it without nulls. */
    static Stream<List<String>> recorded() throws IOException {
        try (InputStream file = JsonQueryTest.class.getResourceAsStream("queries.cases")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .map(line -> List.of(line.split("\t")));
        }
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void answersAsJqDoes(List<String> recorded) {
        assertThat(JsonNodeFactory.instance.arrayNode().addAll(JsonQuery.parse(recorded.getFirst()).apply(POD)))
                .hasToString(recorded.getLast());
    }

    @ParameterizedTest
    @ValueSource(strings = {" | (.,.)", " | [.,.]", " | {a:.,b:.}", " | tojson + tojson"})
    void whatDoublesIsStopped(String step) {
        JsonQuery query = JsonQuery.parse("." + step.repeat(60));
        assertThatThrownBy(() -> query.apply(POD)).isInstanceOf(LimitException.class);
    }

    @Test
    void aPointIsTheValueItself() {
        assertThat(JsonQuery.parse(".").apply(POD)).containsExactly(POD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "status", ".a[", "select(.a", ".a..b", "def f: f; f", ".a = 1", "$x", "range(9)",
            "env"})
    void refusesTheRest(String expression) {
        assertThatThrownBy(() -> JsonQuery.parse(expression)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("jq expression \"" + expression + "\" is not supported");
    }
}

package io.myriad.api.patch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ClientSideApplyTest {
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");

    /** The results of the real kubectl, from {@code tests/upstream/record/client-side-apply}. */
    static List<Named<ObjectNode>> recorded() throws IOException {
        try (InputStream in = ClientSideApplyTest.class.getResourceAsStream("client-side-apply.jsonl")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().map(ClientSideApplyTest::parse)
                    .map(recording -> Named.of(recording.get("name").asString(), recording)).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void leadsToTheSameObjectAsKubectl(ObjectNode recording) {
        assertThat((Object) apply(recording)).as(recording.get("name").asString()).isEqualTo(recording.get("result"));
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void neitherModifiesNorSharesItsArguments(ObjectNode recording) {
        ObjectNode before = recording.deepCopy();
        clear(apply(recording));
        assertThat((Object) recording).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[]", "text"})
    void refusesAnAnnotationThatIsNotAnObject(String annotation) {
        ObjectNode live = parse("{}");
        live.putObject("metadata").putObject("annotations").put(ClientSideApply.ANNOTATION, annotation);
        assertThatThrownBy(() -> ClientSideApply.apply(live, parse("{}"), POD)).isInstanceOf(StatusException.class)
                .hasMessageContaining(ClientSideApply.ANNOTATION);
    }

    @Test
    void refusesAnElementWithoutItsMergeKey() {
        ObjectNode live = parse("{\"spec\":{\"containers\":[{\"name\":\"a\"}]}}");
        ObjectNode manifest = parse("{\"spec\":{\"containers\":[{\"image\":\"i\"}]}}");
        assertThatThrownBy(() -> ClientSideApply.apply(live, manifest, POD)).isInstanceOf(StatusException.class)
                .hasMessageContaining("merge key: name");
    }

    private static ObjectNode apply(ObjectNode recording) {
        ObjectNode manifest = (ObjectNode) recording.get("manifest");
        GroupVersionKind kind = GroupVersionKind.of(manifest.get("apiVersion").asString(),
                manifest.get("kind").asString());
        return ClientSideApply.apply(recording.get("live") instanceof ObjectNode live ? live : null, manifest,
                Schema.builtin().kind(kind));
    }

    private static void clear(JsonNode node) {
        node.forEach(ClientSideApplyTest::clear);
        if (node instanceof ObjectNode object) {
            object.removeAll();
        }
    }

    private static ObjectNode parse(String json) {
        return (ObjectNode) JsonMapper.shared().readTree(json);
    }
}

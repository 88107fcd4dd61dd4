package io.myriad.api.patch;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** Applies the input to a pod. */
abstract class PatchFuzzTarget extends FuzzTarget {
    static final ObjectType TYPE = Schema.builtin().type("io.k8s.api.core.v1.Pod");
    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "labels": {"a": "1"}, "finalizers": ["x", "y"]},
             "spec": {"containers": [{"name": "a", "image": "i", "args": ["1"], "ports": [{"containerPort": 80}]},
                                     {"name": "b", "env": [{"name": "E", "value": "v"}]}],
                      "volumes": [{"name": "v", "emptyDir": {}}]}}""";

    abstract JsonNode apply(ObjectNode pod, ObjectNode input);

    @Override
    protected void accept(byte[] input) {
        try {
            ObjectNode pod = JsonReader.read(POD.getBytes(StandardCharsets.UTF_8), TYPE).object();
            JsonWriter.write(apply(pod, JsonReader.read(input, null).object()));
        } catch (StatusException rejected) {
            assertThat(rejected.status().code()).as(rejected.getMessage()).isBetween(400, 500);
        }
    }

    /** Examples are written with single quotes. */
    static List<String> json(String... examples) {
        return Stream.of(examples).map(example -> example.replace('\'', '"')).toList();
    }

    /** Elements for a list; each has its index in place of {@code %d}. */
    static String numbered(String element, int count) {
        return IntStream.range(0, count).mapToObj(element::formatted).collect(Collectors.joining(","));
    }
}

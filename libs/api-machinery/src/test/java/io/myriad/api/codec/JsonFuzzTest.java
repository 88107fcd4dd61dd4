package io.myriad.api.codec;

import java.util.List;
import java.util.Random;

import io.myriad.api.StatusException;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.testing.RandomObjects;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class JsonFuzzTest extends FuzzTarget {
    private static final List<ObjectType> TYPES = List.of(Schema.builtin().type("io.k8s.api.core.v1.Pod"), Schema
            .builtin().type("io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition"));

    @Override
    protected void accept(byte[] input) {
        JsonSyntax.error(input);
        try {
            byte[] written = JsonWriter.write(JsonReader.read(input, null).object());
            JsonReader.read(written, null);
        } catch (StatusException rejected) {
            assertThat(rejected.status().code()).isEqualTo(400);
        }
        for (ObjectType type : TYPES) {
            try {
                ProtobufWriter.write(JsonReader.read(input, type).object(), type);
            } catch (StatusException rejected) {
                assertThat(rejected.status().code()).isEqualTo(400);
            }
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("{\"a\": [1, -2.5e3, true, null, \"\\u00e9\\ud83d\\ude00\\n\"], \"a\": {}}",
                "{\"a\":" + "[".repeat(60_000), "{\"a\":" + "9".repeat(60_000) + "}", "{\"a\":1e999999999}",
                "{\"spec\":{\"containers\":[" + "{},".repeat(20_000) + "{}]}}");
    }

    @Override
    protected List<byte[]> binaryExamples() {
        return TYPES.stream().map(type -> JsonWriter.write(new RandomObjects(new Random(1), 0.3).of(type))).toList();
    }
}

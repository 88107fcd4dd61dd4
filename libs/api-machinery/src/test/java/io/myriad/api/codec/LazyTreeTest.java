package io.myriad.api.codec;

import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.apply.FieldManager;
import io.myriad.api.apply.FieldSet;
import io.myriad.api.apply.ManagedFields;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.schema.Shape;
import io.myriad.api.testing.RandomObjects;
import io.myriad.api.tree.Encoded;
import io.myriad.api.tree.JsonNodes;

import static org.assertj.core.api.Assertions.assertThat;

/** Lazy and compact trees behave like Jackson's, for random objects of every kind. */
class LazyTreeTest {
    private static final long SEED = Long.getLong("myriad.seed", 1);

    private static void forEachObject(BiConsumer<ObjectType, ObjectNode> check) {
        Random random = new Random(SEED);
        Schema schema = Schema.builtin();
        schema.kinds().stream().sorted(Comparator.comparing(Object::toString)).forEach(kind -> {
            ObjectType type = schema.kind(kind);
            for (int i = 1; type.protoName() != null && i <= 3; i++) {
                check.accept(type, new RandomObjects(random, 0.25 * i).of(kind, type));
            }
        });
    }

    private static ObjectNode read(byte[] bytes, ObjectType type) {
        return ProtobufReader.read(bytes, 0, bytes.length, type);
    }

    private static byte[] stored(ObjectNode object, ObjectType type) {
        return ProtobufWriter.write(read(ProtobufWriter.write(object, type), type), type);
    }

    @Test
    void everyModificationReachesTheEncodedObjectButNotItsCopies() {
        Random seeds = new Random(SEED);
        forEachObject((type, object) -> {
            byte[] bytes = stored(object, type);
            for (int round = 0; round < 10; round++) {
                ObjectNode lazy = ProtobufReader.readLazily(bytes, 0, bytes.length, type);
                ObjectNode reference = (ObjectNode) JsonMapper.shared().readTree(read(bytes, type).toString());
                for (int step = 0; step < 3; step++) {
                    ObjectNode copy = lazy.deepCopy();
                    byte[] before = ProtobufWriter.write(lazy, type);
                    long seed = seeds.nextLong();
                    modify(lazy, new Random(seed));
                    modify(reference, new Random(seed));
                    assertThat(ProtobufWriter.write(lazy, type)).as("%s", type)
                            .isEqualTo(ProtobufWriter.write(reference, type));
                    assertThat(ProtobufWriter.write(copy, type)).as("%s", type).isEqualTo(before);
                }
                assertThat(lazy.toString()).isEqualTo(reference.toString());
            }
        });
    }

    private static void modify(JsonNode node, Random random) {
        List<JsonNode> children = node.valueStream().filter(child -> !child.isEmpty()).toList();
        if (!children.isEmpty() && random.nextInt(5) > 0) {
            modify(children.get(random.nextInt(children.size())), random);
        } else if (node instanceof ArrayNode array) {
            switch (random.nextInt(5)) {
                case 0 -> array.remove(0);
                case 1 -> array.add(array.get(0).deepCopy());
                case 2 -> array.set(0, array.get(array.size() - 1).deepCopy());
                case 3 -> array.removeIf(_ -> random.nextBoolean());
                default -> array.removeAll();
            }
        } else if (node instanceof ObjectNode object && !object.isEmpty()) {
            String name = List.copyOf(object.propertyNames()).get(random.nextInt(object.size()));
            switch (random.nextInt(7)) {
                case 0 -> object.remove(name);
                case 1 -> object.putNull(name);
                case 2 -> object.retain(name);
                case 3 -> object.properties().iterator().next().setValue(object.nullNode());
                case 4 -> object.removeIf(_ -> random.nextBoolean());
                case 5 -> IntStream.range(0, 40).forEach(i -> object.putNull("extra" + i));
                default -> object.removeAll();
            }
        }
    }

    @Test
    void largeMapsStayEncodedUntilTheyAreModified() {
        ObjectType type = Schema.builtin().type("io.k8s.api.core.v1.Node");
        ObjectNode node = JsonNodes.FACTORY.objectNode();
        IntStream.range(0, 50).forEach(i -> {
            node.withObject("/metadata/labels").put("label-" + i, "value");
            node.withObject("/status/capacity").put("example.com/device-" + i, "1");
        });
        byte[] bytes = stored(node, type);
        ObjectNode read = ProtobufReader.readLazily(bytes, 0, bytes.length, type);
        assertThat(read.at("/metadata/labels").valueStream()).hasSize(50);
        assertThat(JsonNodes.encoded(read.at("/metadata/labels"))).isNotNull();

        for (long seed = SEED; seed < SEED + 300; seed++) {
            ObjectNode lazy = ProtobufReader.readLazily(bytes, 0, bytes.length, type);
            ObjectNode reference = (ObjectNode) JsonMapper.shared().readTree(read(bytes, type).toString());
            modify(lazy, new Random(seed));
            modify(reference, new Random(seed));
            assertThat(ProtobufWriter.write(lazy, type)).as("seed %d", seed)
                    .isEqualTo(ProtobufWriter.write(reference, type));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "QQ==", "QR==", "QQ", "QUI=", "QUJ=", "QUJD", "QUJDQQ=", "QU\nJD", "QQ==QUJD", "Q!JD"})
    void bytesAreDecodedLikeTheirText(String base64) {
        ObjectType type = Schema.builtin().type("io.k8s.api.core.v1.Secret");
        ObjectNode secret = JsonNodes.FACTORY.objectNode();
        secret.putObject("data").put("key", base64);

        if (TypedCopy.of(secret, new Shape.Structure(type)) instanceof ObjectNode copy) {
            assertThat(copy).isEqualTo(JsonReader.readTokens(JsonWriter.write(secret), type).object());
        } else {
            assertThat(base64).isNotIn("", "QQ==", "QUI=", "QUJD");
        }
    }

    @Test
    void aTreeIsDecodedLikeItsText() {
        forEachObject((type, object) -> assertThat(JsonReader.read(object, type)).as("%s", type)
                .isEqualTo(JsonReader.convert(object, type)));
    }

    @Test
    void managedFieldsDoNotDependOnWhatIsDecoded() {
        Random random = new Random(SEED);
        FieldManager writer = new FieldManager("writer", "v1", "", FieldSet.EMPTY, Instant.EPOCH);
        forEachObject((type, object) -> {
            object.putObject("metadata");
            byte[] old = stored(object, type);
            modify(object, random);
            byte[] changed = stored(object, type);
            ObjectNode eager = read(changed, type);
            ObjectNode lazy = ProtobufReader.readLazily(changed, 0, changed.length, type);
            ManagedFields.update(read(old, type), eager, type, writer, (_, _) -> null);
            ManagedFields.update(ProtobufReader.readLazily(old, 0, old.length, type), lazy, type, writer,
                    (_, _) -> null);
            assertThat(lazy.path("metadata").toString()).as("%s", type).isEqualTo(eager.path("metadata").toString());
            for (JsonNode entry : lazy.path("metadata").path("managedFields")) {
                Encoded text = JsonNodes.encoded(entry.deepCopy().get("fieldsV1"));
                if (text != null) {
                    assertThat(Arrays.copyOf(text.data(), text.length()))
                            .isEqualTo(JsonWriter.write(FieldSet.parse(entry.get("fieldsV1")).toJson()));
                }
            }
        });
    }
}

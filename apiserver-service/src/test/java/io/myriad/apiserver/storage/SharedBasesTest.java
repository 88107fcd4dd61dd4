package io.myriad.apiserver.storage;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.Protobuf;
import io.myriad.apiserver.storage.testing.LargePods;
import io.myriad.apiserver.storage.testing.TestPods;

import static org.assertj.core.api.Assertions.assertThat;

class SharedBasesTest {
    private final SharedBases bases = new SharedBases();
    private final Indexer indexer = TestPods.indexer();

    @Test
    void podsOfSeveralTemplatesTakeATenthOfTheirSize() {
        Random random = new Random(1);
        List<CachedObject> pods = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            pods.add(bases.share(LargePods.object(LargePods.tree(i % 3, "p" + i, random)), null));
        }

        assertThat(retained(pods)).isLessThan(pods.stream().mapToLong(CachedObject::size).sum() / 10);
    }

    @Test
    void podsThatAllDifferTakeLittleMoreThanTheirSize() {
        Random random = new Random(2);
        for (int i = 0; i < 50; i++) {
            CachedObject pod = bases.share(LargePods.object(LargePods.tree(i, "p" + i, random)), null);

            assertThat(retained(List.of(pod))).isLessThan(pod.size() + 8);
        }
    }

    @Test
    void selectorsReadTheSameAsInOneArray() {
        Random random = new Random(3);
        for (int i = 0; i < 100; i++) {
            ObjectNode tree = LargePods.tree(0, "p" + i, random);
            if (i % 5 == 0) {
                tree.remove("status");
            }
            CachedObject whole = LargePods.object(tree);
            CachedObject shared = bases.share(whole, null);

            assertThat(shared).isInstanceOf(DeltaObject.class);
            for (String field : indexer.selectableFields()) {
                assertThat(indexer.field(shared, field)).as(field).isEqualTo(indexer.field(whole, field));
            }
            Map<String, String> labels = new TreeMap<>();
            indexer.labels(shared, labels::put);
            assertThat(labels).isEqualTo(Map.of("app", "app-0", "pod", "p" + i));
            assertThat(indexer.label(shared, "pod")).isEqualTo("p" + i);
        }
    }

    /** A small alphabet makes blocks repeat, so the encoder is offered many wrong positions. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 16, 256})
    void everyVersionKeepsItsBytesAndTheBoundOnMemory(int alphabet) {
        Random random = new Random(alphabet);
        byte[] content = randomBytes(random, 12_000, alphabet);
        CachedObject previous = null;
        for (int version = 0; version < 400; version++) {
            for (int edits = random.nextInt(random.nextBoolean() ? 4 : 80); edits > 0; edits--) {
                content = edit(content, random, alphabet);
            }
            ByteArraySink message = new ByteArraySink();
            Protobuf.field(ProtobufMetadata.FIELD, new byte[0], message);
            Protobuf.field(2, content, message);
            byte[] expected = message.toByteArray();

            CachedObject shared = bases.share(new CachedObject("a", "b", expected, version), previous);

            assertThat(shared.bytes()).as("version %d", version).isEqualTo(expected);
            int from = random.nextInt(expected.length);
            int to = random.nextInt(from, expected.length + 1);
            ByteArraySink part = new ByteArraySink();
            shared.writeTo(from, to, part);
            assertThat(part.toByteArray()).isEqualTo(Arrays.copyOfRange(expected, from, to));
            assertThat(retained(List.of(shared)))
                    .isLessThanOrEqualTo(expected.length + expected.length / SharedBases.OVERHEAD_DIVISOR);
            previous = shared;
        }
    }

    @Test
    void smallObjectsStayAsTheyAre() {
        CachedObject pod = new CachedObject("a", "p", TestPods.pod("a", "p", "n", Map.of(), "note"), 1);

        assertThat(bases.share(pod, null)).isSameAs(pod);
    }

    @Test
    void aBaseWithoutObjectsIsFreed() {
        WeakReference<byte[]> base = new WeakReference<>(
                ((DeltaObject) bases.share(LargePods.object(LargePods.tree(0, "p", new Random(4))), null)).base());

        try {
            System.gc();

            assertThat(base.get()).isNull();
        } finally {
            Reference.reachabilityFence(bases);
        }
    }

    private static long retained(List<CachedObject> objects) {
        Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
        for (CachedObject object : objects) {
            arrays.add(object.head());
            if (object instanceof DeltaObject delta) {
                arrays.add(delta.base());
            }
        }
        return arrays.stream().mapToLong(array -> array.length).sum();
    }

    /** Replaces up to 20 bytes by as many or by another number, often at either end. */
    private static byte[] edit(byte[] content, Random random, int alphabet) {
        int removed = random.nextInt(20);
        int last = content.length - removed;
        int at = random.nextInt(10) == 0 ? last * random.nextInt(2) : random.nextInt(last);
        byte[] added = randomBytes(random, random.nextBoolean() ? removed : random.nextInt(20), alphabet);
        ByteArraySink out = new ByteArraySink();
        out.write(content, 0, at);
        out.write(added, 0, added.length);
        out.write(content, at + removed, last - at);
        return out.toByteArray();
    }

    private static byte[] randomBytes(Random random, int length, int alphabet) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextInt(alphabet);
        }
        return bytes;
    }
}

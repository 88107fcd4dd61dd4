package io.myriad.store.mvcc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

final class KeySortTest {
    private static final byte[] ALPHABET = {0, 1, '/', (byte) 0x80, (byte) 0xFF};

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 48, 49, 2_305, 20_000})
    void keysThatExtendEachOtherAreSortedAndFormATree(int count) {
        Random random = new Random(count);
        TreeSet<byte[]> distinct = new TreeSet<>(Arrays::compareUnsigned);
        List<byte[]> keys = new ArrayList<>();
        while (keys.size() < count) {
            byte[] prefix = keys.isEmpty() ? new byte[0] : keys.get(random.nextInt(keys.size()));
            int kept = random.nextBoolean() ? prefix.length : random.nextInt(prefix.length + 1);
            byte[] key = Arrays.copyOf(prefix, kept + 1 + random.nextInt(9));
            for (int i = kept; i < key.length; i++) {
                key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
            }
            if (distinct.add(key)) {
                keys.add(key);
            }
        }

        KeyVersion[] sorted = sorted(keys);
        assertThat(Arrays.stream(sorted).map(KeyVersion::key).toArray(byte[][]::new))
                .isDeepEqualTo(distinct.toArray(byte[][]::new));

        KeyTree tree = KeyTree.ofSorted(sorted);
        tree.checkInvariants();
        assertThat(tree.liveCount()).isEqualTo(count);
        KeyTree.Editor editor = new KeyTree.Editor(tree);
        keys.forEach(editor::remove);
        assertThat(editor.snapshot().liveCount()).isZero();
        assertThat(Arrays.stream(sorted).allMatch(version -> version.equals(tree.get(version.key())))).isTrue();
    }

    @Test
    void longCommonPrefixesDoNotExhaustTheStack() {
        List<byte[]> keys = List.of(new byte[1_000_000], new byte[1_000_001], new byte[999_999]);

        assertThat(Arrays.stream(sorted(keys)).map(version -> version.key().length))
                .containsExactly(999_999, 1_000_000, 1_000_001);
    }

    private static KeyVersion[] sorted(List<byte[]> keys) {
        return KeySort.sorted(keys.stream().map(key -> KeyVersion.value(key, 1, 1, 0, 1, Slice.EMPTY, 0, null))
                .toArray(KeyVersion[]::new));
    }
}

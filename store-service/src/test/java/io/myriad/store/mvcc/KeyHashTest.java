package io.myriad.store.mvcc;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A start takes quadratic time if many keys have the same hash. */
class KeyHashTest {
    private static final int KEYS = 10_000;
    private static final int SLOTS = 1 << 15;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void spreadsKeysOfAnyLengthThatDifferAtTheirEnds(int padding) {
        long slots = IntStream.range(0, KEYS)
                .mapToObj(number -> "/registry/configmaps/" + "x".repeat(padding) + (100_000 + number))
                .map(key -> KeyVersion.value(key.getBytes(StandardCharsets.UTF_8), 1, 1, 0, 1, Slice.EMPTY, 0, null))
                .map(version -> version.keyHash(1) & SLOTS - 1).distinct().count();

        assertThat(slots).as("random hashes take 8,600").isGreaterThan(8_000);
    }
}

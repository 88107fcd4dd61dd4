package io.myriad.apiserver.http.overload;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HeapAfterCollectionTest {
    private long nanos;
    private long collections;
    private int left;
    private final HeapAfterCollection heap = new HeapAfterCollection(() -> nanos, () -> collections, () -> left);

    @Test
    void countsWhatEveryCollectionOfTheLastSecondsHasLeft() {
        assertThat(afterCollections(8, 98)).isEqualTo(98);
        assertThat(afterCollections(1, 60)).isEqualTo(60);
        assertThat(afterCollections(7, 98)).as("one of them has found garbage").isEqualTo(60);
        assertThat(afterCollections(1, 97)).isEqualTo(97);
    }

    @Test
    void forgetsTheLastCollectionWhenNoneFollows() {
        assertThat(afterCollections(8, 98)).isEqualTo(98);
        nanos += TimeUnit.SECONDS.toNanos(9);
        assertThat(heap.samplePercent()).isEqualTo(98);
        nanos += TimeUnit.SECONDS.toNanos(1);
        assertThat(heap.samplePercent()).isZero();
    }

    private int afterCollections(int number, int percent) {
        left = percent;
        int result = 0;
        for (int i = 0; i < number; i++) {
            collections++;
            result = heap.samplePercent();
        }
        return result;
    }
}

package io.myriad.api.wait;

import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class BackoffTest {
    private final Backoff backoff = new Backoff(50, 300);

    @Test
    void doublesUpToTheMaximum() {
        assertThat(IntStream.range(-1, 5).mapToLong(backoff::delayMillis)).containsExactly(50L, 50L, 100L, 200L, 300L,
                300L);
        assertThat(LongStream.iterate(0, backoff::nextMillis).limit(6)).containsExactly(0L, 50L, 100L, 200L, 300L,
                300L);
    }

    @Test
    void manyRetriesDoNotOverflow() {
        assertThat(IntStream.of(57, 58, 63, 64, 65, Integer.MAX_VALUE).mapToLong(backoff::delayMillis))
                .containsOnly(300L);
        assertThat(new Backoff(0, 300).delayMillis(Integer.MAX_VALUE)).isZero();
    }

    @Test
    void jitterShortensTheDelayByAtMostItsFraction() {
        Random random = new Random(1);
        LongSummaryStatistics delays = LongStream.generate(() -> backoff.jitteredNanos(1, 0.25, random)).limit(1000)
                .summaryStatistics();
        assertThat(delays.getMin()).isBetween(75_000_000L, 76_000_000L);
        assertThat(delays.getMax()).isBetween(99_000_000L, 100_000_000L);
    }
}

package io.myriad.apiserver.share;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class SharesTest {
    private static final long MILLI = 1_000_000;

    private long now;
    private final Shares shares = new Shares(() -> now);

    private Share used(String user, String level, int seats, long cpuMillis, long bytes) {
        Share share = shares.of("schema", user, new Share.Terms(level, seats, Double.POSITIVE_INFINITY));
        share.charge(cpuMillis * MILLI, bytes);
        return share;
    }

    @Test
    void sheddingBeginsWithTheFlowThatMostExceedsItsPartOfItsLevel() {
        Share alone = used("alone", "large", 200, 600, 0);
        Share greedy = used("greedy", "small", 50, 0, 800 * MILLI);
        Share modest = used("modest", "small", 50, 10, 0);
        List<Share> all = List.of(greedy, alone, modest, used("idle", "small", 50, 0, 0));
        now += 1_000 * MILLI;

        for (int round = 1; round <= all.size(); round++) {
            shares.shedMore();
            assertThat(all).filteredOn(shares::isShed).isEqualTo(all.subList(0, round));
        }
        shares.shedNone();
        assertThat(all).noneMatch(shares::isShed);
    }

    @Test
    void aLoadIsForgottenWithinSeconds() {
        Share share = used("user", "level", 10, 1_000, 0);
        now += 1_000 * MILLI;
        assertThat(share.load()).isBetween(0.5, 1.0);
        now += 5_000 * MILLI;
        assertThat(share.load()).isLessThan(0.01);
    }
}

package io.myriad.store.raft.snapshot;

import com.alipay.sofa.jraft.util.Endpoint;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class PreferredCandidateTest {
    private static final Endpoint SENDER = new Endpoint("sender", 1);
    private static final Endpoint OTHER = new Endpoint("other", 1);
    private static final long FAR_AHEAD = PreferredCandidate.CAUGHT_UP_ENTRIES + 1L;

    private long now = Long.MAX_VALUE - 1;
    private final PreferredCandidate preferred = new PreferredCandidate(() -> now);

    @Test
    void excludesNobodyWithoutASnapshot() {
        assertThat(preferred.excludes(OTHER, FAR_AHEAD)).isFalse();
    }

    @Test
    void excludesOtherMembersUntilTheLimit() {
        preferred.prefer(SENDER);
        now += PreferredCandidate.LIMIT_NANOS - 1;
        assertThat(preferred.excludes(new Endpoint("sender", 1), FAR_AHEAD)).isFalse();
        assertThat(preferred.excludes(OTHER, FAR_AHEAD)).isTrue();
        now++;
        assertThat(preferred.excludes(OTHER, FAR_AHEAD)).isFalse();
    }

    @Test
    void excludesNobodyAfterCatchingUp() {
        preferred.prefer(SENDER);
        assertThat(preferred.excludes(OTHER, PreferredCandidate.CAUGHT_UP_ENTRIES)).isFalse();
    }
}

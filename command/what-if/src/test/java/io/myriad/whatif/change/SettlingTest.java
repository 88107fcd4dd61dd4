package io.myriad.whatif.change;

import java.time.Duration;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.Workload;
import io.myriad.whatif.Fixture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class SettlingTest {
    private static final Workload WEB = new Workload("Deployment", "shop", "web");

    /** A copy whose time passes only in pauses. */
    private static final class Copy implements Settling.Probe {
        private ClusterSnapshot cluster = new Fixture().nodes("a1").deployment("web", 1, "", "a1").source().snapshot();
        private Duration now = Duration.ZERO;
        private Duration changesUntil = Duration.ZERO;
        private Duration busyUntil = Duration.ZERO;
        private int retries;
        private int clearings;

        void loseThePod(String failure) {
            cluster = ClusterSnapshot.of(List.of(), cluster.nodes().values(), cluster.controllers().values().stream()
                    .map(one -> one.id().equals(WEB) ? one : one.with(1, failure)).toList());
        }

        @Override
        public long changes() {
            return Math.min(now.toMillis(), changesUntil.toMillis());
        }

        @Override
        public boolean catchUp() {
            return true;
        }

        @Override
        public boolean areQueuesEmpty() {
            return now.compareTo(busyUntil) >= 0;
        }

        @Override
        public ClusterSnapshot snapshot() {
            return ClusterSnapshot.of(cluster.pods(), cluster.nodes().values(), cluster.controllers().values().stream()
                    .map(one -> new ControllerInfo(one.id(), one.workload(), one.desired(), one.missing(),
                            one.failure(), true, 0))
                    .toList());
        }

        @Override
        public boolean awaitsDaemons(ClusterSnapshot snapshot) {
            return false;
        }

        @Override
        public void retry(List<ControllerInfo> failed) {
            retries++;
        }

        @Override
        public void clearFailures(List<ControllerInfo> failed) {
            clearings++;
        }

        @Override
        public long nanoTime() {
            return now.toNanos();
        }

        @Override
        public void pause(Duration duration) {
            now = now.plus(duration);
        }
    }

    private final Copy copy = new Copy();
    private final Settling settling = new Settling(copy, Set.of("default-scheduler"), Duration.ofMinutes(1));

    @Test
    void waitsForAQuietPeriodAndForEmptyQueues() throws Exception {
        copy.changesUntil = Duration.ofSeconds(3);
        settling.settle();
        assertThat(copy.now).isBetween(copy.changesUntil.plus(Settling.QUIET), Duration.ofSeconds(4));

        copy.busyUntil = Duration.ofSeconds(20);
        settling.settle();
        assertThat(copy.now).isGreaterThanOrEqualTo(copy.busyUntil);
        assertThat(settling.stalled()).isEmpty();
    }

    @Test
    void aStepThatIsNotTakenIsReported() throws Exception {
        copy.loseThePod("");
        settling.settle();

        assertThat(copy.now).isGreaterThan(Settling.STALLED);
        assertThat(settling.stalled()).containsExactly(WEB);
    }

    @Test
    void aRefusalIsFinalOnlyAfterAnotherAttempt() throws Exception {
        copy.loseThePod("exceeded quota");
        settling.settle();

        assertThat(copy.retries).isEqualTo(1);
        assertThat(copy.clearings).isEqualTo(1);
        assertThat(copy.now).isLessThan(Settling.STALLED);
        assertThat(settling.stalled()).isEmpty();
    }

    @Test
    void recoveryNeedsNoQuietPeriodUnlessPodsAreMissing() throws Exception {
        settling.settle();
        Duration settled = copy.now;

        settling.recover(() -> true);
        assertThat(copy.now).isEqualTo(settled);

        copy.loseThePod("exceeded quota");
        settling.recover(() -> true);
        assertThat(copy.now).isGreaterThan(settled.plus(Settling.QUIET));
    }

    @Test
    void endlessChangesEndAtTheLimit() {
        copy.changesUntil = Duration.ofDays(1);

        assertThatThrownBy(settling::settle).isInstanceOf(Settling.TimeoutException.class).hasMessageEndingWith("60 s");
    }
}

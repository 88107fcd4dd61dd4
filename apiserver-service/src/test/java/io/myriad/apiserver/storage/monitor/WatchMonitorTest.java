package io.myriad.apiserver.storage.monitor;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

import org.junit.jupiter.api.Test;

import static io.myriad.apiserver.storage.monitor.WatchMonitor.STALE_TICKS;
import static io.myriad.apiserver.storage.monitor.WatchMonitor.STANDSTILL_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

class WatchMonitorTest {
    private final Watch watch = new Watch();
    private final WatchMonitor monitor = new WatchMonitor(watch);
    private int now;

    private final class Watch implements WatchMonitor.Subject {
        final List<Integer> moves = new ArrayList<>();
        long revision = 10;
        long storeRevision = 10;
        boolean storeAnswers = true;
        boolean answersProgress;
        boolean memberLost;

        @Override
        public long revision() {
            return revision;
        }

        @Override
        public void queryRevision(LongConsumer answer) {
            if (storeAnswers) {
                answer.accept(storeRevision);
            }
        }

        @Override
        public void requestProgress() {
            revision = answersProgress ? storeRevision : revision;
        }

        @Override
        public boolean isMemberLost() { return memberLost; }

        @Override
        public void move(String reason) {
            moves.add(now);
            memberLost = false;
        }
    }

    private void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            now++;
            monitor.tick();
        }
    }

    @Test
    void aQuietWatchAndWritesOutsideItsKeysAreNoFault() {
        watch.answersProgress = true;
        pass(100);
        watch.storeRevision++;
        pass(100);
        assertThat(monitor.isStale()).isFalse();
        assertThat(watch.moves).isEmpty();
    }

    @Test
    void isStaleWhileTheStoreDoesNotAnswer() {
        pass(5);
        watch.storeAnswers = false;
        pass(STALE_TICKS - 1);
        assertThat(monitor.isStale()).isFalse();
        pass(1);
        assertThat(monitor.isStale()).isTrue();

        watch.storeAnswers = true;
        pass(2);
        assertThat(monitor.isStale()).isFalse();
    }

    @Test
    void aWatchThatStaysBehindMovesBeforeItIsStaleAndThenLessOften() {
        watch.storeRevision = 20;
        pass(1 + STANDSTILL_TICKS);
        assertThat(watch.moves).hasSize(1);
        assertThat(monitor.isStale()).isFalse();
        pass(6 * STANDSTILL_TICKS);
        assertThat(watch.moves).containsExactly(7, 19, 43);
        assertThat(monitor.isStale()).isTrue();

        watch.revision = 19;
        pass(1);
        assertThat(monitor.isStale()).as("until it has caught up").isTrue();
        watch.revision = 20;
        pass(1);
        assertThat(monitor.isStale()).isFalse();
    }

    @Test
    void leavesALostMemberEvenIfChangesStillTrickleIn() {
        watch.storeRevision = 1_000;
        watch.memberLost = true;
        for (int i = 0; i < 2 * STANDSTILL_TICKS; i++) {
            watch.revision++;
            pass(1);
        }
        assertThat(watch.moves).containsExactly(STANDSTILL_TICKS + 1);
    }

    @Test
    void underOverloadAWatchThatAdvancesNeitherMovesNorBecomesStale() {
        for (int i = 0; i < 200; i++) {
            watch.storeAnswers = i < 100;
            watch.storeRevision += 1_000;
            watch.revision++;
            pass(STANDSTILL_TICKS);
            assertThat(monitor.isStale()).isFalse();
        }
        assertThat(watch.moves).isEmpty();
    }
}

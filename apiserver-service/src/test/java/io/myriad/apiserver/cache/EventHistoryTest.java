package io.myriad.apiserver.cache;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.apiserver.storage.CachedObject;

import static org.assertj.core.api.Assertions.assertThat;

class EventHistoryTest {
    private static final CacheLimits LIMITS = new CacheLimits(8, 64, 10_000, 1 << 30, 1_000, 4, 1, 1, 1, 0);

    private final CacheMemory memory = new CacheMemory(1 << 20, 0, 1_000, 1 << 20);
    private final EventHistory history = new EventHistory(LIMITS, memory);
    private ObjectTree tree = ObjectTree.EMPTY;
    private CacheState state = new CacheState(tree, 100, 0, 1, true);

    /** Writes version {@code revision} of the object {@code name}; revisions are even. */
    private void write(String name, long revision, int seconds, int bytes) {
        CachedObject before = tree.get("", name);
        CachedObject after = new CachedObject("", name, new byte[bytes], revision);
        history.append(new CacheEvent(history.nextSequence(), revision, before, after, seconds), Fingerprint.of(name));
        tree = tree.with(after);
        state = new CacheState(tree, revision, history.nextSequence() - 1, 1, true);
        history.checkpoint(state);
    }

    @Test
    void growsWhileEventsAreYoungAndForgetsTheOldest() {
        history.clear(100);
        for (int i = 1; i <= 40; i++) {
            write("x" + i, 100 + 2 * i, 0, 0);
        }
        assertThat(history.capacity()).isEqualTo(64);
        assertThat(history.size()).isEqualTo(40);
        assertThat(history.oldestRevision()).isEqualTo(100);
        for (int i = 41; i <= 100; i++) {
            write("x" + i, 100 + 2 * i, 0, 0);
        }
        assertThat(history.size()).as("the most").isEqualTo(64);
        assertThat(history.oldestRevision()).isEqualTo(100 + 2 * 36);
        assertThat(history.at(36)).isNull();
        assertThat(history.at(37).revision()).isEqualTo(100 + 2 * 37);
        history.trim(11);
        assertThat(history.size()).as("too old, but for the least").isEqualTo(8);
        assertThat(history.capacity()).isEqualTo(32);
        write("y", 400, 100, 0);
        assertThat(history.at(101).revision()).isEqualTo(400);
    }

    @Test
    void skipsEventsOfOtherObjectsButNoneThatAreForgotten() {
        history.clear(100);
        for (int i = 1; i <= 100; i++) {
            write(i % 30 == 0 ? "wanted" : "other", 100 + 2 * i, 0, 0);
        }
        long wanted = Fingerprint.of("wanted");
        assertThat(history.skipOthers(37, 100, wanted)).isEqualTo(60);
        assertThat(history.skipOthers(60, 100, wanted)).isEqualTo(60);
        assertThat(history.skipOthers(61, 80, wanted)).as("not published yet").isEqualTo(81);
        assertThat(history.skipOthers(91, 100, wanted)).isEqualTo(101);
        assertThat(history.skipOthers(20, 100, wanted)).as("overwritten").isEqualTo(20);
        assertThat(history.skipOthers(20, 50, wanted)).as("overwritten while it is read").isEqualTo(20);

        history.trim(11);
        assertThat(history.skipOthers(91, 100, wanted)).as("too old").isEqualTo(91);
    }

    @Test
    void givesUpReplacedObjects() {
        history.clear(100);
        for (int i = 1; i <= 41; i++) {
            write("x", 100 + 2 * i, 0, 100);
        }
        assertThat(history.retainedBytes()).isEqualTo(4_000);
        assertThat(memory.historyExcess()).isEqualTo(3_000);
        history.shrink(1_000);
        assertThat(history.size()).as("ten replaced objects of 100 bytes").isEqualTo(10);
        assertThat(memory.historyExcess()).isZero();
        history.clear(200);
        assertThat(memory.historyExcess()).as("nothing is left").isEqualTo(-1_000);
    }

    @Test
    void findsTheFirstEventAfterARevision() {
        history.clear(100);
        assertThat(history.firstAfter(100, 0)).isEqualTo(1);
        assertThat(history.firstAfter(99, 0)).isZero();
        for (int i = 1; i <= 5; i++) {
            write("x" + i, 100 + 2 * i, 0, 0);
        }
        assertThat(history.firstAfter(100, 5)).isEqualTo(1);
        assertThat(history.firstAfter(101, 5)).isEqualTo(1);
        assertThat(history.firstAfter(102, 5)).isEqualTo(2);
        assertThat(history.firstAfter(110, 5)).isEqualTo(6);
        assertThat(history.firstAfter(999, 5)).isEqualTo(6);
        assertThat(history.firstAfter(110, 3)).as("only three are published").isEqualTo(4);
    }

    @Test
    void makesOlderStates() {
        history.clear(100);
        for (int i = 1; i <= 30; i++) {
            write("x" + i % 5, 100 + 2 * i, 0, 0);
        }
        for (int i = 0; i <= 30; i++) {
            for (long revision : List.of(100L + 2 * i, 101L + 2 * i)) {
                CacheState past = history.at(revision, state);
                assertThat(past.revision()).isEqualTo(revision);
                assertThat(past.sequence()).isEqualTo(i);
                assertThat(past.tree().size()).isEqualTo(Math.min(i, 5));
                if (i > 0) {
                    assertThat(past.tree().get("", "x" + i % 5).resourceVersion()).isEqualTo(100 + 2 * i);
                }
            }
        }
        assertThat(history.at(99, state)).isNull();
    }

    @Test
    void aListInProgressHoldsItsEventsWithinTheLimits() {
        history.clear(100);
        for (int i = 1; i <= 60; i++) {
            write("x" + i, 100 + 2 * i, i, 0);
            history.hold(110, i);
            history.trim(i);
        }
        assertThat(history.oldestRevision()).isEqualTo(110);
        assertThat(history.at(110, state).tree().size()).isEqualTo(5);

        history.hold(140, 70);
        history.trim(61 + EventHistory.HOLD_SECONDS);
        assertThat(history.oldestRevision()).as("the first list has ended").isEqualTo(140);

        for (int i = 61; i <= 100; i++) {
            write("x" + i, 100 + 2 * i, 81, 0);
        }
        assertThat(history.size()).isEqualTo(LIMITS.historyMax());
        assertThat(history.at(140, state)).isNull();
    }

    @Test
    void hasTheStateOfEveryRevisionThatAWatchMayStartFrom() {
        history.clear(100);
        for (int i = 1; i <= 200; i++) {
            write("x" + i, 100 + 2 * i, i, 0);
            history.trim(i);
            for (long revision = history.oldestRevision(); revision <= state.revision(); revision++) {
                assertThat(history.at(revision, state).tree().size()).isEqualTo((revision - 100) / 2);
            }
            assertThat(history.at(history.oldestRevision() - 1, state)).isNull();
        }
        assertThat(history.oldestRevision()).isGreaterThan(400);
    }
}

package io.myriad.apiserver.cache;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.apiserver.storage.KeyValueStore.Change;

import static org.assertj.core.api.Assertions.assertThat;

class RecentChangesTest {
    private static final long LATEST = 100_000;
    /** A watch ends with a batch, which can include later revisions than were asked for. */
    private static final int SURPLUS = 3;
    private static final byte[] VALUE = new byte[9];

    /** Each change has ten bytes. */
    private static List<Change> everyRevision(long after, long to) {
        return LongStream.rangeClosed(after + 1, to).mapToObj(revision -> new Change("k", VALUE, revision)).toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void returnsEachChangeOnceAndInOrder(long seed) throws Exception {
        Random random = new Random(seed);
        List<Change> history = everyRevision(0, LATEST + SURPLUS).stream().filter(_ -> random.nextInt(700) == 0)
                .toList();
        long oldest = random.nextLong(LATEST);

        RecentChanges recent = RecentChanges.read((after, to, _, _) -> history.stream()
                .filter(change -> change.revision() > after && change.revision() <= to + SURPLUS).toList(), oldest,
                LATEST, _ -> true);

        assertThat(recent).isEqualTo(new RecentChanges(oldest,
                history.stream().filter(change -> change.revision() > oldest && change.revision() <= LATEST).toList()));
    }

    @ParameterizedTest
    @ValueSource(longs = {600, 10_000, 30_000, 99_000})
    void keepsHalfOfWhatASlowStoreDeliversInTime(long revisionsInTime) throws Exception {
        AtomicLong remaining = new AtomicLong(revisionsInTime);

        RecentChanges recent = RecentChanges.read(
                (after, to, _, _) -> remaining.addAndGet(after - to) < 0 ? null : everyRevision(after, to + SURPLUS), 1,
                LATEST, _ -> true);

        assertThat(LATEST - recent.after()).isBetween(revisionsInTime / 2, revisionsInTime);
        assertThat(recent.changes()).isEqualTo(everyRevision(recent.after(), LATEST));
    }

    @ParameterizedTest
    @ValueSource(longs = {5, 100, 10_000, 99_000})
    void keepsHalfOfWhatFitsIntoMemory(long changesThatFit) throws Exception {
        AtomicLong used = new AtomicLong();

        RecentChanges recent = RecentChanges.read((after, to, _, memory) -> {
            boolean fits = memory.test(10 * (to - after));
            return memory.test(10 * (after - to)) && fits ? everyRevision(after, to) : null;
        }, 1, LATEST, bytes -> used.addAndGet(bytes) <= 10 * changesThatFit);

        assertThat((long) recent.changes().size()).isBetween(changesThatFit / 2, changesThatFit);
        assertThat(used).hasValue(0);
    }

    @Test
    void reachesHalfwayToABurstThatIsTooLarge() throws Exception {
        long endOfBurst = LATEST - 60_000;

        RecentChanges recent = RecentChanges.read((after, _, _, _) -> after < endOfBurst ? null : List.of(), 1, LATEST,
                _ -> true);

        assertThat(recent.after()).isBetween(endOfBurst, endOfBurst + 30_000);
    }

    @Test
    void aResourceWithoutChangesNeedsThreeWatches() throws Exception {
        AtomicInteger watches = new AtomicInteger();

        RecentChanges recent = RecentChanges.read((_, _, _, _) -> {
            watches.incrementAndGet();
            return List.of();
        }, 1, LATEST, _ -> true);

        assertThat(recent.after()).isEqualTo(1);
        assertThat(watches).hasValue(3);
    }

    @Test
    void hasNoHistoryIfNoRangeCanBeRead() throws Exception {
        assertThat(RecentChanges.read((_, _, _, _) -> null, 1, LATEST, _ -> true))
                .isEqualTo(new RecentChanges(LATEST, List.of()));
    }
}

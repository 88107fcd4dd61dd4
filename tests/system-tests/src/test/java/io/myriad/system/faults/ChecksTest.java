package io.myriad.system.faults;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.myriad.system.faults.Event.Value;

import static io.myriad.system.faults.Instance.APISERVER_1;
import static io.myriad.system.faults.Instance.APISERVER_2;
import static io.myriad.system.faults.Instance.STORE_1;
import static io.myriad.system.faults.Instance.STORE_2;
import static org.assertj.core.api.Assertions.assertThat;

/** Each check rejects a wrong history, and accepts the correct one that is closest to it. Times are in seconds. */
final class ChecksTest {
    private static final String KEY = "configmaps/a";
    private static final long SECOND = 1_000_000_000;

    @Test
    void anAcknowledgedWriteIsNotReplaced() {
        assertThat(kinds(write(1, 1, 10), write(3, 2, 11))).isEmpty();
        assertThat(kinds(write(1, 1, 10), write(3, 1, 11))).containsExactly("lost write");
        assertThat(kinds(write(1, 1, 10), write(3, 2, 10))).containsExactly("lost write");
        assertThat(kinds(write(1, 1, 10), write(3, 2, 9))).containsExactly("lost write");
    }

    @Test
    void aReadHasEachEarlierWrite() {
        assertThat(kinds(write(1, 1, 10), write(3, 2, 11), read(3, 1, 10))).isEmpty();
        assertThat(kinds(write(1, 1, 10), write(3, 2, 11), read(5, 1, 10))).containsExactly("stale read");
    }

    @Test
    void aWriteWithAnUnknownOutcomeStaysOnceItIsRead() {
        assertThat(kinds(write(1, 1, 10), read(3, 2, 11))).isEmpty();
        assertThat(kinds(write(1, 1, 10), read(3, 2, 11), read(5, 1, 10))).containsExactly("stale read");
    }

    @Test
    void aListOrGetLacksNoObjectOfItsScope() {
        assertThat(kinds(write(1, 1, 10), nothingIn(3, "secrets/"), nothingIn(3, KEY + "b"))).isEmpty();
        assertThat(kinds(write(1, 1, 10), nothingIn(3, "configmaps/"))).containsExactly("missing object");
        assertThat(kinds(write(1, 1, 10), nothingIn(3, KEY))).containsExactly("missing object");
    }

    @Test
    void aRestoreResetsTheModelToItsSnapshot() {
        Event restore = new Event.Reset(5 * SECOND, 6 * SECOND, 10, true);
        assertThat(kinds(write(1, 1, 10), write(3, 2, 11), restore, read(8, 1, 10), write(10, 2, 99))).isEmpty();
        assertThat(kinds(write(1, 1, 10), write(3, 2, 11), restore, read(8, 2, 11)))
                .containsExactly("incomplete restore");
        assertThat(kinds(write(1, 1, 10), restore, nothingIn(8, KEY))).containsExactly("missing object");
    }

    @Test
    void aSurvivorMayHaveLaterWrites() {
        Event recovery = new Event.Reset(5 * SECOND, 6 * SECOND, 10, false);
        assertThat(kinds(write(1, 1, 10), write(3, 2, 11), recovery, read(8, 2, 11))).isEmpty();
        assertThat(kinds(write(1, 1, 10), write(3, 2, 11), recovery, read(8, 1, 10))).isEmpty();
    }

    @Test
    void writesAreRefusedUntilALostQuorumIsRecovered() {
        Event loss = new Event.QuorumLost(SECOND);
        assertThat(kinds(loss, new Event.Reset(2 * SECOND, 3 * SECOND, 0, false), write(5, 1, 10))).isEmpty();
        assertThat(kinds(loss, write(5, 1, 10))).containsExactly("write without a quorum's data");
    }

    @Test
    void aWatchHasEachChangeOnceAndInOrder() {
        assertThat(kinds(opened(), delivery(1, 1, 10), delivery(2, 2, 11))).isEmpty();
        assertThat(kinds(opened(), delivery(1, 1, 10), delivery(2, 3, 12))).containsExactly("missed event");
        assertThat(kinds(opened(), delivery(1, 1, 10), delivery(2, 1, 10))).containsExactly("event out of order");
    }

    @Test
    void noObjectIsDeleted() {
        assertThat(kinds(opened(), new Event.Delivery(SECOND, APISERVER_2, KEY, new Value(1, 10), true)))
                .containsExactly("deleted although no owner is gone");
    }

    @Test
    void aWatchDeliversInTimeOrEnds() {
        assertThat(kinds(opened(), write(1, 1, 10), delivery(11, 1, 10))).isEmpty();
        assertThat(kinds(opened(), write(1, 1, 10), new Event.WatchEnded(11 * SECOND, APISERVER_2))).isEmpty();
        assertThat(kinds(opened(), write(1, 1, 10), delivery(30, 1, 10))).containsExactly("silent watch");
        assertThat(kinds(opened(), write(1, 1, 10))).containsExactly("silent watch");
    }

    @Test
    void theTimeOfAPauseDoesNotCountAsSilence() {
        Event paused = new Event.Paused(2 * SECOND, APISERVER_2, true);
        Event resumed = new Event.Paused(40 * SECOND, APISERVER_2, false);
        assertThat(kinds(opened(), write(1, 1, 10), paused, resumed, delivery(45, 1, 10))).isEmpty();
        assertThat(kinds(opened(), write(1, 1, 10), paused, resumed)).containsExactly("silent watch");
    }

    @Test
    void nothingIsAllocatedTwice() {
        assertThat(kinds(new Event.Allocations(1, APISERVER_1, Map.of("port", List.of("a"))))).isEmpty();
        assertThat(kinds(new Event.Allocations(1, APISERVER_1, Map.of("port", List.of("a", "b")))))
                .containsExactly("allocated twice");
    }

    @Test
    void aSeedNeedsEnoughWrites() {
        List<Event> writes = LongStream.rangeClosed(1, Checks.WRITES_MIN).mapToObj(n -> write(n, n, n)).toList();
        assertThat(Checks.finalViolations(writes, 0)).isEmpty();
        assertThat(Checks.finalViolations(writes.subList(1, writes.size()), 0)).singleElement().asString()
                .startsWith("too few writes");
    }

    @Test
    void membersHaveEqualHashesAndANewIdAfterALoss() {
        List<Fault> faults = List.of(new Fault.FileLoss(Map.of(STORE_1, Damage.LOG_DELETED)));
        Episode episode = new Episode(faults, faults, 0, 0);
        Members before = members("old", "same");
        assertThat(members("new", "same").violationsAfter(before, episode)).isEmpty();
        assertThat(members("new", "other").violationsAfter(before, episode)).singleElement().asString()
                .startsWith("different data");
        assertThat(before.violationsAfter(before, episode)).singleElement().asString().startsWith("old identity");
    }

    private static Members members(String firstId, String firstHash) {
        return new Members("cluster", 1, Map.of(STORE_1, firstId, STORE_2, "second"),
                Map.of(STORE_1, firstHash, STORE_2, "same"));
    }

    /** Returns the kinds of the violations after a minute and a half. */
    private static List<String> kinds(Event... history) {
        return Checks.violations(List.of(history), 90 * SECOND).stream()
                .map(violation -> violation.substring(0, violation.indexOf(':'))).toList();
    }

    private static Event write(long time, long number, long version) {
        return new Event.Write((time - 1) * SECOND, time * SECOND, APISERVER_1, KEY, new Value(number, version));
    }

    private static Event read(long time, long number, long version) {
        return new Event.Read((time - 1) * SECOND, time * SECOND, APISERVER_2, KEY,
                Map.of(KEY, new Value(number, version)));
    }

    private static Event nothingIn(long time, String scope) {
        return new Event.Read((time - 1) * SECOND, time * SECOND, APISERVER_2, scope, Map.of());
    }

    private static Event opened() {
        return new Event.WatchOpened(0, APISERVER_2, 1, Map.of());
    }

    private static Event delivery(long time, long number, long version) {
        return new Event.Delivery(time * SECOND, APISERVER_2, KEY, new Value(number, version), false);
    }
}

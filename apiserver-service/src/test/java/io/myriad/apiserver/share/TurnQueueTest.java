package io.myriad.apiserver.share;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A server with one core. Started requests block at once, unless a test says otherwise. */
final class TurnQueueTest {
    private static final long SECOND = 1_000_000_000L;

    private final TurnQueue<Request> queue = new TurnQueue<>(1);
    private long now;

    private static final class Request implements TurnQueue.Entry {
        final Share share;
        final boolean isLong;
        boolean huge;
        boolean runnable;
        boolean hasThread = true;
        long stalledNanos;
        long nextRank = Scheduler.NEW;

        Request(Share share, boolean isLong) {
            this.share = share;
            this.isLong = isLong;
        }

        @Override
        public Share share() {
            return share;
        }

        @Override
        public boolean isLong() { return isLong; }

        @Override
        public boolean isHuge() { return huge; }

        @Override
        public boolean isRunnable() { return runnable; }

        @Override
        public long stalledNanos(long nowNanos) {
            return stalledNanos;
        }

        @Override
        public boolean hasThread() {
            return hasThread;
        }

        @Override
        public long nextRank() {
            return nextRank;
        }
    }

    private Share flow(String name, String level, double limitCores) {
        return new Share(name, new Share.Terms(level, 10, limitCores), () -> now);
    }

    private Share flow(String name) {
        return flow(name, "workload-low", Double.POSITIVE_INFINITY);
    }

    private Share heavy(String name) {
        Share share = flow(name);
        share.charge(SECOND, 0);
        now += SECOND;
        return share;
    }

    private List<Request> add(Share share, boolean isLong, int count) {
        List<Request> requests = IntStream.range(0, count).mapToObj(_ -> new Request(share, isLong)).toList();
        requests.forEach(request -> assertThat(queue.add(request, Scheduler.NEW, now)).isTrue());
        return requests;
    }

    private List<Request> start(boolean congested) {
        List<Request> started = new ArrayList<>();
        for (Request next = queue.poll(now, congested); next != null; next = queue.poll(now, congested)) {
            started.add(next);
        }
        return started;
    }

    @Test
    void fewListsOfAFlowRunAndTheNextFollowsWhenOneEnds() {
        List<Request> lists = add(flow("storm"), true, 100);
        assertThat(start(false)).isEqualTo(lists.subList(0, TurnQueue.LONG_PER_CORE_AND_FLOW));
        queue.end(lists.getFirst(), now);
        assertThat(start(false)).containsExactly(lists.get(TurnQueue.LONG_PER_CORE_AND_FLOW));
    }

    @Test
    void theFlowWithTheLeastLoadGetsTheNextTurnOfAFullLevel() {
        List<Request> first = add(heavy("a"), true, 10);
        add(heavy("b"), true, 10);
        assertThat(start(false)).hasSize(TurnQueue.LONG_PER_CORE_AND_LEVEL);
        List<Request> bystander = add(flow("bystander"), true, 1);
        List<Request> otherLevel = add(flow("node", "system", Double.POSITIVE_INFINITY), true, 1);
        assertThat(start(false)).isEqualTo(otherLevel);
        queue.end(first.getFirst(), now);
        assertThat(start(false)).isEqualTo(bystander);
    }

    @Test
    void whileTheProcessorsAreBusyAHeavyFlowGetsOnlyAMinimum() {
        List<Request> flood = add(heavy("flood"), false, 100);
        List<Request> light = add(flow("light"), false, 3);
        assertThat(start(true)).isEqualTo(light);
        now += TurnQueue.HEAVY_INTERVAL_NANOS;
        assertThat(start(true)).containsExactly(flood.getFirst());
        assertThat(start(false)).hasSize(TurnQueue.MAX_RUNNING_PER_FLOW - 1);
    }

    @Test
    void whileTheProcessorsAreBusyACrowdOfLightFlowsRunsOneLongRequest() {
        IntStream.range(0, 100).forEach(number -> add(flow("account-" + number), true, 1));
        assertThat(start(true)).hasSize(1);
        List<Request> write = add(flow("bystander"), false, 1);
        assertThat(start(true)).isEqualTo(write);
        assertThat(start(false)).hasSize(TurnQueue.LONG_PER_CORE_AND_LEVEL - 1);
    }

    @Test
    void aRunnableRequestOccupiesItsCore() {
        List<Request> scans = add(heavy("scans"), true, 10);
        scans.forEach(scan -> scan.runnable = true);
        assertThat(start(false)).containsExactly(scans.getFirst());
        List<Request> bystander = add(flow("bystander"), true, 1);
        assertThat(start(false)).isEqualTo(bystander);
    }

    @Test
    void hugeResponsesThatAreReadSlowlyHoldUpOnlyTheirOwnFlow() {
        List<Request> lists = new ArrayList<>(add(flow("a"), true, 10));
        lists.addAll(add(flow("b"), true, 10));
        lists.forEach(list -> list.huge = true);
        List<Request> running = start(false);
        assertThat(running).containsExactly(lists.get(0), lists.get(10));
        running.forEach(list -> list.stalledNanos = SECOND);
        List<Request> bystander = add(flow("bystander"), true, 1);
        assertThat(start(false)).isEqualTo(bystander);
        running.getFirst().stalledNanos = TurnQueue.HUGE_PAUSE_NANOS;
        assertThat(start(false)).hasSize(1);
    }

    @Test
    void clientsThatDoNotReadDoNotHoldUpTheirFlow() {
        add(flow("watches"), true, 1_000);
        List<Request> running = new ArrayList<>();
        for (List<Request> started = start(false); !started.isEmpty(); started = start(false)) {
            started.forEach(request -> request.stalledNanos = 60 * SECOND);
            running.addAll(started);
        }
        assertThat(running).hasSize(TurnQueue.MAX_RUNNING_PER_FLOW);
        running.forEach(request -> request.hasThread = false);
        assertThat(start(false)).hasSize(TurnQueue.LONG_PER_CORE_AND_FLOW);
    }

    @Test
    void aLimitedFlowPaysForItsWorkBeforeItGetsMore() {
        Share limited = flow("limited", "catch-all", 0.1);
        List<Request> requests = add(limited, false, 3);
        assertThat(start(false)).containsExactly(requests.getFirst());
        limited.charge(SECOND, 0);
        queue.end(requests.getFirst(), now);
        now += 8 * SECOND;
        assertThat(start(false)).isEmpty();
        now += 2 * SECOND;
        assertThat(start(false)).containsExactly(requests.get(1));
    }

    @Test
    void theOldestListOfAFlowContinuesFirst() {
        Share share = flow("pages");
        List<Request> pages = IntStream.range(0, 3).mapToObj(_ -> new Request(share, false)).toList();
        queue.add(pages.get(0), 20, now);
        queue.add(pages.get(1), 10, now);
        queue.add(pages.get(2), 30, now);
        assertThat(start(false)).containsExactly(pages.get(1), pages.get(0), pages.get(2));
    }

    /** Ends a page of the list at a resource version, of which more remains. */
    private void endPage(Request page, long resourceVersion) {
        page.nextRank = resourceVersion;
        queue.end(page, now);
    }

    private Request startNextPage(Share share, long resourceVersion) {
        Request page = new Request(share, true);
        queue.add(page, resourceVersion, now);
        assertThat(start(false)).containsExactly(page);
        return page;
    }

    @Test
    void noListBeginsWhileTheClientsOfOthersAreBetweenPages() {
        Share share = flow("waves");
        List<Request> lists = add(share, true, 10);
        assertThat(start(false)).hasSize(2);
        endPage(lists.get(0), 1);
        Request first = startNextPage(share, 1);
        endPage(lists.get(1), 2);
        for (int page = 0; page < 3; page++) {
            endPage(first, 1);
            now += SECOND;
            assertThat(start(false)).isEmpty();
            first = startNextPage(share, 1);
        }
        assertThat(add(flow("bystander"), true, 1)).isEqualTo(start(false));

        endPage(first, 1);
        now += TurnQueue.HUGE_PAUSE_NANOS - 3 * SECOND;
        assertThat(start(false)).as("the second list is abandoned").containsExactly(lists.get(2));
        queue.end(startNextPage(share, 1), now);
        assertThat(start(false)).as("the first list is complete").containsExactly(lists.get(3));
    }

    @Test
    void clientsThatWantOnlyAFirstPageDoNotHoldUpTheirFlow() {
        for (Request list : add(flow("console"), true, 10)) {
            assertThat(queue.poll(now, false)).isSameAs(list);
            endPage(list, 1);
        }
    }

    @Test
    void aFullQueueStillTakesFurtherPagesWhichGoFirst() {
        Share share = flow("pages");
        List<Request> lists = add(share, true, TurnQueue.MAX_WAITING_PER_FLOW);
        assertThat(queue.add(new Request(share, true), Scheduler.NEW, now)).isFalse();
        Request page = new Request(share, true);
        assertThat(queue.add(page, 7, now)).isTrue();
        assertThat(queue.cancel(lists.getFirst())).isTrue();
        assertThat(start(false)).containsExactly(page, lists.get(1));
        assertThat(queue.cancel(page)).isFalse();
    }
}

package io.myriad.store.raft;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.myriad.store.operation.Command;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** What becomes of proposals whose entry the log takes, refuses, or says nothing of. */
final class ProposalBatcherTest {
    private static final long MEMBER = 7;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final TestLog log = new TestLog();
    private final ProposalBatcher proposals = new ProposalBatcher(MEMBER, 1, log, 0, TIMEOUT_NANOS, System::nanoTime);

    @AfterEach
    void close() {
        proposals.close();
    }

    /** A proposal and its reply. */
    private static final class Asked {
        final AtomicBoolean gone = new AtomicBoolean();
        final CompletableFuture<Reply> reply = new CompletableFuture<>();
        final Proposal proposal;

        Asked(String payload, boolean urgent) {
            proposal = new Proposal(Command.PUT, payload.getBytes(UTF_8), null, null, urgent, gone::get,
                    reply::complete);
        }
    }

    private Asked propose(String payload) {
        return propose(payload, false);
    }

    private Asked propose(String payload, boolean urgent) {
        Asked asked = new Asked(payload, urgent);
        proposals.propose(asked.proposal);
        return asked;
    }

    private static List<String> payloads(byte[] bytes) {
        ByteBuffer entry = ByteBuffer.wrap(bytes);
        EntryFormat.checkFormat(entry);
        entry.getLong();
        entry.getLong();
        List<String> payloads = new ArrayList<>();
        for (int left = entry.getInt(); left > 0; left--) {
            entry.get();
            byte[] payload = new byte[entry.getInt()];
            entry.get(payload);
            payloads.add(new String(payload, UTF_8));
        }
        return payloads;
    }

    @Test
    void aRefusedEntryIsTriedAgain() throws Exception {
        proposals.start(() -> false);
        propose("a");
        log.next().answer.accept(ReplicatedLog.Outcome.REJECTED);

        assertThat(payloads(log.next().entry)).containsExactly("a");
    }

    @Test
    void whatItsClientGaveUpIsLeftOutOfTheNextTry() throws Exception {
        Asked gone = propose("gone");
        propose("waits");
        proposals.start(() -> false);
        TestLog.Append first = log.next();
        assertThat(payloads(first.entry)).containsExactly("gone", "waits");
        gone.gone.set(true);
        first.answer.accept(ReplicatedLog.Outcome.REJECTED);

        assertThat(payloads(log.next().entry)).containsExactly("waits");
        assertThat(gone.reply.get(10, TimeUnit.SECONDS)).isEqualTo(StoreError.TIMEOUT);
    }

    @Test
    void anEntryThatNobodyWaitsForIsNotTriedAgainAndMakesRoom() throws Exception {
        // Retries run on this thread, so an entry is gone before the pending operations are counted.
        try (ProposalBatcher direct = new ProposalBatcher(MEMBER, 1, log, 0, TIMEOUT_NANOS, System::nanoTime,
                Runnable::run)) {
            direct.start(() -> false);
            for (int i = 0; i <= ProposalBatcher.MAX_ENTRIES_IN_FLIGHT; i++) {
                Asked gone = new Asked("gone", false);
                direct.propose(gone.proposal);
                TestLog.Append append = log.next();
                gone.gone.set(true);
                append.answer.accept(ReplicatedLog.Outcome.REJECTED);
                assertThat(gone.reply.get(10, TimeUnit.SECONDS)).isEqualTo(StoreError.TIMEOUT);
            }
            direct.propose(new Asked("waits", false).proposal);

            assertThat(payloads(log.next().entry)).containsExactly("waits");
            assertThat(direct.pendingOperations()).isEqualTo(1);
        }
    }

    @Test
    void whatIsHeldIsSentWhenItMayGoOn() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        proposals.start(() -> asked.incrementAndGet() <= 3);
        propose("held");

        assertThat(payloads(log.next().entry)).containsExactly("held");
        assertThat(asked).hasValueGreaterThan(3);
        assertThat(proposals.heldNanos()).isPositive();
    }

    @Test
    void smallProposalsShareAnEntryWhileAnotherIsInFlight() throws Exception {
        try (ProposalBatcher patient = patient()) {
            patient.propose(new Asked("first", false).proposal);
            TestLog.Append first = log.next();
            List<String> later = IntStream.range(1, ProposalBatcher.LARGE_ENTRY_OPERATIONS).mapToObj(i -> "p" + i)
                    .toList();
            later.forEach(payload -> patient.propose(new Asked(payload, false).proposal));

            patient.new Applier((command, payload, decoded, term, answered) -> StoreError.NO_SPACE)
                    .apply(1, ByteBuffer.wrap(first.entry));
            assertThat(payloads(log.next().entry)).isEqualTo(later);
        }
    }

    @Test
    void largeEntriesDoNotWaitForThoseInFlight() throws Exception {
        try (ProposalBatcher patient = patient()) {
            patient.propose(new Asked("first", false).proposal);
            log.next();
            for (int i = 0; i < ProposalBatcher.LARGE_ENTRY_OPERATIONS; i++) {
                patient.propose(new Asked("many", false).proposal);
            }
            assertThat(payloads(log.next().entry)).hasSize(ProposalBatcher.LARGE_ENTRY_OPERATIONS);

            patient.propose(new Asked("x".repeat(ProposalBatcher.LARGE_ENTRY_BYTES), false).proposal);
            assertThat(payloads(log.next().entry)).hasSize(1);
        }
    }

    @Test
    void anEntryThatIsNeverAppliedHoldsOthersUpForTheWindowOnly() throws Exception {
        try (ProposalBatcher hurried = new ProposalBatcher(MEMBER, 1, log, 1_000_000, TIMEOUT_NANOS,
                System::nanoTime)) {
            hurried.start(() -> false);
            hurried.propose(new Asked("lost", false).proposal);
            log.next();
            hurried.propose(new Asked("next", false).proposal);
            assertThat(payloads(log.next().entry)).containsExactly("next");
        }
    }

    /** Running, with a window that no test outlasts. */
    private ProposalBatcher patient() {
        ProposalBatcher patient = new ProposalBatcher(MEMBER, 1, log, TIMEOUT_NANOS, TIMEOUT_NANOS, System::nanoTime);
        patient.start(() -> false);
        return patient;
    }

    @Test
    void whatIsUrgentIsTakenWhenOtherOperationsAreRefused() {
        for (int i = 0; i < ProposalBatcher.MAX_WAITING_OPERATIONS; i++) {
            propose("waits");
        }

        assertThat(propose("one more").reply).isCompletedWithValue(StoreError.TOO_MANY_REQUESTS);
        for (int i = 0; i < ProposalBatcher.MAX_WAITING_OPERATIONS; i++) {
            assertThat(propose("urgent", true).reply).isNotDone();
        }
        assertThat(propose("urgent", true).reply).isCompletedWithValue(StoreError.TOO_MANY_REQUESTS);
    }

    @Test
    void whatWasGivenUpBeforeItHadAnEntryGetsNone() throws Exception {
        Asked gone = propose("gone");
        gone.gone.set(true);
        propose("waits");
        proposals.start(() -> false);

        assertThat(payloads(log.next().entry)).containsExactly("waits");
        assertThat(gone.reply.get(10, TimeUnit.SECONDS)).isEqualTo(StoreError.TIMEOUT);
    }

    @Test
    void anEntryThatMayHaveBeenMadeIsNotMadeAgain() throws Exception {
        proposals.start(() -> false);
        propose("unknown");
        log.next().answer.accept(ReplicatedLog.Outcome.UNKNOWN);
        propose("next");

        assertThat(payloads(log.next().entry)).containsExactly("next");
        assertThat(proposals.pendingOperations()).isEqualTo(2);
    }

    @Test
    void anEntryThatMayHaveBeenMadeIsAnsweredWhenItIsApplied() throws Exception {
        proposals.start(() -> false);
        Asked asked = propose("unknown");
        TestLog.Append append = log.next();
        append.answer.accept(ReplicatedLog.Outcome.UNKNOWN);
        ProposalBatcher.Applier applier = proposals.new Applier(
                (command, payload, decoded, term, answered) -> StoreError.NO_SPACE); // any reply
        applier.apply(1, ByteBuffer.wrap(append.entry));
        applier.complete();

        assertThat(asked.reply.get(10, TimeUnit.SECONDS)).isEqualTo(StoreError.NO_SPACE);
    }

    /** Who was told proposes something else then, which must not be overtaken. */
    @Test
    void anEntryOfWhichItWasToldThatItWasGivenUpIsNotTriedAgain() throws Exception {
        AtomicLong now = new AtomicLong();
        Queue<Runnable> later = new ArrayDeque<>();
        ProposalBatcher driven = new ProposalBatcher(MEMBER, 1, log, 0, TIMEOUT_NANOS, now::get, later::add);
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        // What is asked last before an entry is sent again lets the time run out.
        driven.propose(new Proposal(Command.PUT, new byte[0], null, null, false, () -> {
            driven.expire();
            return false;
        }, reply::complete));
        assertThat(driven.doWork()).isTrue();
        log.next().answer.accept(ReplicatedLog.Outcome.REJECTED);
        now.set(TIMEOUT_NANOS);
        later.remove().run();

        assertThat(reply).isCompletedWithValue(StoreError.TIMEOUT);
        assertThat(log.appended).isEmpty();
    }

    @Test
    void entriesOfAFormerLeaderDoNotHoldUpTheNextOne() throws Exception {
        List<Asked> asked = new ArrayList<>();
        ProposalBatcher driven = new ProposalBatcher(MEMBER, 1, log, 0, TIMEOUT_NANOS, () -> 0, Runnable::run);
        for (int i = 0; i < ProposalBatcher.MAX_ENTRIES_IN_FLIGHT; i++) {
            asked.add(new Asked("silent", false));
            driven.propose(asked.getLast().proposal);
            assertThat(driven.doWork()).isTrue();
        }
        Asked next = new Asked("next", false);
        driven.propose(next.proposal);
        driven.expire();
        assertThat(driven.doWork()).as("more entries on the way than may be").isFalse();

        log.leadership = ReplicatedLog.Leadership.NONE;
        driven.expire();
        assertThat(asked).noneMatch(each -> each.reply.isDone());
        log.leadership = new ReplicatedLog.Leadership(MEMBER + 1, 2, false);
        driven.expire();
        assertThat(driven.doWork()).as("the new leader gets what waits").isTrue();
        driven.expire();

        assertThat(asked).as("proposed again instead of failed").noneMatch(each -> each.reply.isDone());
        assertThat(next.reply).isNotDone();
    }

    @Test
    void whatAFormerLeaderRefusedGoesToTheNextOne() throws Exception {
        Queue<Runnable> later = new ArrayDeque<>();
        ProposalBatcher driven = new ProposalBatcher(MEMBER, 1, log, 0, TIMEOUT_NANOS, () -> 0, later::add);
        Asked asked = new Asked("refused", false);
        driven.propose(asked.proposal);
        assertThat(driven.doWork()).isTrue();
        log.leadership = new ReplicatedLog.Leadership(MEMBER + 1, 2, false);
        driven.expire();
        log.next().answer.accept(ReplicatedLog.Outcome.REJECTED);
        driven.expire();
        later.remove().run();
        driven.expire();

        assertThat(payloads(log.next().entry)).containsExactly("refused");
        assertThat(asked.reply).isNotDone();
    }

    @Test
    void aLostEntryIsProposedAgainOnce() throws Exception {
        ProposalBatcher driven = new ProposalBatcher(MEMBER, 1, log, 0, TIMEOUT_NANOS, () -> 0, Runnable::run);
        Asked asked = new Asked("lost", false);
        driven.propose(asked.proposal);
        driven.doWork();
        TestLog.Append first = log.next();
        log.leadership = new ReplicatedLog.Leadership(MEMBER + 1, 2, false);
        driven.expire();
        assertThat(payloads(log.next().entry)).containsExactly("lost");

        first.answer.accept(ReplicatedLog.Outcome.REJECTED);
        driven.expire();
        assertThat(log.appended).isEmpty();
        assertThat(asked.reply).isNotDone();
    }

    @Test
    void anEntryThatASnapshotMayContainIsNotProposedAgain() {
        ProposalBatcher driven = new ProposalBatcher(MEMBER, 1, log, 0, TIMEOUT_NANOS, () -> 0, Runnable::run);
        Asked asked = new Asked("unknown", false);
        driven.propose(asked.proposal);
        driven.doWork();
        driven.new Applier((command, payload, decoded, term, answered) -> StoreError.NO_SPACE).snapshotLoaded();
        log.leadership = new ReplicatedLog.Leadership(MEMBER + 1, 2, false);
        driven.expire();
        driven.expire();
        assertThat(log.appended).hasSize(1);
        assertThat(asked.reply).isCompletedWithValue(StoreError.TIMEOUT_LEADER_FAILED);
    }

    /** A log that keeps what it is given and lets the test say what becomes of it. */
    private static final class TestLog extends UnusedLog {
        private record Append(byte[] entry, Consumer<Outcome> answer) {}

        private final BlockingQueue<Append> appended = new LinkedBlockingQueue<>();
        private volatile Leadership leadership = new Leadership(MEMBER, 1, true);

        Append next() throws InterruptedException {
            Append next = appended.poll(10, TimeUnit.SECONDS);
            assertThat(next).as("an entry").isNotNull();
            return java.util.Objects.requireNonNull(next);
        }

        @Override
        public void append(byte[] entry, long term, Consumer<Outcome> callback) {
            appended.add(new Append(entry, callback));
        }

        @Override
        public void readIndex(Consumer<@Nullable StoreError> callback) {
            callback.accept(null);
        }

        @Override
        public boolean readsAreLocal() {
            return true;
        }

        @Override
        public Leadership leadership() {
            return leadership;
        }

        @Override
        public void requestSnapshot(Runnable done) {}
    }

    @Test
    void reportsAnErrorThatEndsItsThread() {
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        proposals.onFailure(failure::complete);
        proposals.start(() -> {
            throw new StackOverflowError("a defect");
        });

        proposals.propose(new Asked("never", false).proposal);

        assertThat(failure).succeedsWithin(Duration.ofSeconds(30)).isInstanceOf(StackOverflowError.class);
    }
}

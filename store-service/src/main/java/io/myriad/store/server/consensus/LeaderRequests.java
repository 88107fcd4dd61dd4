package io.myriad.store.server.consensus;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.ReplicatedLog;

/**
 * Requests that only the leader can answer, and that are safe to repeat. A request is retried until it succeeds or
 * times out, and immediately when another member becomes leader, because the former one may never respond.
 */
public final class LeaderRequests {

    private static final long RETRY_MILLIS = 50;

    private final ReplicatedLog log;
    private final LongSupplier nanoTime;
    private final long timeoutNanos;
    private final Executor later;
    private final Set<Request> open = ConcurrentHashMap.newKeySet();

    /** Sends the request once to the current leader; calls back with null on success, or with an error. */
    @FunctionalInterface
    public interface Attempt {
        void ask(Consumer<@Nullable StoreError> outcome);
    }

    private final class Request {
        private final Attempt attempt;
        private final Consumer<@Nullable StoreError> done;
        private final long deadlineNanos = nanoTime.getAsLong() + timeoutNanos;
        /** Term of the leader that received the last attempt. */
        private volatile long term = log.leadership().term();
        private int attempts;
        private boolean ended;

        Request(Attempt attempt, Consumer<@Nullable StoreError> done) {
            this.attempt = attempt;
            this.done = done;
        }

        void ask() {
            int number = begin(log.leadership().term());
            attempt.ask(error -> {
                if (error != null && !isLast(number)) {
                    return;
                }
                if (error != null && nanoTime.getAsLong() - deadlineNanos < 0) {
                    later.execute(() -> {
                        if (isLast(number)) {
                            ask();
                        }
                    });
                } else if (end()) {
                    open.remove(this);
                    done.accept(error);
                }
            });
        }

        private synchronized int begin(long leaderTerm) {
            term = leaderTerm;
            return ++attempts;
        }

        /** Whether this is the latest attempt of an open request. Earlier attempts matter only if they succeed. */
        private synchronized boolean isLast(int number) {
            return !ended && number == attempts;
        }

        private synchronized boolean end() {
            boolean first = !ended;
            ended = true;
            return first;
        }
    }

    public LeaderRequests(ReplicatedLog log, long timeoutNanos, LongSupplier nanoTime) {
        this(log, timeoutNanos, nanoTime, CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** @param later runs tasks after a short delay, on any thread; used for retries */
    public LeaderRequests(ReplicatedLog log, long timeoutNanos, LongSupplier nanoTime, Executor later) {
        this.log = log;
        this.timeoutNanos = timeoutNanos;
        this.nanoTime = nanoTime;
        this.later = later;
    }

    /** Retries until the request succeeds or times out. Calls back once, on any thread, with null or the last error. */
    public void ask(Attempt attempt, Consumer<@Nullable StoreError> done) {
        Request request = new Request(attempt, done);
        open.add(request);
        request.ask();
    }

    /** Repeats open requests when there is a new leader. To be called every few hundred milliseconds. */
    public void doWork() {
        ReplicatedLog.Leadership leader = log.leadership();
        for (Request request : open) {
            if (leader.known() && leader.term() != request.term) {
                request.ask();
            }
        }
    }
}

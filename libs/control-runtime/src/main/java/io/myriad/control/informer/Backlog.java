package io.myriad.control.informer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Waits until an informer has read the changes that accumulated during its initial list.
 *
 * <p>Each round ends at the resource version that the server had when the round began. Further changes accumulate
 * meanwhile, so rounds follow until one is short, or no shorter than its predecessor: an informer that is slower than
 * the writers must not keep its service from starting. A pause in the events also ends the wait, because the server's
 * version may be that of another resource.
 */
final class Backlog {
    /** A list or a round of at most this length leaves no backlog that is worth waiting for. */
    static final long TOLERATED_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A pause in the events is counted in checks, so that a garbage collection of this process is not taken for one. */
    private static final long QUIET_CHECKS = Freshness.QUIET_NANOS / CHECK_NANOS;

    private final LongSupplier seenVersion;
    private final Supplier<CompletableFuture<Long>> serverVersion;
    private final Reflector.Timing timing;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private long version;
    private int quietChecks;

    private Backlog(LongSupplier seenVersion, Supplier<CompletableFuture<Long>> serverVersion,
            Reflector.Timing timing) {
        this.seenVersion = seenVersion;
        this.serverVersion = serverVersion;
        this.timing = timing;
        this.version = seenVersion.getAsLong();
    }

    /** Returns a future that completes when the informer has caught up after a list of the given duration. */
    static CompletableFuture<Void> drained(long listNanos, LongSupplier seenVersion,
            Supplier<CompletableFuture<Long>> serverVersion, Reflector.Timing timing) {
        Backlog backlog = new Backlog(seenVersion, serverVersion, timing);
        backlog.roundEnded(listNanos, Long.MAX_VALUE);
        return backlog.drained;
    }

    private void roundEnded(long nanos, long previousNanos) {
        if (nanos <= TOLERATED_NANOS || nanos >= previousNanos) {
            drained.complete(null);
        } else {
            check(serverVersion.get(), now(), nanos);
        }
    }

    private void check(CompletableFuture<Long> target, long startNanos, long previousNanos) {
        long seen = seenVersion.getAsLong();
        if (seen != version) {
            version = seen;
            quietChecks = 0;
        }
        if (target.state() == Future.State.SUCCESS && seen >= target.resultNow()) {
            roundEnded(now() - startNanos, previousNanos);
        } else if (quietChecks++ >= QUIET_CHECKS) {
            drained.complete(null);
        } else {
            timing.afterNanos().accept(CHECK_NANOS,
                    () -> check(target.isCompletedExceptionally() ? serverVersion.get() : target, startNanos,
                            previousNanos));
        }
    }

    private long now() {
        return timing.nanoTime().getAsLong();
    }
}

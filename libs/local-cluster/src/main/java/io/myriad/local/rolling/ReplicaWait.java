package io.myriad.local.rolling;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.myriad.local.client.Management;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Waits for replicas, and fails with the cause and the end of the log. */
public final class ReplicaWait {
    /** The shortest pause between two polls. */
    public static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    /** The pause after a poll, as a multiple of the poll's duration. */
    private static final int POLL_SHARE = 4;
    /** A wait that has lasted this long is reported, and polls less often. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(5);
    private static final Duration LONG_POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(15);

    private final Probes probes;

    /**
     * The reason to wait for a replica.
     *
     * @param progress the replica's counter of progress
     */
    public record Problem(Component component, String reason, long progress) {}

    /** Looks for a reason to wait. */
    interface Check {
        Optional<Problem> run() throws InterruptedException;
    }

    public ReplicaWait(Probes probes) {
        this.probes = probes;
    }

    Optional<Problem> problem(Component replica) throws InterruptedException {
        Management.Health health = probes.health(replica);
        return health.problem().map(reason -> new Problem(replica, reason, health.progress()));
    }

    /** Waits until each of the replicas has been ready. The limit starts again whenever one makes progress. */
    public void ready(Duration limit, List<Component> replicas, Consumer<Problem> display)
            throws IOException, InterruptedException {
        Queue<Component> pending = new ArrayDeque<>(replicas);
        until(limit, display, () -> {
            for (; !pending.isEmpty(); pending.remove()) {
                Optional<Problem> problem = problem(pending.element());
                if (problem.isPresent()) {
                    return problem;
                }
            }
            return Optional.empty();
        });
    }

    void until(Duration limit, Consumer<Problem> display, Check check) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        ProgressDeadline deadline = new ProgressDeadline(limit, startNanos);
        while (true) {
            long pollNanos = System.nanoTime();
            Problem problem = check.run().orElse(null);
            if (problem == null) {
                return;
            }
            probes.failOnExit();
            deadline.observe(problem.component().name(), problem.progress(), System.nanoTime());
            if (deadline.hasPassed(System.nanoTime())) {
                throw new UserError(problem.component().name() + " is not ready after " + deadline.length().toSeconds()
                        + " s (" + problem.reason() + ")" + probes.logTail(problem.component()));
            }
            if (System.nanoTime() - startNanos > LONG_WAIT.toNanos()) {
                display.accept(problem);
                Thread.sleep(LONG_POLL_INTERVAL);
            } else {
                pauseAfterPoll(pollNanos);
            }
        }
    }

    /** Returns a display that prints a problem now and then, for waits outside a step. */
    public static Consumer<Problem> lines(Progress progress) {
        AtomicLong nextNanos = new AtomicLong(System.nanoTime());
        return problem -> {
            if (System.nanoTime() - nextNanos.get() >= 0) {
                nextNanos.set(System.nanoTime() + LINE_INTERVAL.toNanos());
                progress.line("   Waiting for " + problem.component().name() + ": " + problem.reason());
            }
        };
    }

    /** Returns a display of a store member's progress in a step's line, which only terminals show. */
    public static Consumer<Problem> detailOf(Progress.Step step) {
        return problem -> step
                .detail(problem.component().kind() == ServiceKind.STORE ? "(" + problem.reason() + ")" : "");
    }

    /** Pauses in proportion to the poll's duration, so that polling leaves the CPU to the starting services. */
    public static void pauseAfterPoll(long startNanos) throws InterruptedException {
        long pauseNanos = (System.nanoTime() - startNanos) * POLL_SHARE;
        Thread.sleep(Duration.ofNanos(Math.clamp(pauseNanos, POLL_INTERVAL.toNanos(), LONG_WAIT.toNanos() / 2)));
    }
}

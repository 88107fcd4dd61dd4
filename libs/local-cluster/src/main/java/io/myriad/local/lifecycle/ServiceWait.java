package io.myriad.local.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.myriad.local.client.Management;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.Port;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.process.ProcessExit;
import io.myriad.local.process.Supervisor;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Waits for a cluster's services, and fails with the cause and the end of the log. */
final class ServiceWait {
    static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    /** The pause after a poll, as a multiple of the poll's duration. */
    private static final int POLL_SHARE = 4;
    private static final int LOG_TAIL_LINES = 15;
    /** A wait that has lasted this long is reported, and polls less often. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(5);
    private static final Duration LONG_POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(15);

    private final Cluster cluster;
    private final Session session;
    private final Supervisor supervisor;
    private long nextLineNanos = System.nanoTime();

    /** Why an instance is not ready. */
    record Problem(Component component, String reason) {
        String text() {
            return component.name() + ": " + reason;
        }
    }

    ServiceWait(Cluster cluster, Session session) {
        this.cluster = cluster;
        this.session = session;
        this.supervisor = cluster.directory().supervisor();
    }

    Management management(Component component) {
        return new Management(cluster.port(component, Port.MANAGEMENT));
    }

    Optional<Problem> firstProblem(List<Component> components) {
        return components.stream().map(this::problem).flatMap(Optional::stream).findFirst();
    }

    private Optional<Problem> problem(Component component) {
        return management(component).problem().map(reason -> new Problem(component, reason));
    }

    /** Waits until each of the services has been ready. */
    void ready(Duration limit, int exits, List<Component> components, Consumer<Problem> display)
            throws IOException, InterruptedException {
        Queue<Component> pending = new ArrayDeque<>(components);
        until(limit, exits, display, () -> {
            for (; !pending.isEmpty(); pending.remove()) {
                Optional<Problem> problem = problem(pending.element());
                if (problem.isPresent()) {
                    return problem;
                }
            }
            return Optional.empty();
        });
    }

    /**
     * Waits until a check finds no problem. The limit starts again whenever a service makes progress.
     *
     * @param exits the number of process exits so far; a further one ends the wait
     */
    void until(Duration limit, int exits, Consumer<Problem> display, Supplier<Optional<Problem>> check)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        ProgressDeadline deadline = new ProgressDeadline(limit, startNanos);
        while (true) {
            long pollNanos = System.nanoTime();
            Problem problem = check.get().orElse(null);
            if (problem == null) {
                return;
            }
            failOnExit(exits);
            deadline.observe(problem.reason(), System.nanoTime());
            if (deadline.hasPassed(System.nanoTime())) {
                throw new UserError(problem.component().name() + " is not ready after " + deadline.length().toSeconds()
                        + " s (" + problem.reason() + ")" + logTail(problem.component()));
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
    Consumer<Problem> lines() {
        return problem -> {
            if (System.nanoTime() - nextLineNanos >= 0) {
                nextLineNanos = System.nanoTime() + LINE_INTERVAL.toNanos();
                session.progress().line("   Waiting for " + problem.text());
            }
        };
    }

    /** Returns a display of a store member's progress in a step's line, which only terminals show. */
    static Consumer<Problem> detailOf(Progress.Step step) {
        return problem -> step
                .detail(problem.component().kind() == ServiceKind.STORE ? "(" + problem.reason() + ")" : "");
    }

    /** Pauses in proportion to the poll's duration, so that polling leaves the CPU to the starting services. */
    static void pauseAfterPoll(long startNanos) throws InterruptedException {
        long pauseNanos = (System.nanoTime() - startNanos) * POLL_SHARE;
        Thread.sleep(Duration.ofNanos(Math.max(POLL_INTERVAL.toNanos(), pauseNanos)));
    }

    void failOnExit(int before) throws IOException {
        List<ProcessExit> exits = supervisor.exits();
        if (exits.size() > before) {
            ProcessExit exit = exits.get(before);
            throw new UserError(exit.name() + " exited: " + exit.cause() + logTail(exit.name()));
        }
    }

    String logTail(Component component) throws IOException {
        return logTail(cluster.process(component).name());
    }

    String logTail(String process) throws IOException {
        Path log = cluster.directory().log(process);
        if (!Files.exists(log)) {
            return "";
        }
        List<String> lines = Files.readAllLines(log);
        List<String> tail = lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size());
        return tail.stream().map(line -> "\n  " + line)
                .collect(Collectors.joining("", "\nLast lines of " + process + ".log:", ""));
    }
}

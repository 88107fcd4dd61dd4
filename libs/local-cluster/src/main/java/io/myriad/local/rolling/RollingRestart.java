package io.myriad.local.rolling;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;

/**
 * Restarts replicas one at a time: stores, API servers, controllers, schedulers and simulators, with the leader of each
 * last. A replica stops only when the rest of the control plane is ready, and when it names no obstacle itself.
 */
public final class RollingRestart {
    private final Replicas replicas;
    private final Terminal terminal;
    private final Progress progress;
    private final ReplicaWait wait;
    private final Duration limit;

    /**
     * The replacement of one process.
     *
     * @param led whether it was the leader of several instances
     * @param stop the time until the old process had exited, including a transfer of leadership
     * @param ready the time from then until the new process was ready
     */
    public record Step(String process, boolean led, Duration stop, Duration ready) {}

    /** Observes a rolling restart, on the thread that runs it. */
    public interface Listener {
        /** Called before a process gives up its leadership or is stopped. */
        default void replacing(String process, boolean leads) {}

        /** Called when the new process is ready. */
        void replaced(Step step);
    }

    /** The replica whose turn it is. */
    private record Turn(Component replica, boolean leads, String obstacle) {}

    /** Creates a restart that waits for at most the limit for a replica that is neither ready nor making progress. */
    public RollingRestart(Replicas replicas, Terminal terminal, Duration limit) {
        this.replicas = replicas;
        this.terminal = terminal;
        this.progress = new Progress(terminal);
        this.wait = new ReplicaWait(replicas);
        this.limit = limit;
    }

    /**
     * Restarts some of the replicas.
     *
     * @throws UserError with the cause, if the limit passes or a process exits by itself
     */
    public void run(List<Component> wanted, Listener listener) throws IOException, InterruptedException {
        List<Component> remaining = new ArrayList<>(wanted);
        try {
            while (!remaining.isEmpty()) {
                Turn turn = awaitTurn(remaining);
                remaining.remove(turn.replica);
                restart(turn, listener);
            }
        } catch (UserError e) {
            String names = remaining.stream().map(Component::name).collect(Collectors.joining(", "));
            throw new UserError("the rolling restart stopped: " + e.getMessage()
                    + (remaining.isEmpty() ? "" : "\nNot restarted: " + names + ".") + "\n" + replicas.remedy(), e);
        }
    }

    /** Reads the roles at each poll, since the leader may change during the wait. */
    private Turn awaitTurn(List<Component> remaining) throws IOException, InterruptedException {
        AtomicReference<Turn> latest = new AtomicReference<>();
        wait.until(limit, ReplicaWait.lines(progress), () -> {
            Turn turn = next(remaining);
            latest.set(turn);
            for (Component other : replicas.all()) {
                Optional<ReplicaWait.Problem> problem = other.kind() == ServiceKind.HOLLOW_NODES
                        || other.equals(turn.replica) ? Optional.empty() : wait.problem(other);
                if (problem.isPresent()) {
                    return problem;
                }
            }
            return Optional.of(turn.obstacle).filter(obstacle -> !obstacle.isEmpty())
                    .map(obstacle -> new ReplicaWait.Problem(turn.replica, "cannot be restarted: " + obstacle, 0));
        });
        replicas.failOnExit();
        return Objects.requireNonNull(latest.get());
    }

    private Turn next(List<Component> remaining) throws InterruptedException {
        ServiceKind kind = RestartRules.next(remaining, List.of()).kind();
        Map<Component, Turn> turns = new HashMap<>();
        for (Component replica : remaining.stream().filter(one -> one.kind() == kind).toList()) {
            turns.put(replica, ask(replica));
        }
        List<Component> leaders = turns.values().stream().filter(Turn::leads).map(Turn::replica).toList();
        return Objects.requireNonNull(turns.get(RestartRules.next(remaining, leaders)));
    }

    /** A replica that is down has nothing to hand over. One that is ready must say whether it can be spared. */
    private Turn ask(Component replica) throws InterruptedException {
        try {
            JsonNode info = JsonMapper.shared().readTree(replicas.info(replica));
            return new Turn(replica, replica.count() > 1 && info.path("role").asString("").equals("leader"),
                    info.path("restartObstacle").asString(""));
        } catch (IOException | JacksonException e) {
            return new Turn(replica, false,
                    wait.problem(replica).isPresent() ? "" : "its role is unknown (" + e.getMessage() + ")");
        }
    }

    private void restart(Turn turn, Listener listener) throws IOException, InterruptedException {
        Component replica = turn.replica;
        RestartRules.interruption(replica, replica.count() - 1)
                .ifPresent(effect -> progress.line("Warning: restarting " + replica.name() + " " + effect + "."));
        listener.replacing(replica.name(), turn.leads);
        long startNanos = System.nanoTime();
        listener.replaced(progress.step(replicas.title(replica, turn.leads), step -> {
            replicas.restart(replica);
            long stoppedNanos = System.nanoTime();
            wait.ready(limit, List.of(replica),
                    terminal.interactive() ? ReplicaWait.detailOf(step) : ReplicaWait.lines(progress));
            return new Step(replica.name(), turn.leads, Duration.ofNanos(stoppedNanos - startNanos),
                    Duration.ofNanos(System.nanoTime() - stoppedNanos));
        }));
    }
}

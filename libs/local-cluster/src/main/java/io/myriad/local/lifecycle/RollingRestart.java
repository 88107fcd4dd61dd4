package io.myriad.local.lifecycle;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Cluster.ProcessSpec;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.process.Supervisor;
import io.myriad.terminal.UserError;

/**
 * Replaces the processes of a running cluster with the current build, one at a time: stores, API servers, controllers,
 * schedulers and simulators. A process stops only when the whole control plane is ready and all members of the store
 * have caught up. The caller holds the cluster's lock.
 */
public final class RollingRestart {
    private final Session session;
    private final ClusterState state;
    private final Cluster cluster;
    private final Supervisor supervisor;
    private final Lifecycle lifecycle;
    private final ServiceWait wait;
    /** The number of process exits that are accounted for. A further one ends the rolling restart. */
    private int exits;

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

    public RollingRestart(Session session, ClusterState state) {
        this.session = session;
        this.state = state;
        this.cluster = state.cluster();
        this.supervisor = cluster.directory().supervisor();
        this.lifecycle = new Lifecycle(session, state);
        this.wait = new ServiceWait(cluster, session);
    }

    /**
     * Replaces all processes.
     *
     * @param limit how long to wait for a process that is neither ready nor making progress
     * @throws UserError with the cause, if the limit passes or a process exits by itself
     */
    public void run(Duration limit, Listener listener) throws IOException, InterruptedException {
        run(cluster.components().toList(), limit, listener);
    }

    /** Replaces only the processes of the given instances. */
    public void run(List<Component> components, Duration limit, Listener listener)
            throws IOException, InterruptedException {
        Renewal.run(session, state);
        ServiceCheck.run(session, cluster, cluster.components().map(Component::kind));
        lifecycle.writeBootstrapObjects(false); // a new build may need further roles
        exits = supervisor.exits().size();
        List<Component> remaining = new ArrayList<>(components);
        try {
            while (!remaining.isEmpty()) {
                List<Component> leaders = awaitLeaders(RestartRules.next(remaining, List.of()).kind(), limit);
                Component next = RestartRules.next(remaining, leaders);
                remaining.removeAll(cluster.process(next).components());
                replace(next, leaders.contains(next), limit, listener);
            }
        } catch (UserError e) {
            throw new UserError("the rolling restart stopped: " + e.getMessage()
                    + (remaining.isEmpty() ? "" : "\nNot restarted: " + Lifecycle.names(remaining) + ".")
                    + "\nRun it again when '" + cluster.command("status") + "' shows all services as ready; '"
                    + cluster.command("restart COMPONENT") + "' restarts one regardless of the others.", e);
        }
    }

    /** Waits until the control plane can spare a process, and returns a service's leaders then. */
    private List<Component> awaitLeaders(ServiceKind kind, Duration limit) throws IOException, InterruptedException {
        List<Component> controlPlane = cluster.components()
                .filter(component -> component.kind() != ServiceKind.HOLLOW_NODES).toList();
        List<Component> leaders = new ArrayList<>();
        wait.until(limit, exits, wait.lines(),
                () -> wait.firstProblem(controlPlane).or(() -> readLeaders(kind, leaders)));
        wait.failOnExit(exits);
        return leaders;
    }

    private Optional<ServiceWait.Problem> readLeaders(ServiceKind kind, List<Component> leaders) {
        leaders.clear();
        for (Component component : cluster.components(kind).toList()) {
            try {
                Optional<String> gauge = component.leaderGauge();
                if (gauge.isPresent() && wait.management(component).readGauge(gauge.get())) {
                    leaders.add(component);
                }
            } catch (IOException e) {
                return Optional.of(new ServiceWait.Problem(component, "cannot read its role: " + e.getMessage()));
            }
        }
        return Optional.empty();
    }

    private void replace(Component component, boolean leads, Duration limit, Listener listener)
            throws IOException, InterruptedException {
        ProcessSpec process = cluster.process(component);
        boolean newBuild = lifecycle.hasOtherBuild(process);
        lifecycle.warnOfInterruption(component, true, component.count() - 1);
        listener.replacing(process.name(), leads);
        long startNanos = System.nanoTime();
        String title = "Restarting " + process.name() + (leads ? " (leader)" : "")
                + (newBuild ? " with the new build" : "");
        listener.replaced(session.progress().step(title, step -> {
            lifecycle.restartProcess(process, true);
            long stoppedNanos = System.nanoTime();
            exits = supervisor.exits().size();
            lifecycle.awaitProcess(process, limit, exits, step);
            return new Step(process.name(), leads, Duration.ofNanos(stoppedNanos - startNanos),
                    Duration.ofNanos(System.nanoTime() - stoppedNanos));
        }));
    }
}

package io.myriad.bench.upgrade;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.ServerUsage;
import io.myriad.bench.Waiting;
import io.myriad.bench.local.LocalCluster;
import io.myriad.control.client.ApiRequest;
import io.myriad.local.client.Management;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.LocalRestart;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.process.ProcessExit;
import io.myriad.local.process.Supervisor;
import io.myriad.local.rolling.RollingRestart;
import io.myriad.terminal.UserError;

/** Replaces the processes of a cluster of this machine: by a rolling restart, or by killing each in turn. */
final class LocalReplacer implements Replacer {
    private final Session session;
    private final Cluster cluster;
    private final Supervisor supervisor;
    private final List<Component> members;
    private final boolean kill;
    private final Duration limit;
    private final ExpiredWatches expiredWatches;

    LocalReplacer(Session session, Cluster cluster, boolean kill, Duration limit) {
        this.session = session;
        this.cluster = cluster;
        this.supervisor = cluster.directory().supervisor();
        this.members = cluster.components(ServiceKind.STORE).toList();
        this.kill = kill;
        this.limit = limit;
        this.expiredWatches = new ExpiredWatches(cluster);
        if (members.size() < 3 || cluster.apiServerUrls().size() < 2) {
            throw new UserError(
                    "this load needs a replicated cluster. Omit --kubeconfig, or use: myriad create cluster "
                            + String.join(" ", UpgradeLoad.CLUSTER_FLAGS));
        }
    }

    @Override
    public void replaceAll(Observer observer) throws IOException, InterruptedException {
        try (Clusters.Lock _ = session.clusters().lock(cluster.name())) {
            if (kill) {
                killAll(observer);
            } else {
                restartAll(observer);
            }
        }
    }

    private void restartAll(Observer observer) throws IOException, InterruptedException {
        LocalRestart.all(session, ClusterState.read(cluster.directory()), cluster.version(), limit,
                new RollingRestart.Listener() {
                    @Override
                    public void replacing(String process, boolean leads) {
                        try {
                            Component component = cluster.requireComponent(process);
                            expiredWatches.stopping(component);
                            observer.replacing(component.kind(), leads);
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                            throw new UserError("interrupted", e);
                        }
                    }

                    @Override
                    public void replaced(RollingRestart.Step step) {
                        observer.replaced(step.process() + " ready", step.ready());
                    }
                });
    }

    private void killAll(Observer observer) throws IOException, InterruptedException {
        for (Component component : cluster.components().toList()) {
            disrupt("Killing ", component, observer, " ready",
                    () -> supervisor.restart(component.name(), "kill requested", Duration.ZERO));
        }
        Component member = members.getLast();
        List<String> command = session.java().get().of(cluster.process(member), cluster);
        disrupt("Deleting the data of ", member, observer, " redundant after losing its data", () -> {
            supervisor.remove(member.name(), Duration.ZERO);
            ClusterDirectory.delete(cluster.directory().data().resolve(member.name()));
            supervisor.define(member.name(), command);
            supervisor.start();
        });
    }

    private interface Fault {
        void inject() throws IOException;
    }

    private void disrupt(String verb, Component component, Observer observer, String outcome, Fault fault)
            throws IOException, InterruptedException {
        for (Component other : cluster.components().toList()) {
            awaitRecovery(other);
        }
        Optional<String> gauge = component.leaderGauge();
        boolean leads = gauge.isPresent()
                && ServerUsage.sum(new LocalCluster(cluster).metrics(component), gauge.get()) > 0;
        expiredWatches.stopping(component);
        observer.replacing(component.kind(), leads);
        observer.replaced(component.name() + outcome,
                session.progress().step(verb + component.name() + (leads ? " (leader)" : ""), _ -> {
                    long startNanos = System.nanoTime();
                    fault.inject();
                    awaitRecovery(component);
                    return Duration.ofNanos(System.nanoTime() - startNanos);
                }));
        if (leads) {
            // Otherwise the standby could be killed before the Lease has expired.
            await(component, "has no successor", () -> cluster.components(component.kind())
                    .anyMatch(replica -> management(replica).isGaugeSet(gauge.orElseThrow())));
        }
    }

    /** Waits until a process is ready and, if it is a member of the store, votes and has caught up. */
    private void awaitRecovery(Component component) throws InterruptedException {
        await(component, "is not ready", management(component)::isReady);
        if (component.kind() == ServiceKind.STORE) {
            long committed = highest("committedIndex").orElse(0);
            await(component, "has not caught up", () -> {
                Map<?, ?> status = raft(component);
                return !"learner".equals(status.get("role")) && status.get("appliedIndex") instanceof Number applied
                        && applied.longValue() >= committed;
            });
        }
    }

    private void await(Component component, String problem, BooleanSupplier condition) throws InterruptedException {
        if (!Waiting.until(limit, condition)) {
            throw new UserError(component.name() + " " + problem + "; --timeout raises the time limit");
        }
    }

    @Override
    public ClusterProcesses processes() {
        List<Long> pids = new ArrayList<>();
        try {
            for (String name : supervisor.names()) {
                supervisor.process(name).ifPresent(process -> pids.add(process.pid()));
            }
        } catch (IOException _) {
            pids.clear(); // The figures are then reported as unknown.
        }
        return new ClusterProcesses(pids);
    }

    @Override
    public OptionalLong storeTerm() {
        return highest("term");
    }

    @Override
    public OptionalLong crashes() throws IOException {
        return OptionalLong.of(supervisor.exits().stream().filter(ProcessExit::isFailure).count());
    }

    @Override
    public OptionalLong expiredWatches() {
        return expiredWatches.total();
    }

    private OptionalLong highest(String field) {
        return members.stream()
                .mapToLong(member -> raft(member).get(field) instanceof Number number ? number.longValue() : -1)
                .filter(value -> value >= 0).max();
    }

    /** Returns a member's Raft status; empty if it does not respond. */
    private Map<?, ?> raft(Component member) {
        try {
            return JsonMapper.shared().readValue(management(member).read("raft", ApiRequest.JSON), Map.class);
        } catch (IOException e) {
            return Map.of();
        }
    }

    private Management management(Component component) {
        return Management.of(cluster, component);
    }
}

package io.myriad.local.lifecycle;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.TransportException;
import io.myriad.files.FileErrors;
import io.myriad.local.client.Management;
import io.myriad.local.client.NodeCount;
import io.myriad.local.client.Polling;
import io.myriad.local.client.PoolReadiness;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.AllInOneArguments;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Cluster.ProcessSpec;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.kubeconfig.KubeconfigFile;
import io.myriad.local.process.Supervisor;
import io.myriad.local.rolling.ReplicaWait;
import io.myriad.local.rolling.RestartRules;
import io.myriad.local.settings.ClusterSize;
import io.myriad.model.pool.NodeSizes;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Starts, restarts and deletes a cluster. The caller holds the cluster's lock.
 *
 * <p>To save time, the all-in-one process is started before its arguments are written, and the user's certificate is
 * issued while the services start.
 */
public final class Lifecycle {
    /** The grace period for a service to shut down. The store needs the longest, to write its snapshot. */
    public static final Duration STOP_GRACE = Duration.ofSeconds(20);
    /** The timeout for an API server to become ready, unless {@code --wait} is longer. */
    private static final Duration API_LIMIT = Duration.ofMinutes(2);

    private final Session session;
    private final Progress progress;
    private final Cluster cluster;
    private final Supervisor supervisor;
    private final List<List<Component>> stages;
    private ClusterState state;
    private boolean contextMerged;
    private boolean keepsContext;
    /** The background task that issues the user's certificate; already complete if none is needed. */
    private volatile FutureTask<@Nullable Void> user = done();

    public Lifecycle(Session session, ClusterState state) {
        this.session = session;
        this.progress = session.progress();
        this.state = state;
        this.cluster = state.cluster();
        this.stages = StartOrder.of(cluster);
        this.supervisor = cluster.directory().supervisor();
    }

    public String clusterName() {
        return cluster.name();
    }

    private Launcher launcher() {
        return new Launcher(session, state);
    }

    private static FutureTask<@Nullable Void> done() {
        FutureTask<@Nullable Void> task = new FutureTask<>(() -> null);
        task.run();
        return task;
    }

    /**
     * Starts all processes and merges the kubeconfig. Returns when the API server and, within the limit, all nodes are
     * ready.
     *
     * @param moved whether the stored {@code cluster-info} may have an outdated API server address for joining nodes
     */
    public void start(Duration waitLimit, boolean moved) throws IOException, InterruptedException {
        LocalProbes probes = LocalProbes.fromNow(cluster);
        warnOfNodeSizes();
        cluster.extraFlags().warnings().forEach(warning -> progress.line("Warning: " + warning));
        progress.step("Generating certificates", step -> {
            boolean started = false;
            try {
                startProcesses(moved);
                started = true;
                return "";
            } finally {
                if (!started) {
                    Thread.interrupted(); // Clear the interrupt, which would abort the cleanup too.
                    supervisor.stop(cluster.stopOrder(), Duration.ZERO);
                }
            }
        });
        if (waitLimit.isPositive() && cluster.size().nodes() > 0) {
            Thread.ofPlatform().daemon().name("client-warm-up").start(this::warmUpClient);
        }
        awaitReady(probes, waitLimit);
    }

    /** Starts all processes as {@link #start} does, but leaves the user's kubeconfig as it is. */
    void startKeepingContext(Duration waitLimit) throws IOException, InterruptedException {
        keepsContext = true;
        start(waitLimit, false);
    }

    /** Resumes a start that was interrupted or timed out. */
    public void resume(Duration waitLimit) throws IOException, InterruptedException {
        issueUser();
        awaitReady(LocalProbes.fromNow(cluster), waitLimit);
    }

    /**
     * Frees the space of a clone's snapshot once all members have imported it. The empty file stays until the next
     * start, since the store would be restarted if its flags changed.
     */
    public void releaseInitialSnapshot() throws IOException, InterruptedException {
        LocalProbes.fromNow(cluster).awaitReady(API_LIMIT, cluster.components(ServiceKind.STORE).toList(),
                ReplicaWait.lines(progress));
        Files.write(cluster.directory().initialSnapshot(), new byte[0]);
    }

    /** Whether all services report that they are ready. */
    public boolean isReady() {
        return cluster.components()
                .allMatch(component -> Management.of(cluster, component).isReady());
    }

    private void issueUser() {
        user = new FutureTask<>(() -> {
            cluster.directory().pki().ensureUser(cluster.certificates(), session.clock());
            return null;
        });
        Thread.ofPlatform().daemon().name("user-certificate").start(user);
    }

    /** Initializes Netty and TLS while the services start, so that waiting for the nodes does not pay for it. */
    private void warmUpClient() {
        try (ApiClient client = AdminClients.of(cluster)) {
            NodeCount.of(client);
        } catch (IOException | StatusException | TransportException e) {
            // Usually the API server does not listen yet. Real failures are reported by the requests that follow.
        }
    }

    private void startProcesses(boolean moved) throws IOException {
        cluster.directory().prepare();
        launcher().defineOnly(stages.getFirst());
        AllInOneArguments.reset(cluster.directory());
        if (cluster.size().inOneProcess()) {
            supervisor.start();
        }
        cluster.directory().pki().ensureServices(cluster.certificates(), session.clock());
        issueUser();
        launcher().writeBootstrapObjects(moved);
        launcher().writeArguments();
        if (!cluster.size().inOneProcess()) {
            supervisor.start();
        }
    }

    private void awaitReady(LocalProbes probes, Duration waitLimit) throws IOException, InterruptedException {
        List<Component> servers = cluster.components(ServiceKind.APISERVER).filter(stages.getFirst()::contains)
                .toList();
        try {
            awaitApi(probes, waitLimit.compareTo(API_LIMIT) > 0 ? waitLimit : API_LIMIT, servers);
            awaitLoadBalancer(probes);
            awaitUser();
            // Merge while the nodes start, but no earlier: a cluster that fails to start must not change the current
            // context.
            if (!keepsContext) {
                mergeContext();
            }
            if (waitLimit.isPositive()) {
                for (List<Component> stage : stages.subList(1, stages.size())) {
                    launcher().launch(stage);
                    awaitReplicas(probes, waitLimit, stage);
                }
            }
        } finally {
            // The cluster must become complete even if nobody waits for it any longer.
            launcher().launch(cluster.components().toList());
        }
        if (waitLimit.isPositive()) {
            awaitReplicas(probes, waitLimit,
                    stages.getFirst().stream().filter(other -> !servers.contains(other)).toList());
            awaitNodes(probes, waitLimit);
        }
    }

    /**
     * Merges the cluster's context into the user's kubeconfig. A failure is only reported, since the cluster itself
     * works.
     */
    private void mergeContext() throws IOException {
        String own = Files.readString(cluster.directory().pki().kubeconfig(Pki.Identity.ADMIN));
        try {
            new KubeconfigFile(state.kubeconfig()).merge(own);
            contextMerged = true;
        } catch (IOException e) {
            notMerged(FileErrors.describe(e));
        }
    }

    /** Says whether the start has changed kubectl's current context. */
    public String contextMessage() {
        return contextMerged
                ? "Set kubectl's context to \"" + cluster.contextName() + "\"."
                : "kubectl's context is unchanged.";
    }

    private void warnOfNodeSizes() {
        NodeSizes.warnings(cluster.size().pools().all(), cluster.defaultNodeResources())
                .forEach(warning -> progress.line("Warning: " + warning));
    }

    private void notMerged(String reason) {
        progress.line("Cannot add the cluster to " + state.kubeconfig() + ": " + reason
                + "\nTo get its kubeconfig: myriad get kubeconfig --name " + cluster.name());
    }

    private void awaitUser() throws IOException, InterruptedException {
        try {
            user.get();
        } catch (ExecutionException e) {
            throw new IOException("cannot issue the user's certificate: " + e.getCause(), e);
        }
    }

    private void awaitApi(LocalProbes probes, Duration limit, List<Component> servers)
            throws IOException, InterruptedException {
        progress.step("Starting " + summary(), step -> {
            if (cluster.size().inOneProcess()) {
                // Poll a file first: HTTP requests would slow down a process that is still starting.
                awaitApplied(limit, probes);
            }
            await(limit, probes, servers, step);
            return "";
        });
    }

    private void awaitLoadBalancer(LocalProbes probes) throws IOException, InterruptedException {
        if (cluster.ports().loadBalancer().isPresent()) {
            Polling.until(Cluster.LOAD_BALANCER + " does not listen", API_LIMIT, () -> {
                probes.failOnExit();
                new Socket(cluster.listen(), cluster.ports().loadBalancer().orElseThrow()).close();
                return true;
            });
        }
    }

    /** Starts an instance that has been added to the cluster, and waits until it is ready. */
    void add(Component component, Duration limit) throws IOException, InterruptedException {
        progress.step("Starting " + component.name(), step -> {
            LocalProbes probes = LocalProbes.fromNow(cluster);
            launcher().launch(List.of(component));
            awaitProcess(cluster.process(component), limit, probes, step);
            return "";
        });
    }

    private void awaitReplicas(LocalProbes probes, Duration limit, List<Component> replicas)
            throws IOException, InterruptedException {
        progress.step("Waiting for " + names(replicas), step -> {
            await(limit.plus(longestNodeStart()), probes, replicas, step);
            return "";
        });
    }

    private void await(Duration limit, LocalProbes probes, List<Component> components, Progress.Step step)
            throws IOException, InterruptedException {
        probes.awaitReady(limit, components, ReplicaWait.detailOf(step));
    }

    static String names(List<Component> components) {
        return components.stream().map(Component::name).collect(Collectors.joining(", "));
    }

    private void awaitNodes(LocalProbes probes, Duration limit) throws IOException, InterruptedException {
        int wanted = cluster.size().nodes();
        if (wanted == 0) {
            return;
        }
        NodeCount count = progress.step("Waiting for " + nodes(wanted) + " to be ready", step -> {
            try (ApiClient client = AdminClients.of(cluster)) {
                NodeCount all = pollNodes(client, probes, limit.plus(longestNodeStart()), step);
                if (all.ready() < all.total()) {
                    step.endAs("Ready nodes: " + all.ready() + " of " + all.total());
                }
                return all;
            }
        });
        if (count.ready() < count.total()) {
            progress.line("Did not wait for " + nodes(count.total() - count.ready())
                    + " in an outage or outside the pools. To end all outages: "
                    + cluster.command("nodes recover --all"));
        }
    }

    /** Waits until each node of the pools is ready or in an outage, and then counts all nodes. */
    private NodeCount pollNodes(ApiClient client, LocalProbes probes, Duration limit, Progress.Step step)
            throws IOException, InterruptedException {
        PoolReadiness readiness = new PoolReadiness(client, cluster.size().pools());
        int wanted = cluster.size().nodes();
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        int ready = 0;
        while (true) {
            long startNanos = System.nanoTime();
            String problem = "";
            try {
                ready = readiness.settled();
                if (ready >= wanted) {
                    return NodeCount.of(client);
                }
            } catch (StatusException | TransportException e) {
                // A busy API server responds late, or closes connections with a slow handshake.
                problem = " (" + e.getMessage() + ")";
            }
            step.detail("(" + ready + ")");
            probes.failOnExit();
            if (System.nanoTime() > deadlineNanos) {
                throw new UserError("after " + limit.toSeconds() + " s only " + ready + " of "
                        + nodes(wanted) + " are ready" + problem
                        + probes.logTail(cluster.components(ServiceKind.HOLLOW_NODES).findFirst().orElseThrow()));
            }
            ReplicaWait.pauseAfterPoll(startNanos);
        }
    }

    /** Stops all processes in reverse dependency order. */
    public void stop(Duration grace) throws IOException, InterruptedException {
        progress.step("Stopping processes", step -> {
            supervisor.stop(cluster.stopOrder(), grace);
            return "";
        });
    }

    /** Removes processes, data and kubeconfig entries, regardless of the cluster's state. */
    public void delete(Optional<Path> otherKubeconfig) throws IOException, InterruptedException {
        progress.step("Deleting cluster \"" + cluster.name() + "\"", step -> {
            deleteQuietly(otherKubeconfig);
            return "";
        });
    }

    /** Deletes the cluster without progress output. */
    public void deleteQuietly(Optional<Path> otherKubeconfig) throws IOException {
        try {
            // Wait for the certificate task, which would otherwise write into the deleted directory.
            user.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            // The certificate is no longer needed.
        }
        // No grace period: the data is deleted anyway.
        supervisor.stop(cluster.stopOrder(), Duration.ZERO);
        session.clusters().delete(cluster.name());
        Thread.interrupted(); // Finish despite an interrupt: without the directory, no command would clean up the kubeconfig.
        removeContext(session, state.kubeconfig(), cluster.contextName());
        if (otherKubeconfig.isPresent()) {
            removeContext(session, otherKubeconfig.get().toAbsolutePath(), cluster.contextName());
        }
    }

    /** Removes a cluster's entries from a kubeconfig. If that fails, prints how to remove them manually. */
    public static void removeContext(Session session, Path kubeconfig, String context) {
        String reason;
        try {
            new KubeconfigFile(kubeconfig).remove(context);
            return;
        } catch (IOException e) {
            reason = FileErrors.describe(e);
        }
        session.progress()
                .line("Cannot remove \"" + context + "\" from " + kubeconfig + ": " + reason
                        + "\nTo remove it later: kubectl config delete-context " + context
                        + "; kubectl config delete-cluster " + context + "; kubectl config delete-user " + context);
    }

    /** Restarts one service and, unless the limit is zero, waits until it is ready again. */
    public void restart(Component component, boolean gracefully, Duration waitLimit)
            throws IOException, InterruptedException {
        ProcessSpec process = cluster.process(component);
        Renewal.run(session, state);
        // Check all services of the process, since it applies every change to its arguments.
        ServiceCheck.run(session, cluster, process.components().stream().map(Component::kind));
        if (component.kind() == ServiceKind.HOLLOW_NODES) {
            warnOfNodeSizes();
        }
        restart(component, process.components().size() == 1 || !gracefully || launcher().hasOtherBuild(process),
                gracefully,
                waitLimit);
    }

    /** Restarts the process of an instance gracefully, without checking its configuration. */
    void restartWhole(Component component, Duration waitLimit) throws IOException, InterruptedException {
        restart(component, true, true, waitLimit);
    }

    private void restart(Component component, boolean whole, boolean gracefully, Duration waitLimit)
            throws IOException, InterruptedException {
        ProcessSpec process = cluster.process(component);
        boolean alone = process.components().size() == 1;
        boolean newBuild = launcher().hasOtherBuild(process);
        String title = "Restarting " + component.name()
                + (alone || !whole ? "" : " and everything else in " + process.name())
                + (newBuild ? " with the new build" : "");
        warnOfInterruption(component, whole, (int) cluster.components(component.kind())
                .filter(other -> !other.equals(component) && Management.of(cluster, other).isReady()).count());
        progress.step(title, step -> {
            if (whole) {
                launcher().restart(process, gracefully);
            } else {
                state = state.withRestart(component);
                state.write();
                launcher().writeArguments();
                awaitApplied(API_LIMIT, LocalProbes.fromNow(cluster));
            }
            if (waitLimit.isPositive()) {
                awaitProcess(process, waitLimit, LocalProbes.fromNow(cluster), step);
            }
            return "";
        });
    }

    /** Warns if no other instance takes over while one restarts, alone or with its whole process. */
    private void warnOfInterruption(Component component, boolean whole, int readyOthers) {
        Optional<String> interruption = whole && cluster.size().inOneProcess()
                ? Optional.of(Cluster.ALL_IN_ONE + " interrupts all services")
                : RestartRules.interruption(component, readyOthers).map(effect -> component.name() + " " + effect);
        interruption.ifPresent(text -> progress.line("Warning: restarting " + text + "."));
    }

    /** Waits until all services of a restarted process are ready. */
    private void awaitProcess(ProcessSpec process, Duration limit, LocalProbes probes, Progress.Step step)
            throws IOException, InterruptedException {
        if (cluster.size().inOneProcess()) {
            awaitApplied(limit, probes);
        }
        probes.awaitReady(limit, process.components(),
                session.terminal().interactive() ? ReplicaWait.detailOf(step) : ReplicaWait.lines(progress));
    }

    /** Waits until the all-in-one process has applied the current generation of its arguments. */
    private void awaitApplied(Duration limit, LocalProbes probes) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        while (AllInOneArguments.appliedGeneration(cluster.directory()) < state.generation()) {
            probes.failOnExit();
            if (System.nanoTime() > deadlineNanos) {
                throw new UserError(Cluster.ALL_IN_ONE + " did not apply its new configuration within "
                        + limit.toSeconds() + " s" + probes.logTail(Cluster.ALL_IN_ONE));
            }
            Thread.sleep(ReplicaWait.POLL_INTERVAL);
        }
        Optional<String> failure = AllInOneArguments.failure(cluster.directory());
        if (failure.isPresent()) {
            throw new UserError(failure.get());
        }
    }

    /** Runs the simulators with the cluster's current pools and, unless the limit is zero, waits for the nodes. */
    void restartSimulators(String title, Duration waitLimit) throws IOException, InterruptedException {
        List<Component> simulators = cluster.components(ServiceKind.HOLLOW_NODES).toList();
        warnOfNodeSizes();
        progress.step(title, step -> {
            launcher().writeBootstrapObjects(false); // the first simulator adds the kind Stage
            launcher().writeArguments();
            if (cluster.size().inOneProcess()) {
                awaitApplied(API_LIMIT, LocalProbes.fromNow(cluster));
                return "";
            }
            List<String> defined = supervisor.names();
            for (Component simulator : simulators) {
                launcher().define(cluster.process(simulator));
            }
            supervisor.start();
            for (Component simulator : simulators) {
                if (defined.contains(simulator.name())) {
                    supervisor.restart(simulator.name(), "number of nodes changed", STOP_GRACE);
                }
            }
            return "";
        });
        if (waitLimit.isPositive()) {
            LocalProbes probes = LocalProbes.fromNow(cluster);
            // A simulator is ready once it has also updated its Nodes and their ResourceSlices.
            probes.awaitReady(waitLimit.plus(longestNodeStart()), simulators, ReplicaWait.lines(progress));
            awaitNodes(probes, waitLimit);
        }
    }

    /** Returns the longest time that a pool's nodes take to become ready, which does not count against a limit. */
    private Duration longestNodeStart() {
        return cluster.size().pools().all().stream().filter(pool -> pool.count() > 0)
                .map(pool -> pool.template().readyAfter()).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /** Describes the cluster, such as "store, API server, controllers, scheduler and 10 nodes". */
    private String summary() {
        ClusterSize size = cluster.size();
        List<String> parts = new ArrayList<>();
        parts.add(counted(size.stores(), "store", "stores"));
        parts.add(counted(size.apiservers(), "API server", "API servers"));
        if (size.controllers() > 0) {
            parts.add(counted(size.controllers(), "controllers", "controller replicas"));
        }
        if (size.schedulers() > 0) {
            parts.add(counted(size.schedulers(), "scheduler", "schedulers"));
        }
        if (size.nodes() > 0) {
            parts.add(nodes(size.nodes()));
        }
        String last = parts.removeLast();
        return String.join(", ", parts) + " and " + last;
    }

    private static String counted(int count, String one, String several) {
        return count == 1 ? one : count + " " + several;
    }

    public static String nodes(int count) {
        return count == 1 ? "1 node" : count + " nodes";
    }
}

package io.myriad.local.lifecycle;

import java.io.IOException;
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
import io.myriad.files.TextFile;
import io.myriad.local.client.Management;
import io.myriad.local.client.NodeCount;
import io.myriad.local.client.PoolReadiness;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.AllInOneArguments;
import io.myriad.local.cluster.BootstrapObjects;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Cluster.ProcessSpec;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Port;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.kubeconfig.KubeconfigFile;
import io.myriad.local.process.ProcessExit;
import io.myriad.local.process.Supervisor;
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
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    /** The pause after a poll, as a multiple of the poll's duration. */
    private static final int POLL_SHARE = 4;
    private static final int LOG_TAIL_LINES = 15;

    private final Session session;
    private final Progress progress;
    private final Cluster cluster;
    private final Supervisor supervisor;
    private ClusterState state;
    private boolean contextMerged;
    /** The background task that issues the user's certificate; already complete if none is needed. */
    private volatile FutureTask<@Nullable Void> user = done();

    public Lifecycle(Session session, ClusterState state) {
        this.session = session;
        this.progress = session.progress();
        this.state = state;
        this.cluster = state.cluster();
        this.supervisor = cluster.directory().supervisor();
    }

    public String clusterName() {
        return cluster.name();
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
        int exits = supervisor.exits().size();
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
        awaitReady(exits, waitLimit);
    }

    /** Resumes a start that was interrupted or timed out. */
    public void resume(Duration waitLimit) throws IOException, InterruptedException {
        issueUser();
        awaitReady(supervisor.exits().size(), waitLimit);
    }

    /**
     * Frees the space of a clone's snapshot once all members have imported it. The empty file stays until the next
     * start, since the store would be restarted if its flags changed.
     */
    public void releaseInitialSnapshot() throws IOException, InterruptedException {
        await(API_LIMIT, supervisor.exits().size(), cluster.components(ServiceKind.STORE).toList());
        Files.write(cluster.directory().initialSnapshot(), new byte[0]);
    }

    /** Whether all services report that they are ready. */
    public boolean isReady() {
        return cluster.components()
                .allMatch(component -> new Management(cluster.port(component, Port.MANAGEMENT)).isReady());
    }

    private void issueUser() {
        user = new FutureTask<>(() -> {
            cluster.directory().pki().ensureUser(cluster.certificates(), session.clock(),
                    session.clusters().userKey()::keys);
            return null;
        });
        Thread.ofPlatform().daemon().name("user-certificate").start(user);
    }

    /** Initializes Netty and TLS while the services start, so that waiting for the nodes does not pay for it. */
    private void warmUpClient() {
        try {
            awaitUser();
            try (ApiClient client = AdminClients.of(cluster)) {
                NodeCount.of(client);
            }
        } catch (IOException | InterruptedException | StatusException | TransportException e) {
            // Usually the API server does not listen yet. Real failures are reported by the requests that follow.
        }
    }

    private void startProcesses(boolean moved) throws IOException {
        cluster.directory().prepare();
        defineProcesses();
        AllInOneArguments.reset(cluster.directory());
        if (cluster.size().inOneProcess()) {
            supervisor.start();
        }
        cluster.directory().pki().ensureServices(cluster.certificates(), session.clock());
        issueUser();
        writeBootstrapObjects(moved);
        writeArguments();
        if (!cluster.size().inOneProcess()) {
            supervisor.start();
        }
    }

    private void writeBootstrapObjects(boolean moved) throws IOException {
        BootstrapObjects.write(cluster.directory().bootstrapObjects(), cluster.directory().pki(), cluster.version(),
                cluster.apiServerUrls().getFirst(), cluster.serviceRange(), moved, cluster.size().simulators() > 0);
    }

    private void awaitReady(int exits, Duration waitLimit) throws IOException, InterruptedException {
        awaitApi(exits, waitLimit.compareTo(API_LIMIT) > 0 ? waitLimit : API_LIMIT);
        awaitUser();
        // Merge while the nodes start, but no earlier: a cluster that fails to start must not change the current
        // context.
        mergeContext();
        if (waitLimit.isPositive()) {
            awaitReplicas(exits, waitLimit.plus(longestNodeStart()));
            awaitNodes(exits, waitLimit);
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

    private void defineProcesses() throws IOException {
        JavaCommand java = session.java().get();
        for (ProcessSpec process : cluster.processes()) {
            supervisor.define(process.name(), java.of(process, cluster));
        }
    }

    private void awaitApi(int exits, Duration limit) throws IOException, InterruptedException {
        progress.step("Starting " + summary(), step -> {
            if (cluster.size().inOneProcess()) {
                // Poll a file first: HTTP requests would slow down a process that is still starting.
                awaitApplied(limit, exits);
            }
            await(limit, exits, cluster.components(ServiceKind.APISERVER).toList());
            return "";
        });
    }

    private void awaitReplicas(int exits, Duration limit) throws IOException, InterruptedException {
        List<Component> others = cluster.components().filter(component -> component.kind() != ServiceKind.APISERVER)
                .toList();
        progress.step("Waiting for " + others.stream().map(Component::name).collect(Collectors.joining(", ")), step -> {
            await(limit, exits, others);
            return "";
        });
    }

    private void awaitNodes(int exits, Duration limit) throws IOException, InterruptedException {
        int wanted = cluster.size().nodes();
        if (wanted == 0) {
            return;
        }
        NodeCount count = progress.step("Waiting for " + nodes(wanted) + " to be ready", step -> {
            try (ApiClient client = AdminClients.of(cluster)) {
                NodeCount all = pollNodes(client, exits, limit.plus(longestNodeStart()), step);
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
    private NodeCount pollNodes(ApiClient client, int exits, Duration limit, Progress.Step step)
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
            failOnExit(exits);
            if (System.nanoTime() > deadlineNanos) {
                throw new UserError("after " + limit.toSeconds() + " s only " + ready + " of "
                        + nodes(wanted) + " are ready" + problem
                        + logTail(cluster.components(ServiceKind.HOLLOW_NODES).findFirst().orElseThrow()));
            }
            pauseAfterPoll(startNanos);
        }
    }

    /** Pauses in proportion to the poll's duration, so that polling leaves the CPU to the starting services. */
    private static void pauseAfterPoll(long startNanos) throws InterruptedException {
        long pauseNanos = (System.nanoTime() - startNanos) * POLL_SHARE;
        Thread.sleep(Duration.ofNanos(Math.max(POLL_INTERVAL.toNanos(), pauseNanos)));
    }

    /** Waits until the services are ready. Fails early if a process exits. */
    private void await(Duration limit, int exits, List<Component> components)
            throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        for (Component component : components) {
            Management management = new Management(cluster.port(component, Port.MANAGEMENT));
            for (long startNanos = System.nanoTime(); !management.isReady(); startNanos = System.nanoTime()) {
                failOnExit(exits);
                if (System.nanoTime() > deadlineNanos) {
                    throw new UserError(component.name() + " is not ready after " + limit.toSeconds() + " s"
                            + management.problem().map(problem -> " (" + problem + ")").orElse("")
                            + logTail(component));
                }
                pauseAfterPoll(startNanos);
            }
        }
    }

    private void failOnExit(int before) throws IOException {
        List<ProcessExit> exits = supervisor.exits();
        if (exits.size() > before) {
            ProcessExit exit = exits.get(before);
            throw new UserError(exit.name() + " exited: " + exit.cause() + logTail(exit.name()));
        }
    }

    private String logTail(Component component) throws IOException {
        return logTail(cluster.process(component).name());
    }

    private String logTail(String process) throws IOException {
        Path log = cluster.directory().log(process);
        if (!Files.exists(log)) {
            return "";
        }
        List<String> lines = Files.readAllLines(log);
        List<String> tail = lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size());
        return tail.stream().map(line -> "\n  " + line)
                .collect(Collectors.joining("", "\nLast lines of " + process + ".log:", ""));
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
        boolean alone = process.components().size() == 1;
        JavaCommand java = session.java().get();
        // A running process keeps using the build that it was started from.
        boolean newBuild = !supervisor.isDefinedWith(process.name(), java.flagsFile());
        boolean whole = alone || !gracefully || newBuild;
        // Check all services of the process, since it applies every change to its arguments.
        ServiceCheck.run(session, cluster, process.components().stream().map(Component::kind));
        if (component.kind() == ServiceKind.HOLLOW_NODES) {
            warnOfNodeSizes();
        }
        String title = "Restarting " + component.name()
                + (alone || !whole ? "" : " and everything else in " + process.name())
                + (newBuild ? " with the new build" : "");
        progress.step(title, step -> {
            // Redefine the process only for a new build or edited flags, so that manual edits of its command, such as a
            // debugger's, survive.
            if (newBuild || whole && supervisor.isDefinedBefore(process.name(), cluster.directory().state())) {
                writeArguments();
                supervisor.define(process.name(), java.of(process, cluster));
            }
            if (whole) {
                AllInOneArguments.forgetApplied(cluster.directory());
                supervisor.restart(process.name(), gracefully ? "restart requested" : "kill requested",
                        gracefully ? STOP_GRACE : Duration.ZERO);
            } else {
                state = state.withRestart(component);
                state.write();
                writeArguments();
                awaitApplied(API_LIMIT, supervisor.exits().size());
            }
            if (waitLimit.isPositive()) {
                if (whole && !alone) {
                    awaitApplied(waitLimit, supervisor.exits().size());
                }
                await(waitLimit, supervisor.exits().size(), alone ? List.of(component) : process.components());
            }
            return "";
        });
    }

    /** Waits until the all-in-one process has applied the current generation of its arguments. */
    private void awaitApplied(Duration limit, int exits) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        while (AllInOneArguments.appliedGeneration(cluster.directory()) < state.generation()) {
            failOnExit(exits);
            if (System.nanoTime() > deadlineNanos) {
                throw new UserError(Cluster.ALL_IN_ONE + " did not apply its new configuration within "
                        + limit.toSeconds() + " s" + logTail(Cluster.ALL_IN_ONE));
            }
            Thread.sleep(POLL_INTERVAL);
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
            writeBootstrapObjects(false); // the first simulator adds the kind Stage
            writeArguments();
            if (cluster.size().inOneProcess()) {
                awaitApplied(API_LIMIT, supervisor.exits().size());
                return "";
            }
            List<String> defined = supervisor.names();
            for (Component simulator : simulators) {
                supervisor.define(simulator.name(),
                        session.java().get().of(cluster.process(simulator), cluster));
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
            int exits = supervisor.exits().size();
            // A simulator is ready once it has also updated its Nodes and their ResourceSlices.
            await(waitLimit.plus(longestNodeStart()), exits, simulators);
            awaitNodes(exits, waitLimit);
        }
    }

    /** Writes the files from which the services read their part of the cluster's state. */
    private void writeArguments() throws IOException {
        if (cluster.size().definesPools()) {
            TextFile.replace(cluster.directory().pools(), cluster.size().pools().fileText());
        }
        AllInOneArguments.write(state);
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

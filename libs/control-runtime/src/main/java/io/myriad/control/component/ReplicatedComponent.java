package io.myriad.control.component;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.WriteFence;
import io.myriad.control.election.ApiLeaseStore;
import io.myriad.control.election.ElectionLoop;
import io.myriad.control.election.LeaderCallbacks;
import io.myriad.control.election.LeaderElection;
import io.myriad.control.election.LeaderElector;
import io.myriad.control.election.Leadership;
import io.myriad.control.election.LeadershipTracker;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.control.queue.QueueDelays;
import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.control.serving.ComponentServer;
import io.myriad.control.serving.Serving;

/**
 * One replica of a control plane component with leader election, such as kube-controller-manager or kube-scheduler.
 *
 * <p>Every replica watches the API from the start, so that a standby takes over with warm caches; only the leader's
 * workers run. On shutdown the workers stop, in-flight writes complete, and the lease is released for another replica.
 *
 * <p>An object that cannot be processed gets an event and does not affect others. After an unrecoverable failure the
 * replica gives up leadership and fails its liveness check.
 */
public final class ReplicatedComponent implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ReplicatedComponent.class);
    /** How long in-flight writes may take to complete after the workers have stopped. */
    private static final long WRITE_GRACE_MILLIS = 3_000;
    private static final long HAND_OVER_LIMIT_MILLIS = 9_000;
    /** Maximum wait for the caches to observe the previous leader's writes; shorter than the renew deadline. */
    private static final long CATCH_UP_LIMIT_MILLIS = 2_000;
    private static final long ELECTION_CALL_TIMEOUT_MILLIS = 2_500;

    /** The component's own logic, which runs on the leader. */
    public interface Workers {
        /** Starts the informers. The future completes when this replica is ready to lead. */
        CompletableFuture<Void> sync();

        /** Starts the workers, once this replica is the leader. */
        void startWorking();

        /** Stops the workers. The future completes when they send no further writes. */
        CompletableFuture<Void> stopWorking();

        /** Returns the metrics endpoints in addition to {@code /metrics}, by path. */
        default Map<String, Supplier<String>> pages() {
            return Map.of();
        }
    }

    /**
     * The settings of a component.
     *
     * @param name the component's name in metrics
     * @param api the connection to the API server
     * @param userAgent the User-Agent; the part before the slash is the field manager of its writes
     * @param election the leader election settings
     * @param serving the secure port for health and metrics; disabled if the port is 0
     */
    public record Settings(String name, ClientConnection api, String userAgent, LeaderElection election,
            Serving serving) {
        /** Returns the name of the upstream component, such as {@code kube-scheduler}. */
        private String component() {
            return userAgent.substring(0, userAgent.indexOf('/'));
        }
    }

    private final Settings settings;
    private final Supplier<String> metricsText;
    private final KubeConfig kubeConfig;
    private final ApiClient client;
    private final ApiClient electionClient;
    private final MeterRegistry registry;
    private final InformerFactory informers;
    private final InformerFactory electionInformers;
    /** The random suffix distinguishes replicas on the same host. */
    private final String identity = hostName() + "_" + UUID.randomUUID();
    private final @Nullable LeaderElector elector;
    private final LeadershipTracker leadership;
    private final WriteFence fence;
    private final EventRecorder events;
    private @Nullable Workers workers;
    private @Nullable ComponentServer server;
    private @Nullable ElectionLoop loop;
    private boolean closed;
    private volatile boolean leading;
    private volatile boolean synced;
    private volatile @Nullable String failure;

    /**
     * Creates the component. Nothing runs before {@link #start}.
     *
     * @param registry the metrics registry
     * @param metricsText renders the registry for {@code /metrics}
     * @throws IOException if the kubeconfig cannot be read
     * @throws IllegalArgumentException if the kubeconfig or the leader election settings are invalid
     */
    public ReplicatedComponent(Settings settings, MeterRegistry registry, Supplier<String> metricsText)
            throws IOException {
        this.settings = settings;
        this.metricsText = metricsText;
        this.kubeConfig = settings.api().config();
        ComponentCertificates.register(kubeConfig, settings.serving(), registry);
        ClientOptions options = kubeConfig.options(settings.api().servers(), settings.userAgent());
        this.client = ApiClient.create(options.withRoute(options.route().ofComponent()), registry);
        // A separate client, so that lease renewals never queue behind other requests.
        this.electionClient = ApiClient.create(options.withUserAgent(settings.userAgent() + "/election")
                .withRoute(options.route().ofHeartbeats()).withConnections(1)
                .withRequestTimeoutMillis(ELECTION_CALL_TIMEOUT_MILLIS).withRetriesMax(1),
                registry);
        this.registry = registry;
        this.informers = new InformerFactory(client, registry);
        this.electionInformers = new InformerFactory(electionClient, registry);
        this.elector = settings.election().enabled() ? elector(settings.election()) : null;
        this.leadership = new LeadershipTracker(identity, settings.election().name(), elector);
        this.fence = new WriteFence(this::mayWrite);
        this.events = new EventRecorder(client(), EventRecorder.Api.CORE, settings.component(), "",
                InstantSource.system(), registry);
        informers.onFailure(new FailureEvents(client, events));
        Gauge.builder("leader_election_master_status", this, self -> self.isLeading() ? 1 : 0)
                .tag("name", settings.name()).register(registry);
    }

    private LeaderElector elector(LeaderElection election) {
        return new LeaderElector(election.times(identity, ELECTION_CALL_TIMEOUT_MILLIS),
                new ApiLeaseStore(electionClient, election.namespace(), election.name()), new Callbacks(),
                System::nanoTime, InstantSource.system(), () -> ThreadLocalRandom.current().nextLong());
    }

    /** Returns the host name, which in a pod is the pod's name. */
    private static String hostName() {
        String name = System.getenv("HOSTNAME");
        if (name != null && !name.isBlank()) {
            return name;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    /** Returns the fenced client for the workers, which writes only while this replica is the leader. */
    public ApiClient client() {
        return client.fenced(fence);
    }

    /** Returns the informer factory, which {@link Workers#sync} starts. */
    public InformerFactory informers() {
        return informers;
    }

    /** Returns the kubeconfig's CA certificates in PEM format. */
    public String authorities() {
        return kubeConfig.authorities();
    }

    /** Returns this replica's identity in the Lease and in events, which is unique to this run of the process. */
    public String identity() {
        return identity;
    }

    /** Returns this replica's leadership state. Available before {@link #start}. */
    public Leadership leadership() {
        return leadership;
    }

    /**
     * Starts the secure port and the informers, and leader election once the caches have synced and caught up. Returns immediately.
     *
     * @throws IOException if the secure port cannot be served
     */
    public void start(Workers newWorkers) throws IOException {
        workers = newWorkers;
        if (settings.serving().port() != 0) {
            server = ComponentServer.start(settings.serving(), new ComponentPages(
                    Map.of("informers", this::isSynced), metricsText, new ClientAuthorizer(client),
                    settings.component(), settings.serving()).with(newWorkers.pages())
                    .withReadiness("leader", () -> electionProblem().isEmpty()).withLiveness("workers", this::isLive));
        }
        newWorkers.sync().thenCompose(listed -> informers.caughtUp()).thenRun(() -> elect(newWorkers))
                .exceptionally(e -> {
                    fail("cannot start", e);
                    return null;
                });
    }

    /** Gives up leadership permanently and fails the liveness check, so that this replica is restarted. Thread-safe. */
    public void fail(String problem, @Nullable Throwable cause) {
        ElectionLoop running;
        synchronized (this) {
            if (closed || failure != null) {
                return;
            }
            failure = problem;
            running = loop;
        }
        log.error("{} is not live: {}", settings.component(), problem, cause);
        if (running != null) {
            running.resign();
        }
    }

    /** Whether no unrecoverable failure has occurred. */
    public boolean isLive() { return failure == null; }

    private synchronized void elect(Workers ready) {
        if (closed || failure != null) {
            return;
        }
        synced = true;
        log.info("Caches are synced");
        LeaderElector candidate = elector;
        if (candidate == null) {
            lead(ready);
            leadership.setLeader(true);
        } else {
            LeaderElection election = settings.election();
            loop = ElectionLoop.start(election.name(), candidate, System::nanoTime).watch(electionInformers,
                    election.namespace(), election.name());
            loop.ended().thenRun(() -> fail("leader election has stopped", null));
        }
    }

    /**
     * Waits until the caches have observed the previous leader's last writes. Otherwise the workers would create
     * objects twice.
     */
    private void catchUp(Map<String, Long> written) {
        try {
            informers.seen(written).orTimeout(CATCH_UP_LIMIT_MILLIS, TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            log.warn("Caches lack writes of the previous leader after {} ms, starting anyway", CATCH_UP_LIMIT_MILLIS);
        }
    }

    private void lead(Workers ready) {
        leading = true;
        fence.open();
        ready.startWorking();
    }

    private CompletableFuture<Void> stopLeading(Workers running) {
        return running.stopWorking().thenCompose(done -> fence.close(WRITE_GRACE_MILLIS))
                .whenComplete((done, error) -> leading = false);
    }

    private boolean mayWrite() {
        return elector == null || elector.mayWrite();
    }

    /** Whether the caches have synced, so that this replica can lead. */
    public boolean isSynced() { return synced; }

    /**
     * Returns why this replica is not ready; empty if its caches have synced and it leads or observes a live leader.
     */
    public Optional<String> problem() {
        return Optional.ofNullable(failure).or(() -> synced ? electionProblem() : Optional.of(syncProblem()));
    }

    /** Returns the number of objects that the informers without a synced cache have listed so far. */
    public long listedObjects() {
        return synced ? 0 : informers.listedObjects();
    }

    /** Returns a line for each resource whose list or watch the server rejects, and for each queue that is behind. */
    public List<String> warnings() {
        return Stream.concat(informers.rejections().entrySet().stream()
                .map(rejected -> "cannot list " + rejected.getKey() + ": " + rejected.getValue()),
                QueueDelays.warnings(registry).stream()).toList();
    }

    private String syncProblem() {
        return "caches are not synced" + informers.syncProgress().map(progress -> ": " + progress).orElse("");
    }

    private Optional<String> electionProblem() {
        return elector == null ? Optional.empty() : elector.problem();
    }

    /** Whether this replica is the leader. */
    public boolean isLeading() { return leading && mayWrite(); }

    /** Stops the workers, releases the lease and stops the informers. The client stays open until {@link #close}. */
    public void stop() {
        ElectionLoop running;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            running = loop;
        }
        CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);
        if (running != null) {
            stopped = running.resign();
        } else if (leading && workers != null) {
            leadership.setLeader(false);
            stopped = stopLeading(workers);
        }
        try {
            stopped.orTimeout(HAND_OVER_LIMIT_MILLIS, TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            log.warn("Workers did not stop in time, leaving the lease to expire: {}", String.valueOf(e.getCause()));
        }
        if (server != null) {
            server.close();
        }
        informers.close();
        electionInformers.close();
    }

    /** Stops the component and closes its clients. Idempotent. */
    @Override
    public void close() {
        stop();
        events.close();
        client.close();
        electionClient.close();
    }

    /**
     * Starts the workers on a separate thread, since with many objects that may take longer than the lease duration.
     */
    private final class Callbacks implements LeaderCallbacks {
        private CompletableFuture<Void> started = CompletableFuture.completedFuture(null);

        @Override
        public void startLeading(int term, Map<String, Long> written) {
            leadership.setLeader(true);
            started = CompletableFuture.runAsync(() -> start(written),
                    task -> Thread.ofPlatform().daemon().name("start-leading").start(task));
        }

        private void start(Map<String, Long> written) {
            try {
                catchUp(written);
                if (workers != null) {
                    lead(workers);
                }
            } catch (RuntimeException | Error e) {
                fail("cannot start the workers", e);
            }
        }

        @Override
        public CompletableFuture<Void> stopLeading() {
            leadership.setLeader(false);
            return started.thenCompose(done -> workers == null
                    ? CompletableFuture.completedFuture(null)
                    : ReplicatedComponent.this.stopLeading(workers));
        }

        @Override
        public Map<String, Long> written() {
            return fence.written();
        }

        @Override
        public boolean isBlind() { return informers.isBlind(); }

        @Override
        public void leaderChanged(String leader) {
            log.info("New leader elected: {}", leader);
        }
    }
}

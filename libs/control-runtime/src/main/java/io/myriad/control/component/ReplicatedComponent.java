package io.myriad.control.component;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ClientConnection;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.KubeConfig;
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
import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.control.serving.ComponentServer;
import io.myriad.control.serving.Serving;

/**
 * One replica of a control plane component with leader election, such as kube-controller-manager or kube-scheduler.
 *
 * <p>Every replica watches the API from the start, so that a standby takes over with filled caches; only the leader's workers
 * run. To end, the workers stop, the last writes are answered, and the lease is released for another replica.
 *
 * <p>An object that cannot be processed fails alone, with an event. A failure that the replica cannot recover from makes it
 * give up leadership and report that it is not live.
 */
public final class ReplicatedComponent implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ReplicatedComponent.class);
    /** How long writes in flight may take to be answered after the workers have stopped. */
    private static final long WRITE_GRACE_MILLIS = 3_000;
    private static final long HAND_OVER_LIMIT_MILLIS = 9_000;
    /** Shorter than the time in which the lease has to be renewed. */
    private static final long CATCH_UP_LIMIT_MILLIS = 2_000;
    private static final long ELECTION_CALL_TIMEOUT_MILLIS = 2_500;

    /** What a component does. */
    public interface Workers {
        /** Starts the informers; completes when this replica is ready to lead. */
        CompletableFuture<Void> sync();

        /** Starts to work: this replica is the leader. */
        void startWorking();

        /** Stops to work; completes when no further writes are sent. */
        CompletableFuture<Void> stopWorking();

        /** Pages of metrics beside {@code /metrics}, by path. */
        default Map<String, Supplier<String>> pages() {
            return Map.of();
        }
    }

    /**
     * How a component is run.
     *
     * @param name the component's name in metrics
     * @param api how to reach the API
     * @param userAgent the User-Agent; the part before the slash is the field manager of its writes
     * @param election how the leader is elected, if there are other replicas
     * @param serving the secure port, for health and metrics; none if the port is 0
     */
    public record Settings(String name, ClientConnection api, String userAgent, LeaderElection election,
            Serving serving) {
        /** As upstream's program is called. */
        private String component() {
            return userAgent.substring(0, userAgent.indexOf('/'));
        }
    }

    private final Settings settings;
    private final Supplier<String> metricsText;
    private final KubeConfig kubeConfig;
    private final ApiClient client;
    private final ApiClient electionClient;
    private final InformerFactory informers;
    private final InformerFactory electionInformers;
    /** Replicas may share a host. */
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
     * Prepares everything; nothing runs before {@link #start}.
     *
     * @param registry for metrics
     * @param metricsText the registry's content, for {@code /metrics}
     * @throws IOException when the kubeconfig cannot be read
     * @throws IllegalArgumentException when the kubeconfig or the election's settings are invalid
     */
    public ReplicatedComponent(Settings settings, MeterRegistry registry, Supplier<String> metricsText)
            throws IOException {
        this.settings = settings;
        this.metricsText = metricsText;
        this.kubeConfig = settings.api().config();
        ClientOptions options = ClientOptions.of(kubeConfig, settings.api().servers(), settings.userAgent());
        this.client = ApiClient.create(options, registry);
        // Renewals must not wait behind other requests.
        this.electionClient = ApiClient.create(options.withUserAgent(settings.userAgent() + "/election")
                .withConnections(1).withRequestTimeoutMillis(ELECTION_CALL_TIMEOUT_MILLIS).withRetriesMax(1),
                registry);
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

    /** In a pod, the pod's name. */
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

    /** A client for the workers: it writes only while this replica is the leader. */
    public ApiClient client() {
        return client.fenced(fence);
    }

    /** The informers, which {@link Workers#sync} starts. */
    public InformerFactory informers() {
        return informers;
    }

    /** The certificate authorities of the kubeconfig, as PEM. */
    public String authorities() {
        return kubeConfig.authorities();
    }

    /** The name of this replica in the Lease and in events; unique to this start of the process. */
    public String identity() {
        return identity;
    }

    /** Whether this replica holds the Lease; available before {@link #start}. */
    public Leadership leadership() {
        return leadership;
    }

    /**
     * Starts the secure port and the informers, and the election once the caches are filled. Returns at once.
     *
     * @throws IOException when the secure port cannot be served
     */
    public void start(Workers newWorkers) throws IOException {
        workers = newWorkers;
        if (settings.serving().port() != 0) {
            server = ComponentServer.start(settings.serving(), new ComponentPages(
                    Map.of("informers", this::isSynced), metricsText, new ClientAuthorizer(client),
                    settings.component(), settings.serving().flags()).with(newWorkers.pages())
                    .withReadiness("leader", () -> electionProblem().isEmpty()).withLiveness("workers", this::isLive));
        }
        newWorkers.sync().thenRun(() -> elect(newWorkers)).exceptionally(e -> {
            fail("cannot start", e);
            return null;
        });
    }

    /** Gives up leadership for good, and makes this replica not live, so that it is restarted. Any thread. */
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

    /** Whether it has had no failure that only a restart mends. */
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

    /** The last writes of the leader before may still be on their way: without them, workers would create objects twice. */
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

    /** Whether the caches are filled, so that this replica could lead. */
    public boolean isSynced() { return synced; }

    /** Why this replica is not ready; empty if its caches are filled and it leads or sees a live leader. */
    public Optional<String> problem() {
        return Optional.ofNullable(failure).or(() -> synced ? electionProblem() : Optional.of("caches are not synced"));
    }

    private Optional<String> electionProblem() {
        return elector == null ? Optional.empty() : elector.problem();
    }

    /** Whether this replica is the leader. */
    public boolean isLeading() { return leading && mayWrite(); }

    /** The identity of the leader; empty while it is unknown, and without an election. */
    public String leader() {
        return elector == null ? "" : elector.leader();
    }

    /** Stops the workers, releases the lease and ends the informers. The client stays open until {@link #close}. */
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

    /** Ends everything; can be called again. */
    @Override
    public void close() {
        stop();
        events.close();
        client.close();
        electionClient.close();
    }

    /** Workers start on a thread of their own: with many objects that may take longer than the lease lasts. */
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
        public void leaderChanged(String leader) {
            log.info("New leader elected: {}", leader);
        }
    }
}

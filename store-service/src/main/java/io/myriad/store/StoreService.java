package io.myriad.store;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.certificates.Reloaded;
import io.myriad.metrics.MetricsText;
import io.myriad.starter.Service;
import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.disk.OwnerOnly;
import io.myriad.store.raft.Member;
import io.myriad.store.raft.PeerTransport;
import io.myriad.store.server.cluster.Bootstrap;
import io.myriad.store.server.cluster.MembersFile;
import io.myriad.store.server.endpoint.GrpcEndpoint;
import io.myriad.store.server.endpoint.GrpcEndpoint.Serving;
import io.myriad.store.server.member.ForceNewCluster;
import io.myriad.store.server.member.Recovery;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.member.StoreMetrics;
import io.myriad.store.state.Membership;
import io.myriad.store.state.StateCheckpoint;
import io.myriad.store.value.ExternalValues;
import io.myriad.store.value.RedisValues;
import io.myriad.store.value.ValueMetrics;
import io.myriad.store.value.ValueNamespace;

/** The running store as a Spring bean. It opens everything in order on start and closes it in reverse order. */
public final class StoreService implements Service {

    private static final Logger log = LoggerFactory.getLogger(StoreService.class);
    private static final long LEADER_POLL_MILLIS = 2;
    private static final long SINGLE_MEMBER_LEADER_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Twice the time after which a leader replaces a connection to this member that has gone silent. */
    private static final long MAX_WITHOUT_LEADER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final StoreOptions options;
    private final StoreMetrics metrics;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> restored = new CompletableFuture<>();
    private final LongAdder loadedBytes = new LongAdder();
    private volatile @Nullable StoreMember member;
    private volatile List<Integer> clientPorts = List.of();
    private volatile boolean caughtUp;
    private volatile @Nullable DirectoryPreparation preparation;

    StoreService(StoreOptions options, MeterRegistry registry, MetricsText metricsText) {
        this.metrics = new StoreMetrics(registry, metricsText);
        this.options = options;
    }

    /** The member; null before the start. */
    @Nullable
    StoreMember member() {
        return member;
    }

    /** Returns the reason why a member that lacks data waits for the others; null if it does not. */
    @Nullable
    String waiting() {
        DirectoryPreparation preparing = preparation;
        return preparing == null ? null : preparing.waiting();
    }

    /** Returns a warning for each directory with files of a damaged member, since they take disk space. */
    List<String> damagedFiles() {
        try {
            return DamagedFiles.in(options.dataDirectory()).stream()
                    .map(each -> "the files of a damaged member are kept in " + each
                            + "; delete them to free the space")
                    .toList();
        } catch (IOException e) {
            return List.of("cannot list the data directory: " + e);
        }
    }

    /** Returns how much data has been loaded from the page file so far. */
    long loadedBytes() {
        return loadedBytes.sum();
    }

    /** Whether this member has applied everything that was acknowledged before it started. */
    boolean hasCaughtUp() {
        return caughtUp;
    }

    /** Completes with the reason when the running store has failed. */
    CompletableFuture<String> failed() {
        return failed;
    }

    /** Completes when a restore has been committed, which takes effect at the next start. */
    CompletableFuture<@Nullable Void> restored() {
        return restored;
    }

    /** Ports that clients can use, in the order of the listen URLs. */
    List<Integer> clientPorts() {
        return clientPorts;
    }

    /** Opens everything. On failure it closes what was opened and throws an exception with a message for the user. */
    @Override
    public void start() {
        try {
            open();
        } catch (IOException e) {
            close();
            throw new StoreStartException(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The member recovers its state before peers can reach it, and serves clients last. */
    private void open() throws IOException {
        createCertificates();
        SslContext peerTls = peerClientTls();
        DataDirectory directory = DataDirectory.open(options.dataDirectory());
        opened.add(directory);
        Loaded loaded = loadOrReplace(directory, peerTls);
        StoreMember opening = loaded.member();
        PeerTransport transport = loaded.transport();
        Path raft = directory.raft();
        boolean soleVoter = opening.log().group().isSoleVoter();
        if (soleVoter) {
            // Wins the election before peers can connect, since removed members may still campaign.
            awaitLeader(opening);
        }
        if (transport != null) {
            listenForPeers(transport);
            options.listen().peers().forEach(url -> log.info("serving member traffic on {}", url));
        } else if (!soleVoter) {
            throw new IOException("--listen-peer-urls is required: the cluster has other members");
        }
        GrpcEndpoint endpoint = listenForClients(opening,
                new StagedRestore(directory, options.cluster(), Bootstrap.diskOf(raft),
                        () -> restored.complete(null)));
        if (soleVoter) {
            endpoint.acceptClients();
            opening.publish(() -> ready(endpoint));
        } else {
            Thread.ofVirtual().name("store-ready").start(() -> catchUp(opening, endpoint));
        }
    }

    private void createCertificates() throws IOException {
        OwnerOnly.create(options.dataDirectory());
        options.tls().clients().make(hosts(options.listen().clients()), options.tls().selfSignedValidity());
        options.tls().peers().make(hosts(options.listen().peers()), options.tls().selfSignedValidity());
    }

    /** Returns the TLS context for connections to peers; null for plaintext. */
    private @Nullable SslContext peerClientTls() throws IOException {
        boolean secure = options.cluster().self().peerUrls().getFirst().startsWith("https:");
        return secure ? tls(TlsContexts.peerClient(options.tls().toPeers(), options.tls().rules())) : null;
    }

    private record Loaded(StoreMember member, @Nullable PeerTransport transport) {}

    private Loaded loadOrReplace(DataDirectory directory, @Nullable SslContext peerTls) throws IOException {
        DirectoryPreparation preparing = new DirectoryPreparation(options, directory, peerTls, this::listenForPeers);
        preparation = preparing;
        boolean empty = directory.isEmpty();
        if (empty) {
            preparing.begin();
        }
        int before = opened.size();
        try {
            return load(directory, peerTls, options.cluster().forceNew() && !empty);
        } catch (DamagedDataException e) {
            closeAll(opened.subList(before, opened.size()));
            preparing.replace(e);
            return load(directory, peerTls, false);
        }
    }

    /** @throws DamagedDataException if a part of the member's state is lost */
    private Loaded load(DataDirectory directory, @Nullable SslContext peerTls, boolean forceNew) throws IOException {
        Identity identity = directory.load(options.logDirectory());
        Path raft = directory.raft();
        Member self = new Member(identity.memberId(), options.name(), options.cluster().self().peerUrls());
        ExternalValues values = openValues(identity, raft);
        if (directory.isRecoveryRequested()) {
            Recovery.run(raft, self, directory, values, DamagedFiles::moveAside);
            directory.endRecovery();
        }
        Membership known = readMembers(raft, self, forceNew);
        PeerTransport transport = openTransport(identity, peerTls);
        StoreMember opening = new StoreMember(bootstrap(directory, identity, self, known, transport != null),
                options.member(), transport, values, metrics.forceNanos(), loadedBytes::add);
        metrics.register(opening);
        if (transport != null) {
            metrics.register(transport);
        }
        opened.add(opening);
        opening.checkAtStart();
        return new Loaded(opening, transport);
    }

    /** Returns the last known membership. With --force-new-cluster, removes all other members first. */
    private Membership readMembers(Path raft, Member self, boolean forceNew) throws IOException {
        Membership known = new MembersFile(raft).read();
        if (known.removed().contains(self.id())) {
            throw new IOException("the member has been permanently removed from the cluster; remove its data directory "
                    + options.dataDirectory() + " before adding it again");
        }
        if (forceNew) {
            ForceNewCluster.apply(raft, self);
        }
        return known;
    }

    /** Null in a cluster of one member that does not listen for peers. */
    private @Nullable PeerTransport openTransport(Identity identity, @Nullable SslContext tls) {
        if (!options.listen().isForPeers() && !identity.joined() && options.cluster().others().isEmpty()) {
            return null;
        }
        PeerTransport transport = new PeerTransport(identity.clusterId(), tls, options.cluster().from());
        opened.add(transport);
        return transport;
    }

    private Bootstrap bootstrap(DataDirectory directory, Identity identity, Member self, Membership known,
            boolean listening) {
        long clusterId = identity.clusterId();
        // Several clusters of one member may run in one process, all with etcd's default peer URL.
        String group = "store-" + Long.toHexString(clusterId) + (listening ? "" : "-" + UUID.randomUUID());
        Path raft = directory.raft();
        Path logDirectory = options.logDirectory();
        return new Bootstrap(clusterId, group, self, identity.joined(), known, options.listen().advertised(), raft,
                logDirectory == null ? Bootstrap.diskOf(raft) : Bootstrap.diskOf(raft, logDirectory), directory);
    }

    private GrpcEndpoint listenForClients(StoreMember opening, StagedRestore restore) throws IOException {
        List<GrpcEndpoint.Listen> listens = listens();
        GrpcEndpoint endpoint = new GrpcEndpoint(opening, metrics, listens,
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2), options.clients(),
                new BcryptPasswords(options.bcryptCost()), restore);
        // Leadership moves before clients are drained, and again afterwards if it has returned meanwhile.
        opened.add(opening::resign);
        opened.add(endpoint);
        opened.add(opening::resign);
        clientPorts = endpoint.ports();
        member = opening;
        opening.failed().thenAccept(failed::complete);
        for (int i = 0; i < clientPorts.size(); i++) {
            GrpcEndpoint.Listen listen = listens.get(i);
            log.info("serving client traffic on {}{}:{}",
                    listen.ssl() == null ? "http://" : listen.plaintextToo() ? "http:// and https://" : "https://",
                    listen.address().getHostString(), clientPorts.get(i));
        }
        return endpoint;
    }

    /**
     * Publishes this member's client URLs as soon as there is a leader. As in etcd, it accepts clients when it has
     * caught up: until then its revision is older than before the restart, and clients should use other members. Without
     * a leader it accepts them after ten seconds, so that a cluster without a quorum can be inspected and
     * restored.
     */
    private void catchUp(StoreMember opening, GrpcEndpoint endpoint) {
        long leaderSeenNanos = System.nanoTime();
        boolean published = false;
        AtomicBoolean applied = new AtomicBoolean();
        while (!caughtUp && !opening.isClosed() && pause()) {
            if (opening.log().leadership().known()) {
                leaderSeenNanos = System.nanoTime();
                if (!published) {
                    published = true;
                    opening.publish(() -> applied.set(true));
                }
                // A new voter catches up as a learner, and adds no redundancy until it is promoted.
                if (applied.get() && (opening.isVoter() || opening.cluster().isLearner())) {
                    ready(endpoint);
                }
            } else if (System.nanoTime() - leaderSeenNanos > MAX_WITHOUT_LEADER_NANOS) {
                endpoint.acceptClients();
            }
        }
    }

    private void ready(GrpcEndpoint endpoint) {
        endpoint.acceptClients();
        caughtUp = true;
        log.info("ready to serve client requests");
    }

    private SslContext tls(Reloaded<SslContext> files) {
        opened.add(files);
        return new ReloadedTls(files);
    }

    private static List<String> hosts(List<URI> urls) {
        return urls.stream().map(URI::getHost).distinct().toList();
    }

    private @Nullable ExternalValues openValues(Identity identity, Path raft) throws IOException {
        if (options.valueStore() == null) {
            return null;
        }
        ValueNamespace namespace = ValueNamespace.read(raft);
        if (namespace == null) {
            namespace = StateCheckpoint.refersToValues(raft.resolve(StoreMember.PAGE_FILE))
                    ? ValueNamespace.ofMember(identity.clusterId(), identity.memberId())
                    : ValueNamespace.create();
            namespace.write(raft);
        }
        ExternalValues values = RedisValues.open(options.valueStore(), namespace,
                new ValueMetrics(metrics.registry()));
        opened.add(values);
        return values;
    }

    private void listenForPeers(PeerTransport transport) throws IOException {
        for (URI url : options.listen().peers()) {
            transport.listen(new InetSocketAddress(url.getHost(), url.getPort()),
                    url.getScheme().equals("https")
                            ? tls(TlsContexts.peerServer(options.tls().peers(), options.tls().rules()))
                            : null);
        }
    }

    private List<GrpcEndpoint.Listen> listens() throws IOException {
        boolean separate = !options.listen().http().isEmpty();
        List<GrpcEndpoint.Listen> listens = new ArrayList<>();
        TlsSource clients = () -> tls(TlsContexts.server(options.tls().clients(), options.tls().rules()));
        Path readers = options.tls().metricsReaders();
        addListens(options.listen().clients(), separate ? Serving.GRPC : Serving.ALL, clients, listens);
        addListens(options.listen().http(), Serving.HTTP, clients, listens);
        addListens(options.listen().metrics(), Serving.PAGES, readers == null
                ? clients
                : () -> tls(TlsContexts.pages(options.tls().clients().trusting(readers), options.tls().rules())),
                listens);
        return listens;
    }

    private interface TlsSource {
        SslContext open() throws IOException;
    }

    /** An address listed with both schemes serves both. */
    private static void addListens(List<URI> urls, Serving serving, TlsSource tls, List<GrpcEndpoint.Listen> listens)
            throws IOException {
        Map<InetSocketAddress, Set<String>> schemes = new LinkedHashMap<>();
        for (URI url : urls) {
            schemes.computeIfAbsent(new InetSocketAddress(url.getHost(), url.getPort()), absent -> new TreeSet<>())
                    .add(url.getScheme());
        }
        for (Map.Entry<InetSocketAddress, Set<String>> each : schemes.entrySet()) {
            SslContext ssl = each.getValue().contains("https") ? tls.open() : null;
            listens.add(new GrpcEndpoint.Listen(each.getKey(), serving, ssl, each.getValue().contains("http")));
        }
    }

    private static void awaitLeader(StoreMember opening) {
        long deadlineNanos = System.nanoTime() + SINGLE_MEMBER_LEADER_WAIT_NANOS;
        boolean waiting = true;
        while (waiting && !opening.log().leadership().known()) {
            waiting = !opening.isClosed() && System.nanoTime() - deadlineNanos < 0 && pause();
        }
    }

    /** Sleeps between two checks for a leader; returns false if the thread was interrupted. */
    private static boolean pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(LEADER_POLL_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        closeAll(opened);
    }

    private static void closeAll(List<AutoCloseable> resources) {
        for (AutoCloseable each : resources.reversed()) {
            try {
                each.close();
            } catch (Exception e) {
                log.warn("Failed to close {}: {}", each.getClass().getSimpleName(), e.toString());
            }
        }
        resources.clear();
    }
}

package io.myriad.apiserver.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.SslContext;
import io.netty.util.internal.PlatformDependent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.aggregation.AnnotatedMetrics;
import io.myriad.apiserver.aggregation.ExtensionReader;
import io.myriad.apiserver.aggregation.ExtensionServers;
import io.myriad.apiserver.aggregation.Extensions;
import io.myriad.apiserver.aggregation.SimulatedApis;
import io.myriad.apiserver.aggregation.SimulatedMetrics;
import io.myriad.apiserver.aggregation.UsageVersions;
import io.myriad.apiserver.audit.AuditTrail;
import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.Impersonation;
import io.myriad.apiserver.balance.ConnectionBalancer;
import io.myriad.apiserver.discovery.DiscoveryDocuments;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.batch.BatchHandler;
import io.myriad.apiserver.http.call.CallHandler;
import io.myriad.apiserver.http.call.RequestAuditor;
import io.myriad.apiserver.http.call.RequestDeadlines;
import io.myriad.apiserver.http.call.RequestInterceptor;
import io.myriad.apiserver.http.encoding.ParallelEncoder;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.http.endpoint.ComponentStatuses;
import io.myriad.apiserver.http.endpoint.ExtensionEndpoint;
import io.myriad.apiserver.http.endpoint.FlowPaths;
import io.myriad.apiserver.http.endpoint.HealthChecks;
import io.myriad.apiserver.http.endpoint.IssuerPaths;
import io.myriad.apiserver.http.endpoint.NonResourcePaths;
import io.myriad.apiserver.http.endpoint.OpenApiPaths;
import io.myriad.apiserver.http.endpoint.ResourceEndpoint;
import io.myriad.apiserver.http.endpoint.ReviewEndpoint;
import io.myriad.apiserver.http.endpoint.Router;
import io.myriad.apiserver.http.endpoint.SimulatedMetricsEndpoint;
import io.myriad.apiserver.http.endpoint.Subresources;
import io.myriad.apiserver.http.endpoint.Verbosity;
import io.myriad.apiserver.http.endpoint.VirtualResources;
import io.myriad.apiserver.http.endpoint.WorkEstimates;
import io.myriad.apiserver.http.filter.ApiFrontend;
import io.myriad.apiserver.http.filter.ClientCertificates;
import io.myriad.apiserver.http.filter.CredentialHeaders;
import io.myriad.apiserver.http.filter.FrontProxy;
import io.myriad.apiserver.http.filter.RequestHeaderConfig;
import io.myriad.apiserver.http.metrics.ClientGauges;
import io.myriad.apiserver.http.metrics.MeterRequestMetrics;
import io.myriad.apiserver.http.metrics.TopClients;
import io.myriad.apiserver.http.metrics.WatchMetrics;
import io.myriad.apiserver.http.overload.BodyBudget;
import io.myriad.apiserver.http.overload.HeapAfterCollection;
import io.myriad.apiserver.http.overload.LargeRequests;
import io.myriad.apiserver.http.overload.OverloadGuard;
import io.myriad.apiserver.http.overload.RequestLimits;
import io.myriad.apiserver.http.overload.RequestScheduling;
import io.myriad.apiserver.http.overload.Role;
import io.myriad.apiserver.http.overload.WriteGate;
import io.myriad.apiserver.http.overload.WriteOrder;
import io.myriad.apiserver.http.proxy.PodStreams;
import io.myriad.apiserver.http.proxy.ProxyEndpoint;
import io.myriad.apiserver.http.proxy.ReverseProxy;
import io.myriad.apiserver.http.stream.ResponseBudget;
import io.myriad.apiserver.http.transport.HttpListener;
import io.myriad.apiserver.http.transport.RejectionCounter;
import io.myriad.apiserver.http.watch.WatchRegistry;
import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.openapi.ApiDocuments;
import io.myriad.apiserver.openapi.CombinedDocument;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.proxy.KubeletClientConfig;
import io.myriad.apiserver.proxy.Kubelets;
import io.myriad.apiserver.proxy.PodRoutes;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.review.Reviews;
import io.myriad.apiserver.review.TokenRequests;
import io.myriad.apiserver.share.Scheduler;
import io.myriad.apiserver.share.Shares;
import io.myriad.apiserver.share.Urgency;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.table.PrinterColumns;
import io.myriad.certificates.HttpTls;
import io.myriad.metrics.BuildInfo;
import io.myriad.process.Carriers;
import io.myriad.process.HeapShare;

/** The HTTP server as a whole: assembles its components, listens, and shuts down gracefully. */
public final class ApiServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ApiServer.class);
    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final Duration GAUGE_PERIOD = Duration.ofSeconds(5);
    private static final long DRAIN_SECONDS = 10;
    /** An overloaded server closes 1/n of its connections at a time. */
    private static final int SHED_DIVISOR = 20;
    /** A request may wait in a queue for 1/n of its timeout, but no longer than a minute. */
    private static final int QUEUE_WAIT_DIVISOR = 4;
    private static final Duration MAX_QUEUE_WAIT = Duration.ofMinutes(1);
    /** The bodies of queued requests may use 1/n of the memory for large requests. */
    private static final int QUEUED_BODIES_DIVISOR = 4;
    private static final Duration LARGE_REQUEST_WAIT = Duration.ofSeconds(15);
    /** Unread responses may use 1/n of the direct memory, but no more than request bodies may use of the heap. */
    private static final int RESPONSES_DIVISOR = 4;
    private static final long MIN_RESPONSE_BYTES = 32 << 20;

    /**
     * The serving settings.
     *
     * @param address the bind address
     * @param tls supplies the TLS context for each new connection
     * @param maxStreams the maximum number of concurrent streams per HTTP/2 connection
     * @param flows API Priority and Fairness
     * @param writeOrder the writes that are ordered under load
     * @param minWatch the minimum timeout of a watch that specifies none
     * @param goAwayChance the probability that a request triggers a GOAWAY
     * @param verbosity the log verbosity
     * @param serverAddress the server address published in the core group's discovery
     * @param shutdownDelay how long requests are still served after readiness starts failing
     * @param requestTimeout the timeout for requests that are not long-running
     * @param flags the flags to show at {@code /flagz}
     */
    public record Settings(InetSocketAddress address, Supplier<SslContext> tls, int maxStreams, FlowControl flows,
            WriteOrder writeOrder,
            Duration minWatch, double goAwayChance, int verbosity, String serverAddress, Duration shutdownDelay,
            Duration requestTimeout, Supplier<Map<String, String>> flags) {}

    /**
     * Authentication, authorization and auditing.
     *
     * @param authenticator authenticates requests
     * @param clientAuthorities supplies the current client CAs
     * @param proxy the request header authentication of a front proxy, or null
     * @param impersonation authorizes impersonation
     * @param authorizer authorizes requests
     * @param audit the audit backend, or null
     */
    public record Access(Authenticator authenticator, Supplier<List<X509Certificate>> clientAuthorities,
            @Nullable RequestHeaderConfig proxy,
            Impersonation impersonation, Authorizer authorizer, @Nullable AuditTrail audit) {}

    /**
     * The APIs and endpoints to serve.
     *
     * @param schema the built-in types
     * @param catalog the served resources
     * @param registry the operations on them
     * @param lookup reads objects
     * @param tables the printer columns
     * @param reviews serves reviews
     * @param tokens issues service account tokens, or null
     * @param issuer the service account issuer's discovery data, or null
     * @param openApi supplies the current OpenAPI documents
     * @param health the health checks
     * @param storeHealthy whether the store is readable
     * @param metrics the registry for request metrics
     * @param metricsText renders {@code /metrics}
     * @param backends the client of the proxy
     * @param kubelets how to connect to kubelets
     * @param extensions the aggregated APIs
     * @param extensionServers resolves the routes to their servers
     */
    public record Content(Schema schema, ResourceCatalog catalog, Registry registry, ObjectLookup lookup,
            PrinterColumns tables, Reviews reviews, @Nullable TokenRequests tokens, @Nullable Issuer issuer,
            Supplier<ApiDocuments> openApi,
            HealthChecks health, BooleanSupplier storeHealthy, MeterRegistry metrics, Supplier<String> metricsText,
            BackendClient backends, KubeletClientConfig kubelets, Supplier<Extensions> extensions,
            ExtensionServers extensionServers) {}

    /**
     * The service account issuer, for OIDC discovery.
     *
     * @param name the issuer, an https URL
     * @param jwksUri the JWKS URI, or empty for this server's
     * @param algorithms the signing algorithms
     * @param keys the JWKS as JSON
     */
    public record Issuer(String name, String jwksUri, List<String> algorithms, String keys) {}

    private final Settings settings;
    private final RequestDeadlines deadlines;
    private final WatchRegistry watches = new WatchRegistry();
    private final Shares shares = new Shares(System::nanoTime);
    private final OverloadGuard overload = new OverloadGuard(shares);
    private final Scheduler scheduler = new Scheduler(CORES, this::isCongested);
    private final ReconcileLoop clientGauges;
    private final ResponseBudget responses = new ResponseBudget(Math.max(MIN_RESPONSE_BYTES,
            Math.min(HeapShare.API_BODIES.bytes(), PlatformDependent.maxDirectMemory() / RESPONSES_DIVISOR)));
    private final TopClients clients = new TopClients(System.nanoTime());
    private final CallHandler handler;
    private final InstantSource clock;
    private final Runnable markNotReady;
    private final MeterRegistry meters;
    private final UsageVersions usageVersions;
    private volatile @Nullable HttpListener listener;

    /**
     * Assembles the server without starting to listen.
     *
     * @param interceptor observes requests and injects faults for the test library
     * @param markNotReady called at the start of shutdown, to make the readiness check fail
     */
    public ApiServer(Settings settings, Access access, Content content, RequestInterceptor interceptor,
            Runnable markNotReady,
            InstantSource clock, RandomGenerator random) {
        this.settings = settings;
        this.clock = clock;
        this.meters = content.metrics();
        this.markNotReady = markNotReady;
        this.usageVersions = new UsageVersions(content.catalog()::state);
        ResultWriter results = new ResultWriter(content.schema(), content.tables());
        ResourceEndpoint resources = new ResourceEndpoint(content.registry(), results, content.schema(), watches,
                new WatchMetrics(content.metrics(), content.catalog()), interceptor, settings.minWatch().toMillis(),
                random);
        List<NonResourcePaths.PathHandler> others = new ArrayList<>();
        others.add(new OpenApiPaths(content.openApi(), content.extensions(),
                new CombinedDocument(new ExtensionReader(content.extensionServers())), clock));
        Verbosity verbosity = new Verbosity(settings.verbosity());
        others.add(verbosity);
        others.add(new FlowPaths(settings.flows(), clock));
        Issuer issuer = content.issuer();
        if (issuer != null) {
            others.add(new IssuerPaths(issuer.name(), issuer.jwksUri().isEmpty()
                    ? "https://" + settings.serverAddress() + IssuerPaths.KEYS
                    : issuer.jwksUri(), issuer.algorithms(), issuer.keys()));
        }
        NonResourcePaths paths = new NonResourcePaths(new DiscoveryDocuments(content.catalog(), content.extensions()),
                content.catalog(),
                content.health(), results, content.schema(), settings.serverAddress(),
                version(content.schema().version()),
                content.metricsText(), others, settings.flags());
        ReverseProxy backends = new ReverseProxy(content.backends());
        Kubelets kubelets = new Kubelets(content.lookup(), content.kubelets(), content.catalog().features());
        Subresources subresources = new Subresources(content.schema(), content.catalog(), content.registry(),
                content.tokens(), access.authorizer(), results,
                new PodStreams(content.lookup(), backends, kubelets),
                new ProxyEndpoint(backends, kubelets, new PodRoutes(content.lookup(), kubelets, random)));
        Router router = new Router(content.catalog(), resources, subresources,
                new VirtualResources(content.catalog()::state, new ReviewEndpoint(content.reviews(), results),
                        subresources, new ComponentStatuses(content.storeHealthy(), results)),
                paths, new ExtensionEndpoint(content.extensions(), content.extensionServers(), backends,
                        new SimulatedMetricsEndpoint(new SimulatedMetrics(content.lookup(), clock), usageVersions,
                                new AnnotatedMetrics(content.lookup(),
                                        name -> SimulatedApis.described(content.catalog().state(), name), clock))));
        RequestHeaderConfig proxy = access.proxy();
        FrontProxy frontProxy = proxy == null
                ? null
                : new FrontProxy(new ClientCertificates(proxy.authorities(), clock), proxy.allowedNames(),
                        proxy.userHeaders(), proxy.uidHeaders(), proxy.groupHeaders(), proxy.extraPrefixes());
        ApiFrontend.Guards guards = new ApiFrontend.Guards(access.authenticator(),
                new ClientCertificates(access.clientAuthorities(), clock), frontProxy, access.impersonation(),
                new CredentialHeaders(proxy), access.authorizer());
        long waitingBytes = HeapShare.API_REQUESTS.bytes() / QUEUED_BODIES_DIVISOR;
        Duration timeout = settings.requestTimeout().dividedBy(QUEUE_WAIT_DIVISOR);
        RequestLimits limits = new RequestLimits(new BodyBudget(waitingBytes),
                timeout.compareTo(MAX_QUEUE_WAIT) < 0 ? timeout : MAX_QUEUE_WAIT);
        MeterRequestMetrics metrics = new MeterRequestMetrics(content.metrics(), content.catalog(), clients, clock);
        this.deadlines = new RequestDeadlines(settings.requestTimeout());
        WriteGate gate = new WriteGate(settings.writeOrder(), CORES,
                Carriers::backlog,
                WriteGate.MAX_WAIT, content.metrics());
        RequestScheduling scheduling = new RequestScheduling(settings.flows(), shares, scheduler, settings.writeOrder(),
                gate, limits, new WorkEstimates(content.catalog())::of);
        settings.flows().onConfigured(watches::finishRethrottled);
        ClientGauges gauges = new ClientGauges(meters);
        this.clientGauges = ReconcileLoop.every(GAUGE_PERIOD, "publish the costs of clients",
                () -> gauges.update(topClients(), settings.flows().throttledUsers()));
        ApiFrontend chain = new ApiFrontend(guards, interceptor, scheduling,
                new LargeRequests(HeapShare.API_REQUESTS.bytes() - waitingBytes, LARGE_REQUEST_WAIT), responses, router,
                results,
                metrics,
                settings.goAwayChance(), verbosity, deadlines,
                access.audit() == null ? null : new RequestAuditor(access.audit(), content.schema()), random);
        this.handler = new BatchHandler(chain, Thread::startVirtualThread, meters);
    }

    /** Returns the costs of the largest clients. */
    public TopClients.Report topClients() {
        return clients.report(System.nanoTime());
    }

    /** Whether connections, blocks of responses or short requests wait for a processor. */
    private boolean isCongested() {
        HttpListener started = listener;
        return (started != null && started.lags()) || ParallelEncoder.waiting() > 0
                || Carriers.backlog() >= (long) WriteGate.BUSY_BACKLOG * CORES;
    }

    private static ObjectNode version(KubernetesVersion version) {
        String minor = Integer.toString(version.minor());
        BuildInfo built = BuildInfo.read(version.gitVersion());
        return JsonNodes.FACTORY.objectNode().put("major", "1").put("minor", minor).put("emulationMajor", "1")
                .put("emulationMinor", minor)
                .put("minCompatibilityMajor", "1").put("minCompatibilityMinor", Integer.toString(version.minor() - 1))
                .put("gitVersion", built.version()).put("gitCommit", built.commit())
                .put("gitTreeState", built.treeState()).put("buildDate", built.date()).put("goVersion", "")
                .put("compiler", built.compiler()).put("platform", built.platform());
    }

    /**
     * Starts listening.
     *
     * @throws IOException if the address cannot be bound
     */
    public void start() throws IOException {
        HttpListener started = HttpListener.start(settings.address(), settings.tls(),
                HttpListener.Limits.standard(settings.maxStreams()), handler, clock);
        listener = started;
        register(started);
        scheduler.start();
        clientGauges.startAfter(GAUGE_PERIOD);
        overload.start(ApiServer::buffersPercent, started.queueDelay(), started.loopDelays(),
                HeapAfterCollection.ofProcess()::samplePercent, () -> shedConnections(started));
        log.info("Serving securely on {}:{}", settings.address().getAddress().getHostAddress(), started.port());
    }

    /** Returns the direct memory used by network buffers, as a percentage of its limit. */
    private static int buffersPercent() {
        return (int) (PlatformDependent.usedDirectMemory() * 100 / PlatformDependent.maxDirectMemory());
    }

    private void shedConnections(HttpListener started) {
        started.closeSoon(finishWatches(started.sendGoAway(Math.ceilDiv(started.sheddableCount(), SHED_DIVISOR), true,
                request -> shares.isShed(request.share()) && request.urgency() != Urgency.LEADER_ELECTION)));
    }

    /** Ends the watches that can resume from a bookmark, on connections that have been sent a GOAWAY. */
    private Set<Object> finishWatches(Set<Object> leaving) {
        watches.finish(watch -> watch.allowsBookmarks() && leaving.contains(watch.stream().connection()));
        return leaving;
    }

    /** Sends GOAWAY on up to this many connections. Their watches continue. */
    public void askToReconnect(int number) {
        HttpListener started = listener;
        if (started != null) {
            started.sendGoAway(number);
        }
    }

    /** Ends the watches whose storage is stale, so that their clients resume them elsewhere. */
    public void finishStaleWatches() {
        watches.finishStale();
    }

    private void register(HttpListener started) {
        Gauge.builder("myriad_load_buffers_percent", () -> overload.load().buffersPercent()).register(meters);
        Gauge.builder("myriad_load_queue_milliseconds", () -> overload.load().queueMillis()).register(meters);
        Gauge.builder("myriad_load_event_loop_milliseconds", () -> overload.load().lagMillis()).register(meters);
        Gauge.builder("myriad_load_heap_percent", () -> overload.load().heapPercent()).register(meters);
        Gauge.builder("myriad_turns_waiting", scheduler, Scheduler::waiting).register(meters);
        Gauge.builder("myriad_turns_running", scheduler, Scheduler::running).register(meters);
        Gauge.builder("myriad_response_blocks_waiting", ParallelEncoder::waiting).register(meters);
        Gauge.builder("myriad_http_connections", started, HttpListener::connectionCount).register(meters);
        Gauge.builder("myriad_http_handshakes", started, HttpListener::handshakeCount).register(meters);
        Gauge.builder("myriad_http_unfinished_body_bytes", started, HttpListener::unfinishedBodyBytes).register(meters);
        Gauge.builder("myriad_http_unread_response_bytes", responses, ResponseBudget::held).register(meters);
        Gauge.builder("myriad_tls_native_library", () -> HttpTls.isNative() ? 1 : 0).register(meters);
        for (RejectionCounter.Reason reason : RejectionCounter.Reason.values()) {
            FunctionCounter.builder("myriad_http_refusals_total", started.rejections(), all -> all.count(reason))
                    .tag("reason", reason.label()).register(meters);
        }
    }

    private HttpListener listener() {
        HttpListener started = listener;
        if (started == null) {
            throw new IllegalStateException("not started");
        }
        return started;
    }

    /** Returns the bound port. */
    public int port() {
        return listener().port();
    }

    /** Returns the connections that can be shed to other API servers, which are those of HTTP/2 clients. */
    public ConnectionBalancer.Connections connections() {
        HttpListener started = listener();
        return new ConnectionBalancer.Connections() {
            @Override
            public int count() {
                return started.sheddableCount();
            }

            @Override
            public void shed(int number) {
                finishWatches(started.sendGoAway(number));
            }

            @Override
            public Map<String, Long> cpuNanos() {
                return clients.cpuNanos();
            }

            @Override
            public boolean isMovable(String user) {
                return Role.isComponent(user);
            }

            @Override
            public void move(String user) {
                finishWatches(started.sendGoAway(Integer.MAX_VALUE, false, request -> request.user().equals(user)));
            }
        };
    }

    /** Shuts down gracefully: fails readiness, then drains connections and ends watches with a final bookmark. */
    @Override
    public void close() {
        HttpListener started = listener;
        if (started == null) {
            return;
        }
        markNotReady.run();
        try {
            Thread.sleep(settings.shutdownDelay());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        overload.close();
        // Drain first, or clients would restart their ended watches on this server.
        started.drain();
        watches.drain();
        started.awaitDrained(Duration.ofSeconds(DRAIN_SECONDS));
        started.close();
        scheduler.close();
        clientGauges.close();
        deadlines.close();
        usageVersions.close();
    }
}

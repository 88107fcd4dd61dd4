package io.myriad.apiserver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import javax.net.ssl.KeyManager;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.IpAddresses;
import io.myriad.apiserver.ApiserverOptions.AuthorizationMode;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.plugin.AdmissionPlugins;
import io.myriad.apiserver.admission.plugin.AdmissionSettings;
import io.myriad.apiserver.admission.plugin.PluginChoice;
import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.aggregation.Aggregator;
import io.myriad.apiserver.aggregation.ExtensionReader;
import io.myriad.apiserver.aggregation.ExtensionServers;
import io.myriad.apiserver.aggregation.Extensions;
import io.myriad.apiserver.aggregation.LocalApiServices;
import io.myriad.apiserver.allocation.AddressObjects;
import io.myriad.apiserver.allocation.AddressRange;
import io.myriad.apiserver.allocation.PortBitmap;
import io.myriad.apiserver.allocation.ServiceAllocation;
import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authentication.ServiceAccountTokens;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.apiserver.authorization.Impersonation;
import io.myriad.apiserver.authorization.NodeAuthorizer;
import io.myriad.apiserver.authorization.RbacAuthorizer;
import io.myriad.apiserver.authorization.StartupAuthorizer;
import io.myriad.apiserver.balance.ConnectionBalance;
import io.myriad.apiserver.bootstrap.Bootstrap;
import io.myriad.apiserver.bootstrap.ServerEndpoints;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.client.TlsContexts;
import io.myriad.apiserver.custom.ConversionWebhook;
import io.myriad.apiserver.custom.CustomResources;
import io.myriad.apiserver.custom.DefinedVersions;
import io.myriad.apiserver.custom.DefinitionHooks;
import io.myriad.apiserver.custom.DefinitionStrategy;
import io.myriad.apiserver.custom.InstanceCleanup;
import io.myriad.apiserver.custom.RuleMetrics;
import io.myriad.apiserver.flowcontrol.ConfigurationFollower;
import io.myriad.apiserver.flowcontrol.DefaultObjects;
import io.myriad.apiserver.flowcontrol.FlowConfiguration;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.ApiServer;
import io.myriad.apiserver.http.filter.RequestHeaderConfig;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.kind.core.service.ServiceStrategy;
import io.myriad.apiserver.openapi.ApiDocuments;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.registry.BuiltinCatalog;
import io.myriad.apiserver.registry.CatalogLookup;
import io.myriad.apiserver.registry.CatalogObjects;
import io.myriad.apiserver.registry.ManifestReader;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.SchemaOwnership;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.StorageProvider;
import io.myriad.apiserver.registry.WriteHooks;
import io.myriad.apiserver.registry.hooks.DeviceAccessHooks;
import io.myriad.apiserver.registry.hooks.NamespaceHooks;
import io.myriad.apiserver.review.Reviews;
import io.myriad.apiserver.review.TokenRequests;
import io.myriad.apiserver.storage.EtcdStore;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.table.PrinterColumns;
import io.myriad.cel.CelEngine;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Reloaded;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.management.Service;
import io.myriad.metrics.MetricsText;

/**
 * The running API server: creates all components from the options, starts them in order, and stops them in reverse
 * order.
 */
final class ApiserverRuntime implements Service {
    private static final Logger log = LoggerFactory.getLogger(ApiserverRuntime.class);
    /** How long a request waits for a server that is starting before it is refused. */
    private static final Duration REQUEST_PATIENCE = Duration.ofSeconds(30);
    private static final Duration WARMING_PATIENCE = Duration.ofSeconds(30);
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");

    private final ApiserverOptions options;
    private final MeterRegistry metrics;
    private final Readiness readiness = new Readiness();
    private final InstantSource clock = InstantSource.system();
    private final RandomGenerator random = new SecureRandom();
    private final RunningParts parts = new RunningParts();
    /** What tells others of this server, and ends before it serves no more. */
    private final RunningParts announcements = new RunningParts();
    private final BackendClient backends = parts.add(new BackendClient());
    private final Patience patience;
    private final AtomicBoolean rbacStarted = new AtomicBoolean();
    private final AtomicBoolean customResourcesStarted = new AtomicBoolean();
    private final ServerCertificates certificates;
    private final AtomicReference<@Nullable Registry> registry = new AtomicReference<>();
    private final Schema schema = Schema.builtin();
    private final Storages storages;
    private final Stores stores;
    private final EtcdStore store;
    private final StoreProbe storeProbe;
    private final ResourceCatalog catalog;
    private final ObjectLookup lookup;
    private final RegistryWriter writer;
    private final @Nullable RbacAuthorizer rbac;
    private final AdmissionChain admission;
    private final CustomResources customResources;
    private final ExtensionServers extensionServers;
    private final @Nullable Aggregator aggregator;
    private final FlowControl flows;
    private final ApiServer server;

    ApiserverRuntime(ApiserverOptions options, MeterRegistry metrics, MetricsText metricsText)
            throws IOException, GeneralSecurityException {
        this.options = options;
        this.metrics = metrics;
        this.certificates = parts.add(new ServerCertificates(options, clock));
        this.patience = new Patience(options.store().patience());
        StorageKeys keys = new StorageKeys(options.store().prefix() + "/");
        this.stores = parts.add(new Stores(options.store(), keys, schema, metrics));
        this.store = stores.main();
        this.storeProbe = new StoreProbe(store);
        Strategies strategies = new Strategies(clock, options.api().eventTtl());
        CelEngine rules = RuleMetrics.engine(metrics);
        strategies.put("apiextensions.k8s.io", "CustomResourceDefinition", new DefinitionStrategy(rules));
        strategies.put("", "Service", new ServiceStrategy(serviceRanges().stream().map(AddressRange::family).toList()));
        this.storages = parts.add(new Storages(schema, keys, stores.objects(), stores.overrides(),
                kind -> strategies.of(kind, false).selectableFields(), metrics));
        AtomicReference<@Nullable ResourceCatalog> made = new AtomicReference<>();
        this.lookup = new CatalogLookup(() -> required(made).state());
        this.writer = new RegistryWriter(() -> required(made).state(), () -> required(registry));
        WriteHooks services = serviceHooks();
        AtomicReference<@Nullable Authorizer> deciding = new AtomicReference<>();
        this.catalog = new BuiltinCatalog(schema, options.api().runtimeConfig(), storageProvider(), strategies::of,
                resource -> switch (resource.name().groupResource()) {
                    case "services" -> services;
                    case "namespaces" -> new NamespaceHooks();
                    case "resourceclaims.resource.k8s.io", "resourceclaimtemplates.resource.k8s.io" ->
                        new DeviceAccessHooks(lookup, () -> required(deciding));
                    case "customresourcedefinitions.apiextensions.k8s.io" -> new DefinitionHooks(clock);
                    default -> WriteHooks.NONE;
                }).build();
        made.set(catalog);
        this.rbac = options.authorization().contains(AuthorizationMode.RBAC) ? parts.add(rbac()) : null;
        Authorizer authorizer = authorizer();
        deciding.set(authorizer);
        ServiceAddresses addresses = new ServiceAddresses(lookup, random);
        WebhookClient webhooks = new WebhookClient(addresses);
        webhooks.bindTo(metrics);
        FeatureGates.show(metrics);
        this.extensionServers = new ExtensionServers(addresses, new TlsContexts(proxyCredential()), backends);
        this.aggregator = aggregator();
        this.admission = parts.add(AdmissionPlugins.chain(pluginChoice(), lookup,
                this::admissionSource, new CatalogObjects(() -> required(made).state()), random, rbac, authorizer,
                webhooks, metrics));
        Registry operations = new Registry(admission, new SchemaOwnership(catalog::state, clock), authorizer, clock,
                random);
        registry.set(operations);
        this.customResources = parts.add(new CustomResources(catalog, storages, writer, rules,
                new InstanceCleanup(() -> operations, writer), clock,
                new ConversionWebhook.Dependencies(webhooks, random, metrics)));
        this.flows = flows(options.serving());
        this.server = server(operations, authorizer, metricsText);
    }

    private @Nullable KeyManager proxyCredential() throws IOException, GeneralSecurityException {
        ApiserverOptions.Aggregation given = options.aggregation();
        return given.certificate() == null || given.key() == null
                ? null
                : SingleKeyManager.of(CredentialChain.read(given.certificate(), given.key()));
    }

    private @Nullable Aggregator aggregator() {
        ServedResource apiServices = catalog.state().served(Aggregator.API_SERVICES);
        return apiServices == null
                ? null
                : parts.add(new Aggregator(apiServices.storage(), lookup, writer, new ExtensionReader(extensionServers),
                        options.aggregation().simulatedMetrics(), clock, metrics));
    }

    private PluginChoice pluginChoice() throws IOException {
        ApiserverOptions.Admission given = options.admission();
        return new PluginChoice(given.enabled(), given.disabled(), new PluginChoice.PodSettings(given.privileged(),
                given.notReadySeconds(), given.unreachableSeconds()),
                given.settings() == null ? AdmissionSettings.NONE : AdmissionSettings.read(given.settings()));
    }

    private static <T> T required(AtomicReference<@Nullable T> reference) {
        T value = reference.get();
        if (value == null) {
            throw new IllegalStateException("used before initialization");
        }
        return value;
    }

    private StorageProvider storageProvider() {
        return (resource, strategy) -> {
            try {
                var stored = storages.storedKind(resource);
                return new StorageProvider.Stored(storages.builtin(resource), stored.kind(), stored.encoding());
            } catch (IllegalArgumentException notStored) {
                return null;
            }
        };
    }

    private List<AddressRange> serviceRanges() {
        return AddressRange.parseAll(options.services().clusterIpRange());
    }

    private WriteHooks serviceHooks() {
        ApiserverOptions.Services services = options.services();
        return new ServiceAllocation(new AddressObjects(serviceRanges(), lookup, writer, random),
                new PortBitmap(store, options.store().prefix() + "/ranges/servicenodeports", services.firstNodePort(),
                        services.lastNodePort(), random));
    }

    private RbacAuthorizer rbac() {
        return new RbacAuthorizer(name -> {
            var served = catalog.state().served(name);
            if (served == null) {
                throw new IllegalArgumentException("--authorization-mode=RBAC requires " + name);
            }
            return new RbacAuthorizer.Source(served.storage(), served.form()::decode);
        });
    }

    private AdmissionPlugins.Source admissionSource(GroupVersionResource name) {
        ServedResource served = catalog.state().served(name);
        if (served == null) {
            throw new IllegalArgumentException("admission requires " + name);
        }
        return new AdmissionPlugins.Source(served.storage(), served.form()::decode,
                served.form()::encodeWithoutVersion, new ManifestReader(served));
    }

    private Authorizer authorizer() {
        List<Authorizer> authorizers = new ArrayList<>();
        for (AuthorizationMode mode : options.authorization()) {
            switch (mode) {
                case ALWAYS_ALLOW -> {
                    log.warn("--authorization-mode=AlwaysAllow grants every authenticated user full access;"
                            + " anonymous requests are disabled, use another authorization mode to enable them");
                    authorizers.add(new FixedAuthorizer(true));
                }
                case ALWAYS_DENY -> authorizers.add(new FixedAuthorizer(false));
                case NODE -> authorizers.add(new NodeAuthorizer(lookup, Bootstrap.defaultClusterRole("system:node")));
                case RBAC -> {
                    if (rbac != null) {
                        authorizers.add(rbac);
                    }
                }
            }
        }
        return new AuthorizerChain(authorizers);
    }

    private FlowControl flows(ApiserverOptions.Serving serving) {
        int reading = serving.maxRequestsInFlight();
        int writing = serving.maxMutatingRequestsInFlight();
        return new FlowControl(reading + writing, serving.priorityAndFairness()
                ? FlowConfiguration.ofNewCluster()
                : FlowConfiguration.plain(reading, writing), System::nanoTime, random, metrics);
    }

    private ApiServer server(Registry operations, Authorizer authorizer, MetricsText metricsText)
            throws IOException, GeneralSecurityException {
        ApiserverOptions.Authentication authentication = options.authentication();
        ApiserverOptions.Serving serving = options.serving();
        String address = serving.advertiseAddress().getHostAddress() + ":" + serving.advertisePort();
        RequestAuthentication ways = parts.add(
                new RequestAuthentication(authentication, address, lookup, clock, metrics));
        Authenticator authenticator = ways.authenticator();
        ServiceAccountTokens tokens = ways.tokens();
        Supplier<List<X509Certificate>> clientAuthorities = certificates.authorities(authentication.clientCaFile());
        Authorizer patient = new StartupAuthorizer(authorizer, readiness.whenStarted(), REQUEST_PATIENCE);
        ApiServer.Access access = new ApiServer.Access(authenticator, clientAuthorities,
                proxy(authentication.frontProxy()), new Impersonation(patient), patient,
                parts.addIfThere(options.audit().open(clock, metrics)));
        Reviews reviews = new Reviews(patient, authenticator, tokens, authentication.audiences(), clock);
        AtomicReference<@Nullable ApiDocuments> openApi = new AtomicReference<>();
        ApiServer.Content content = new ApiServer.Content(schema, catalog, operations, lookup,
                new PrinterColumns(clock, customResources::columns),
                reviews, tokens == null ? null : new TokenRequests(tokens, authentication.audiences(), clock),
                issuer(tokens),
                () -> openApi.updateAndGet(known -> known != null
                        ? known
                        : new ApiDocuments(schema, catalog, Schema.VERSION)),
                readiness.checks(storeProbe::answers, stores.keyPlugins()),
                storeProbe::answers, metrics, metricsText, backends, options.kubelets(),
                aggregator == null ? () -> Extensions.NONE : aggregator, extensionServers);
        ApiServer.Settings settings = new ApiServer.Settings(
                new InetSocketAddress(serving.bindAddress(), serving.securePort()), certificates.serving(),
                serving.maxStreams(), flows,
                serving.minRequestTimeout(), serving.goAwayChance(), options.verbosity(),
                address, serving.shutdownDelay(),
                serving.requestTimeout(), options.flags());
        return new ApiServer(settings, access, content, readiness::stopping, clock, random);
    }

    /** Clients only take keys from an issuer that they reach by https. */
    private ApiServer.@Nullable Issuer issuer(@Nullable ServiceAccountTokens tokens) {
        String keysAt = options.authentication().jwksUri();
        return tokens == null || !tokens.issuer().startsWith("https://")
                ? null
                : new ApiServer.Issuer(tokens.issuer(), keysAt == null ? "" : keysAt, tokens.algorithms(),
                        tokens.keys().toString());
    }

    private @Nullable RequestHeaderConfig proxy(ApiserverOptions.@Nullable FrontProxy proxy) throws IOException {
        return proxy == null
                ? null
                : new RequestHeaderConfig(certificates.authorities(proxy.clientCaFile()), proxy.allowedNames(),
                        proxy.userHeaders(),
                        proxy.uidHeaders(), proxy.groupHeaders(), proxy.extraPrefixes());
    }

    /** Starts to serve and returns when the server is ready: caches of what decides are filled, basic objects made. */
    @Override
    public void start() throws IOException {
        storages.start();
        admission.start();
        Duration interval = options.store().compactionInterval();
        storages.compactEvery(interval, store.compactor(interval, clock)::turn);
        ConnectionBalance balance = new ConnectionBalance(store, options.store().prefix() + "/",
                UUID.randomUUID().toString());
        announcements.add(balance);
        // Clients have other servers until this one serves them as well. A single one had better accept them soon.
        if (!balance.isAlone()) {
            storages.warm(WARMING_PATIENCE, () -> !balance.isAlone());
        }
        server.start();
        Bootstrap objects = new Bootstrap(lookup, writer,
                new Bootstrap.Settings(serviceRanges().getFirst().address(1),
                        serviceRanges().stream().map(AddressRange::cidr).toList(), server.port(),
                        ClientTrust.of(options.authentication()), options.api().bootstrapObjectsFile()),
                clock);
        try {
            patience.retry(() -> bootstrap(objects), objects::progress);
        } catch (IllegalStateException | StatusException failure) {
            throw new IllegalStateException("failed to start with the store: " + failure.getMessage(), failure);
        }
        followFlowSchemas();
        // Nodes, controllers and schedulers all begin with the pods. Until they are read, their requests only delay that.
        storages.warm(Objects.requireNonNull(schema.resource(PODS)), WARMING_PATIENCE);
        readiness.started();
        if (aggregator != null && catalog.state().served(Aggregator.API_SERVICES) instanceof ServedResource served) {
            aggregator.start();
            parts.add(new LocalApiServices(new DefinedVersions(catalog), served.storage(), lookup, writer)).start();
        }
        balance.start(server.connections());
        publish();
        parts.add(objects.follow(Reloaded.INTERVAL));
    }

    private void followFlowSchemas() {
        ServedResource schemas = catalog.state().served(ConfigurationFollower.SCHEMAS);
        ServedResource levels = catalog.state().served(ConfigurationFollower.LEVELS);
        if (schemas == null || levels == null) {
            return;
        }
        parts.add(new DefaultObjects(lookup, writer)).start();
        if (options.serving().priorityAndFairness()) {
            patience.await(parts
                    .add(new ConfigurationFollower(flows, schemas.storage(), levels.storage(), lookup, writer, clock))
                    .start(), "flow schemas");
        }
    }

    /** Tells the rest of the cluster where this server is, unless it can only be reached from this machine. */
    private void publish() {
        InetAddress address = options.serving().advertiseAddress();
        int port = options.serving().advertisePort();
        switch (options.api().endpointReconciler()) {
            case LEASE -> {
                if (!address.isLoopbackAddress() && !address.isAnyLocalAddress()) {
                    ServerEndpoints published = new ServerEndpoints(store, options.store().prefix() + "/",
                            IpAddresses.format(address), HostAddress.isForwarded(address),
                            port == 0 ? server.port() : port, schema, lookup, writer);
                    announcements.add(published);
                    published.start();
                }
            }
            case NONE -> {}
        }
    }

    private void bootstrap(Bootstrap objects) {
        if (rbac != null && rbacStarted.compareAndSet(false, true)) {
            patience.await(rbac.start(), "roles and bindings");
        }
        if (customResourcesStarted.compareAndSet(false, true)) {
            patience.await(customResources.start(), "definitions of custom resources");
        }
        objects.run();
    }

    /** Whether all is there to serve: basic objects and the roles that decide; and the server is not about to stop. */
    boolean started() {
        return readiness.isReady();
    }

    /** Whether the store answers now. */
    boolean storeReachable() {
        return storeProbe.answers();
    }

    int port() {
        return server.port();
    }

    @Override
    public void close() {
        announcements.close();
        server.close();
        parts.close();
    }
}

package io.myriad.apiserver;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

import io.myriad.api.schema.Schema;
import io.myriad.api.version.Features;
import io.myriad.apiserver.aggregation.Aggregator;
import io.myriad.apiserver.aggregation.ExtensionServers;
import io.myriad.apiserver.aggregation.Extensions;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.custom.CustomResources;
import io.myriad.apiserver.flowcontrol.FlowConfiguration;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.ApiServer;
import io.myriad.apiserver.http.call.RequestInterceptor;
import io.myriad.apiserver.http.endpoint.HealthChecks;
import io.myriad.apiserver.http.overload.WriteOrder;
import io.myriad.apiserver.openapi.ApiDocuments;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.review.Reviews;
import io.myriad.apiserver.review.TokenRequests;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.table.PrinterColumns;
import io.myriad.metrics.MetricsText;

/** Wires the HTTP server of the secure port. */
@Configuration(proxyBeanMethods = false)
final class ServingConfiguration {
    private final ApiserverOptions options;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final MeterRegistry metrics;
    private final ServerHealth health;
    private final ResourceCatalog catalog;

    ServingConfiguration(ApiserverOptions options, InstantSource clock, RandomGenerator random, MeterRegistry metrics,
            ServerHealth health, ResourceCatalog catalog) {
        this.options = options;
        this.clock = clock;
        this.random = random;
        this.metrics = metrics;
        this.health = health;
        this.catalog = catalog;
    }

    @Bean
    FlowControl flowControl() {
        ApiserverOptions.Serving serving = options.serving();
        int reading = serving.maxRequestsInFlight();
        int writing = serving.maxMutatingRequestsInFlight();
        return new FlowControl(reading + writing,
                serving.priorityAndFairness()
                        ? FlowConfiguration.ofNewCluster()
                        : FlowConfiguration.plain(reading, writing),
                System::nanoTime, random, metrics);
    }

    @Bean
    HealthChecks healthChecks(StoreProbe store, Stores stores, Storages storages) {
        return health.checks(store::answers, storages::isMainStale, stores.keyPlugins());
    }

    @Bean
    StaleWatches staleWatches(Storages storages, ApiServer server) {
        return new StaleWatches(storages, server).start();
    }

    @Bean
    PrinterColumns printerColumns(CustomResources customResources) {
        return new PrinterColumns(options.features(), clock, customResources::columns);
    }

    @Bean
    ApiServer.Content content(Registry registry, ObjectLookup lookup, PrinterColumns columns, Reviews reviews,
            @Nullable TokenRequests tokens, ApiServer.@Nullable Issuer issuer, HealthChecks checks, StoreProbe store,
            MetricsText metricsText, BackendClient backends, @Nullable Aggregator aggregator,
            ExtensionServers extensionServers) {
        Schema schema = Schema.of(options.features().version());
        return new ApiServer.Content(schema, catalog, registry, lookup, columns, reviews, tokens, issuer,
                SingletonSupplier.of(() -> new ApiDocuments(schema, catalog, schema.version().gitVersion())), checks,
                store::answers,
                metrics, metricsText, backends, options.kubelets(),
                aggregator == null ? () -> Extensions.NONE : aggregator, extensionServers);
    }

    /** {@link ApiserverService} closes it, after it has withdrawn the server's address. */
    @Bean(destroyMethod = "")
    ApiServer apiServer(ApiServer.Access access, ApiServer.Content content, ServerCertificates certificates,
            FlowControl flows, @Nullable RequestInterceptor interceptor) throws IOException {
        for (Features.State gate : options.features().states()) {
            Gauge.builder("kubernetes_feature_enabled", () -> gate.enabled() ? 1 : 0)
                    .tags("name", gate.name(), "stage", gate.stage()).register(metrics);
        }
        ApiserverOptions.Serving serving = options.serving();
        ApiServer.Settings settings = new ApiServer.Settings(
                new InetSocketAddress(serving.bindAddress(), serving.securePort()), certificates.serving(),
                serving.maxStreams(), flows, new WriteOrder(serving.nodeLevels(), serving.controllerLevels()),
                serving.minRequestTimeout(), serving.goAwayChance(), options.verbosity(),
                serving.advertisedHostPort(), serving.shutdownDelay(), serving.requestTimeout(), options.flags());
        return new ApiServer(settings, access, content, interceptor == null ? RequestInterceptor.NONE : interceptor,
                health::stopping, clock, random);
    }
}

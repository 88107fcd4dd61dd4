package io.myriad.apiserver;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import io.myriad.apiserver.aggregation.Aggregator;
import io.myriad.apiserver.aggregation.LocalApiServices;
import io.myriad.apiserver.allocation.AddressRange;
import io.myriad.apiserver.allocation.AllocationRepair;
import io.myriad.apiserver.authentication.LegacyTokenUses;
import io.myriad.apiserver.authentication.ServiceAccountTokens;
import io.myriad.apiserver.authorization.RbacAuthorizer;
import io.myriad.apiserver.bootstrap.Bootstrap;
import io.myriad.apiserver.custom.CustomResources;
import io.myriad.apiserver.custom.DefinedVersions;
import io.myriad.apiserver.flowcontrol.DefaultObjects;
import io.myriad.apiserver.flowcontrol.FlowConfigController;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.certificates.Reloaded;

/** The steps between listening and readiness, and the server's own controllers that they start. */
@Component
final class PostStartHooks implements AutoCloseable {
    /** The period of upstream's controllers for the Service {@code kubernetes} and the default ServiceCIDR. */
    private static final Duration REPAIR_PERIOD = Duration.ofSeconds(10);

    private final ApiserverOptions options;
    private final ResourceCatalog catalog;
    private final ObjectLookup lookup;
    private final RegistryWriter writer;
    private final @Nullable RbacAuthorizer rbac;
    private final CustomResources customResources;
    private final @Nullable Aggregator aggregator;
    private final FlowControl flows;
    private final AllocationRepair allocations;
    private final DependencyMonitor dependencies;
    private final @Nullable ServiceAccountTokens tokens;
    private final InstantSource clock;
    private final StartupRetry retry;
    private final RunningParts controllers = new RunningParts();

    PostStartHooks(ApiserverOptions options, ResourceCatalog catalog, ObjectLookup lookup, RegistryWriter writer,
            @Nullable RbacAuthorizer rbac, CustomResources customResources, @Nullable Aggregator aggregator,
            FlowControl flows, AllocationRepair allocations, DependencyMonitor dependencies,
            RequestAuthentication authentication, StoreProbe probe, Stores stores, InstantSource clock) {
        this.options = options;
        this.catalog = catalog;
        this.lookup = lookup;
        this.writer = writer;
        this.rbac = rbac;
        this.customResources = customResources;
        this.aggregator = aggregator;
        this.flows = flows;
        this.allocations = allocations;
        this.dependencies = dependencies;
        this.tokens = authentication.tokens();
        this.clock = clock;
        this.retry = new StartupRetry(options.store().initializationTimeout(),
                () -> probe.isThere() || stores.main().wasReached());
    }

    /** Syncs the caches that request handling depends on, and creates the bootstrap objects. */
    Bootstrap beforeReady(int port) throws IOException {
        List<AddressRange> ranges = options.services().ranges();
        Bootstrap objects = new Bootstrap(lookup, writer,
                new Bootstrap.Settings(options.features(),
                        (group, version) -> catalog.state().isBuiltin(group) && catalog.state().serves(group, version),
                        ranges.getFirst().address(1),
                        ranges.stream().map(AddressRange::cidr).toList(),
                        port,
                        ClientTrust.of(options.authentication()), options.api().bootstrapObjectsFile()),
                clock);
        dependencies.start();
        if (rbac != null) {
            retry.await(rbac.start(), "roles and bindings");
        }
        retry.await(customResources.start(), "CRDs");
        retry.create(objects::run, "the bootstrap objects");
        allocations.start();
        followFlowSchemas();
        return objects;
    }

    private void followFlowSchemas() {
        ServedResource schemas = catalog.state().served(FlowConfigController.SCHEMAS);
        ServedResource levels = catalog.state().served(FlowConfigController.LEVELS);
        if (schemas == null || levels == null) {
            return;
        }
        controllers.add(new DefaultObjects(lookup, writer)).start();
        if (options.serving().priorityAndFairness()) {
            retry.await(controllers
                    .add(new FlowConfigController(flows, schemas.storage(), levels.storage(), lookup, writer, clock))
                    .start(), "flow schemas");
        }
    }

    /** Starts the controllers that readiness does not depend on. */
    void afterReady(Bootstrap objects) throws IOException {
        ServedResource served = catalog.state().served(Aggregator.API_SERVICES);
        if (aggregator != null && served != null) {
            aggregator.start();
            controllers.add(new LocalApiServices(new DefinedVersions(catalog), served.storage(), lookup, writer))
                    .start();
        }
        controllers.add(objects.follow(Reloaded.INTERVAL));
        controllers.add(ReconcileLoop.every(REPAIR_PERIOD, "restore system objects",
                () -> objects.repair(() -> ClientTrust.of(options.authentication())))).startAfter(REPAIR_PERIOD);
        if (tokens != null) {
            LegacyTokenUses uses = tokens.lastUses();
            controllers.add(ReconcileLoop.every(REPAIR_PERIOD, "track legacy tokens", () -> uses.write(writer)))
                    .start();
        }
    }

    @Override
    public void close() {
        controllers.close();
    }
}

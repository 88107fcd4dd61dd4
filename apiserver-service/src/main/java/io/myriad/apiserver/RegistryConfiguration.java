package io.myriad.apiserver;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.plugin.AdmissionPlugins;
import io.myriad.apiserver.admission.plugin.AdmissionSettings;
import io.myriad.apiserver.admission.plugin.PluginSelection;
import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.aggregation.Aggregator;
import io.myriad.apiserver.aggregation.ExtensionReader;
import io.myriad.apiserver.aggregation.ExtensionServers;
import io.myriad.apiserver.aggregation.SimulatedApis;
import io.myriad.apiserver.allocation.AddressObjects;
import io.myriad.apiserver.allocation.AllocationRepair;
import io.myriad.apiserver.allocation.EndpointsDeletion;
import io.myriad.apiserver.allocation.PortBitmap;
import io.myriad.apiserver.allocation.ServiceAllocation;
import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.apiserver.authorization.RbacAuthorizer;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.client.TlsContexts;
import io.myriad.apiserver.custom.ConversionWebhook;
import io.myriad.apiserver.custom.CustomResources;
import io.myriad.apiserver.custom.DefinitionHooks;
import io.myriad.apiserver.custom.InstanceCleanup;
import io.myriad.apiserver.http.call.RequestInterceptor;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.registry.CatalogObjects;
import io.myriad.apiserver.registry.ManifestReader;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.SchemaOwnership;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.WriteHooks;
import io.myriad.apiserver.registry.hooks.DeviceAccessHooks;
import io.myriad.apiserver.registry.hooks.NamespaceHooks;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.cel.validation.CelEngine;
import io.myriad.certificates.ReloadingKeyManager;

/** Wires admission, the registry, and the controllers for custom resources and extension API servers. */
@Configuration(proxyBeanMethods = false)
final class RegistryConfiguration {
    private final ApiserverOptions options;
    private final ResourceCatalog catalog;
    private final ObjectLookup lookup;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final MeterRegistry metrics;
    private final RequestInterceptor interceptor;
    private final boolean sandboxed;
    private final boolean skipsWebhooks;

    RegistryConfiguration(ApiserverOptions options, ResourceCatalog catalog, ObjectLookup lookup, InstantSource clock,
            RandomGenerator random, MeterRegistry metrics, @Nullable RequestInterceptor interceptor,
            @Nullable Sandbox sandbox) {
        this.sandboxed = sandbox != null;
        this.skipsWebhooks = sandboxed || options.api().isolated();
        this.options = options;
        this.catalog = catalog;
        this.lookup = lookup;
        this.clock = clock;
        this.random = random;
        this.metrics = metrics;
        this.interceptor = Objects.requireNonNullElse(interceptor, RequestInterceptor.NONE);
    }

    @Bean
    ServiceAddresses serviceAddresses() {
        return new ServiceAddresses(lookup, random);
    }

    @Bean
    WebhookClient webhookClient(ServiceAddresses addresses, BackendClient backends) {
        WebhookClient webhooks = new WebhookClient(addresses, backends);
        webhooks.bindTo(metrics);
        return webhooks;
    }

    @Bean
    AdmissionChain admission(@Nullable RbacAuthorizer rbac, AuthorizerChain authorizer, WebhookClient webhooks,
            ObjectProvider<AdmissionPlugin> embedded) throws IOException {
        ApiserverOptions.Admission given = options.admission();
        PluginSelection plugins = new PluginSelection(options.features(), given.enabled(),
                skipsWebhooks
                        ? Stream.concat(Sandbox.DISABLED_PLUGINS.stream(), given.disabled().stream()).toList()
                        : given.disabled(),
                new PluginSelection.PodSettings(given.privileged(), given.notReadySeconds(),
                        given.unreachableSeconds()),
                given.settings() == null ? AdmissionSettings.NONE : AdmissionSettings.read(given.settings()));
        return AdmissionPlugins.chain(plugins, lookup, this::admissionSource, new CatalogObjects(catalog::state),
                random, rbac, authorizer, new ObservedAuthorizer(authorizer, interceptor::allowsOwnerReference),
                webhooks,
                embedded.orderedStream().toList(), metrics);
    }

    private AdmissionPlugins.Source admissionSource(GroupVersionResource name) {
        // Before a resource is stable, --runtime-config can enable it in another version.
        ServedResource served = Stream.of(name.version(), "v1beta1", "v1alpha1")
                .map(version -> catalog.state()
                        .served(new GroupVersionResource(name.group(), version, name.resource())))
                .filter(Objects::nonNull).findFirst().orElseThrow(() -> new IllegalArgumentException(
                        "admission requires " + name.groupResource() + "; enable it with --runtime-config"));
        return new AdmissionPlugins.Source(served.storage(), served.form()::decode,
                served.form()::encodeWithoutVersion, new ManifestReader(served));
    }

    @Bean
    PortBitmap nodePorts(Stores stores) {
        return new PortBitmap(stores.main(), options.store().prefix() + "/ranges/servicenodeports",
                options.services().firstNodePort(), options.services().lastNodePort(), random);
    }

    @Bean
    AllocationRepair allocationRepair(PortBitmap nodePorts, RegistryWriter writer) {
        AllocationRepair repair = new AllocationRepair(catalog.state(), addresses(writer), nodePorts, writer,
                options.serving().requestTimeout(), clock, System::nanoTime);
        FunctionCounter.builder("myriad_repair_warnings", repair, AllocationRepair::warnings).register(metrics);
        return repair;
    }

    private AddressObjects addresses(ObjectWriter writer) {
        return new AddressObjects(options.services().ranges(), lookup, writer, random);
    }

    /** The allocation of cluster IPs creates IPAddress objects, through a registry without hooks. */
    @Bean
    Registry registry(AdmissionChain admission, AuthorizerChain authorizer, PortBitmap nodePorts) {
        Registry plain = new Registry(options.features(), admission, new SchemaOwnership(catalog::state, clock),
                new ObservedAuthorizer(authorizer, interceptor::allowsWrite), clock, random);
        ObjectWriter writer = new RegistryWriter(catalog::state, plain);
        WriteHooks allocation = new ServiceAllocation(addresses(writer), nodePorts);
        WriteHooks serviceHooks = options.features().isEnabled(Feature.RETAINED_ENDPOINTS)
                ? allocation
                : new EndpointsDeletion(allocation, writer);
        WriteHooks devices = new DeviceAccessHooks(lookup, authorizer, options.features());
        return plain
                .withHooks(Map.of("services", serviceHooks, "namespaces", new NamespaceHooks(), "resourceclaims",
                        devices,
                        "resourceclaimtemplates", devices, "customresourcedefinitions", new DefinitionHooks(clock)));
    }

    @Bean
    RegistryWriter writer(Registry registry) {
        return new RegistryWriter(catalog::state, registry);
    }

    @Bean
    CustomResources customResources(Storages storages, Registry registry, RegistryWriter writer, CelEngine rules,
            WebhookClient webhooks) {
        return new CustomResources(catalog, storages, writer, rules, new InstanceCleanup(registry, writer), clock,
                skipsWebhooks ? null : new ConversionWebhook.Dependencies(webhooks, random, metrics));
    }

    @Bean
    BackendClient backendClient() {
        return new BackendClient(options.api().isolated());
    }

    @Bean
    ExtensionServers extensionServers(ServiceAddresses addresses, BackendClient backends)
            throws IOException, GeneralSecurityException {
        ApiserverOptions.Aggregation given = options.aggregation();
        KeyManager credential = given.certificate() == null || given.key() == null
                ? null
                : ReloadingKeyManager.read(given.certificate(), given.key());
        return new ExtensionServers(addresses, new TlsContexts(credential), backends);
    }

    /** Null if {@code --runtime-config} disables APIServices, and in a sandbox. */
    @Bean
    @Nullable
    Aggregator aggregator(RegistryWriter writer, ExtensionServers servers) {
        ServedResource apiServices = catalog.state().served(Aggregator.API_SERVICES);
        return apiServices == null || sandboxed
                ? null
                : new Aggregator(apiServices.storage(), lookup, writer, new ExtensionReader(servers),
                        options.aggregation().simulatedMetrics() ? new SimulatedApis(catalog::state) : null, clock,
                        metrics);
    }
}

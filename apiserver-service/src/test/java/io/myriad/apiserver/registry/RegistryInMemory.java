package io.myriad.apiserver.registry;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.schema.Resource;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.plugin.AdmissionPlugins;
import io.myriad.apiserver.admission.plugin.AdmissionSettings;
import io.myriad.apiserver.admission.plugin.PluginSelection;
import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ProtobufIndexer;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.StoredKind;
import io.myriad.apiserver.storage.testing.InMemoryStore;

/** A registry without a store behind it, whose users may do everything. */
final class RegistryInMemory implements AutoCloseable {
    private static final Set<String> ROLLOUT = Set.of("pods", "events", "events.events.k8s.io", "endpoints",
            "endpointslices.discovery.k8s.io", "replicasets.apps", "namespaces", "serviceaccounts", "nodes",
            "limitranges", "resourcequotas");

    private record Everything() implements Authorizer {
        @Override
        public Decision authorize(Attributes attributes) {
            return new Decision(true, "", "");
        }

        @Override
        public List<Rule> rulesFor(User user, String namespace) {
            return List.of();
        }
    }

    private final ResourceCatalog.State catalog;
    final Registry registry;

    /** @param resources what is stored, as {@code leases.coordination.k8s.io} */
    RegistryInMemory(Set<String> resources, AdmissionChain admission, InstantSource clock) {
        this(resources, admission, clock, inMemory());
    }

    private static Function<Resource, ObjectStorage> inMemory() {
        InMemoryStore store = new InMemoryStore();
        return resource -> store.storage(resource.name().groupResource(),
                new ProtobufIndexer(resource.type(), Map.of()));
    }

    RegistryInMemory(Set<String> resources, AdmissionChain admission, InstantSource clock,
            Function<Resource, ObjectStorage> storages) {
        this(resources::contains, _ -> admission, clock, storages);
    }

    private RegistryInMemory(Predicate<String> resources, Function<ResourceCatalog.State, AdmissionChain> admission,
            InstantSource clock, Function<Resource, ObjectStorage> storages) {
        StorageKeys keys = new StorageKeys("/registry/");
        catalog = new BuiltinCatalog(Features.LATEST, Map.of(), (resource, strategy) -> {
            String name = resource.name().groupResource();
            if (!resources.test(name)) {
                return null;
            }
            StoredKind stored = keys.builtin(resource);
            return new StorageProvider.Stored(storages.apply(resource),
                    stored.kind(), stored.encoding());
        }, new Strategies(clock)::of).build().state();
        registry = new Registry(Features.LATEST, admission.apply(catalog), new SchemaOwnership(() -> catalog, clock),
                new Everything(), clock, new Random(1));
    }

    /** Stores what a rollout writes, and has the namespace {@code default} with its service account. */
    static RegistryInMemory withDefaultAdmission(InstantSource clock) {
        RegistryInMemory memory = new RegistryInMemory(
                name -> ROLLOUT.contains(name) || name.endsWith(".admissionregistration.k8s.io"),
                RegistryInMemory::defaultAdmission, clock, inMemory());
        memory.registry.admission().start();
        for (String name : List.of("namespaces", "serviceaccounts")) {
            ServedResource resource = memory.resource("", "v1", name);
            memory.registry.create(resource,
                    resource.read(ProductionLoad.json("{'metadata':{'name':'default'}}")).object(),
                    request("", "", "test").named(resource.resource().namespaced() ? "default" : "", ""));
        }
        return memory;
    }

    private static AdmissionChain defaultAdmission(ResourceCatalog.State catalog) {
        CatalogLookup lookup = new CatalogLookup(() -> catalog);
        Random random = new Random(1);
        return AdmissionPlugins.chain(new PluginSelection(Features.LATEST, List.of(), List.of(),
                new PluginSelection.PodSettings(true, 300, 300), AdmissionSettings.NONE), lookup, name -> {
                    ServedResource served = catalog.served(name);
                    return new AdmissionPlugins.Source(served.storage(), served.form()::decode,
                            served.form()::encodeWithoutVersion, new ManifestReader(served));
                }, new CatalogObjects(() -> catalog), random, null, new Everything(), new Everything(),
                new WebhookClient(new ServiceAddresses(lookup, random), new BackendClient(true)), List.of(),
                new SimpleMeterRegistry());
    }

    @Override
    public void close() {
        registry.admission().close();
    }

    ServedResource resource(String group, String version, String resource) {
        return catalog.served(new GroupVersionResource(group, version, resource));
    }

    /** Returns a request body in JSON, whose unknown fields cause warnings. */
    static RequestBody body(ServedResource resource, byte[] json) {
        return new RequestBody(json, "application/json", false, request -> {
            JsonReader.Parsed parsed = resource.read(json);
            parsed.problems().forEach(request.warnings());
            return parsed.object();
        });
    }

    /** Returns a request body in protobuf. */
    static RequestBody protobuf(ServedResource resource, byte[] body, boolean audited, Runnable onDecoding) {
        return new RequestBody(body, "application/vnd.kubernetes.protobuf", audited, _ -> {
            onDecoding.run();
            Envelope envelope = Envelope.parse(body);
            return ProtobufReader.read(body, envelope.offset(), envelope.length(), resource.type())
                    .put("apiVersion", envelope.apiVersion()).put("kind", envelope.kind());
        });
    }

    /** A write in the namespace {@code default}. */
    static WriteRequest request(String name, String subresource, String manager) {
        return new WriteRequest(new User("somebody", "", List.of(), Map.of()), "", "default", name, subresource,
                manager,
                false, FieldValidation.IGNORE, warning -> {});
    }
}

package io.myriad.apiserver.registry;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Resource;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ProtobufIndexer;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.StoredKind;
import io.myriad.apiserver.storage.testing.InMemoryStore;

/** A registry without a store behind it, whose users may do everything. */
final class RegistryInMemory {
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
        StorageKeys keys = new StorageKeys("/registry/");
        catalog = new BuiltinCatalog(Features.LATEST, Map.of(), (resource, strategy) -> {
            String name = resource.name().groupResource();
            if (!resources.contains(name)) {
                return null;
            }
            StoredKind stored = keys.builtin(resource);
            return new StorageProvider.Stored(storages.apply(resource),
                    stored.kind(), stored.encoding());
        }, new Strategies(clock)::of).build().state();
        registry = new Registry(Features.LATEST, admission, new SchemaOwnership(() -> catalog, clock), new Everything(),
                clock,
                new Random(1));
    }

    ServedResource resource(String group, String version, String resource) {
        return catalog.served(new GroupVersionResource(group, version, resource));
    }

    /** A write in the namespace {@code default}. */
    static WriteRequest request(String name, String subresource, String manager) {
        return new WriteRequest(new User("somebody", "", List.of(), Map.of()), "", "default", name, subresource,
                manager,
                false, FieldValidation.IGNORE, warning -> {});
    }
}

package io.myriad.apiserver.registry;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.Resource;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.share.Urgency;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ProtobufIndexer;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.StoredKind;
import io.myriad.apiserver.storage.testing.InMemoryStore;

import static org.assertj.core.api.Assertions.assertThat;

class CollectionDeleterTest {
    private static final ObjectStorage.ListQuery ALL = new ObjectStorage.ListQuery(
            new Selection("default", LabelSelector.everything(), FieldSelector.everything()), "",
            ObjectStorage.VersionMatch.UNSET, 0, "");
    private static final Authorizer EVERYTHING = new Authorizer() {
        @Override
        public Decision authorize(Attributes attributes) {
            return new Decision(true, "", "");
        }

        @Override
        public List<Rule> rulesFor(User user, String namespace) {
            return List.of();
        }
    };

    private final InstantSource clock = InstantSource.system();
    private final Queue<String> read = new ConcurrentLinkedQueue<>();
    private Runnable afterList = () -> {};
    private final ResourceCatalog.State catalog = catalog().state();
    private final Registry registry = new Registry(Features.LATEST, new AdmissionChain(List.of()),
            new SchemaOwnership(() -> catalog, clock), EVERYTHING, clock, new Random(1));
    private final ServedResource configMaps = catalog.served(new GroupVersionResource("", "v1", "configmaps"));

    /** A read of each object from the store's quorum would take longer than its deletion. */
    @Test
    void onlyWhatHasChangedSinceTheListIsReadAgain() {
        List.of("changed", "deleted", "same", "same-too").forEach(this::create);
        afterList = () -> {
            afterList = () -> {};
            registry.patch(configMaps, Strategy.Target.MAIN, PatchType.MERGE,
                    json("{\"data\":{\"a\":\"b\"}}"), false, request("changed"));
            registry.delete(configMaps, request("deleted"), DeleteOptions.NONE);
            read.clear();
        };

        registry.deleteCollection(configMaps, ALL, request(""), DeleteOptions.NONE);

        assertThat(read).containsExactlyInAnyOrder("changed", "deleted");
        assertThat(configMaps.storage().list(ALL).items()).isEmpty();
    }

    @Test
    void theRequestIsChargedForItsDeletions() {
        IntStream.rangeClosed(0, 2 * CollectionDeleter.SAMPLE_EVERY).forEach(number -> create("map-" + number));
        List<Long> charges = new ArrayList<>();

        new RequestContext("user", RequestContext.NONE.share(), Urgency.BULK, new RequestContext.Account() {
            @Override
            public void worked(long cpuNanos) {
                charges.add(cpuNanos);
            }
        }).run(() -> registry.deleteCollection(configMaps, ALL, request(""), DeleteOptions.NONE));

        assertThat(charges).hasSize(2).allMatch(nanos -> nanos > 0);
        assertThat(configMaps.storage().list(ALL).items()).isEmpty();
    }

    private void create(String name) {
        registry.create(configMaps, JsonReader.read(json("{\"metadata\":{\"name\":\"" + name + "\"}}"),
                configMaps.type()).object().put("kind", "ConfigMap").put("apiVersion", "v1"), request(""));
    }

    private static byte[] json(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static WriteRequest request(String name) {
        return new WriteRequest(new User("admin", "", List.of(), Map.of()), "", "default", name, "", "test", false,
                FieldValidation.IGNORE, warning -> {});
    }

    private ResourceCatalog catalog() {
        InMemoryStore store = new InMemoryStore();
        StorageKeys keys = new StorageKeys("/registry/");
        Strategies strategies = new Strategies(clock);
        return new BuiltinCatalog(Features.LATEST, Map.of(), (resource, strategy) -> {
            if (!resource.name().groupResource().equals("configmaps")) {
                return null;
            }
            StoredKind stored = keys.builtin(resource);
            return new StorageProvider.Stored(observed(store, resource), stored.kind(), stored.encoding());
        }, strategies::of).build();
    }

    /** Writes down what is read, and lets something happen once there is a list. */
    private ObjectStorage observed(InMemoryStore store, Resource resource) {
        ObjectStorage storage = store.storage("configmaps", new ProtobufIndexer(resource.type(), Map.of()));
        return (ObjectStorage) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{ObjectStorage.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("get")) {
                        read.add((String) arguments[1]);
                    }
                    Object result;
                    try {
                        result = method.invoke(storage, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                    if (method.getName().equals("list")) {
                        afterList.run();
                    }
                    return result;
                });
    }
}

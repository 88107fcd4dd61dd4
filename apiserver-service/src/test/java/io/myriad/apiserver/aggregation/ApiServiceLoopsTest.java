package io.myriad.apiserver.aggregation;

import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.storage.JsonIndexer;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.testing.InMemoryStore;

import static org.assertj.core.api.Assertions.assertThat;

/** An error for one APIService affects no other. */
@Timeout(60)
class ApiServiceLoopsTest {
    private final ObjectStorage storage = new InMemoryStore().storage("apiservices", new JsonIndexer(
            Schema.builtin().kind(new GroupVersionKind("apiregistration.k8s.io", "v1", "APIService")), Map.of()));
    private final Api api = new Api();

    /** Throws an error for everything whose name contains {@code bad}, and records the other writes. */
    private static final class Api implements ObjectLookup, ObjectWriter {
        private final List<ObjectNode> apiServices = new CopyOnWriteArrayList<>();
        private final BlockingQueue<String> writes = new LinkedBlockingQueue<>();

        private static void failIfBad(String name) {
            if (name.contains("bad")) {
                throw new StackOverflowError();
            }
        }

        private void write(String verb, String name) {
            failIfBad(name);
            writes.add(verb + " " + name);
        }

        @Override
        public @Nullable ObjectNode cached(GroupVersionResource resource, String namespace, String name) {
            failIfBad(name);
            return null;
        }

        @Override
        public @Nullable ObjectNode current(GroupVersionResource resource, String namespace, String name) {
            return cached(resource, namespace, name);
        }

        @Override
        public List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value) {
            return apiServices.stream().map(ObjectNode::deepCopy).toList();
        }

        @Override
        public void create(GroupVersionResource resource, String namespace, ObjectNode object) {
            write("create", object.at("/metadata/name").asString());
        }

        @Override
        public void update(GroupVersionResource resource, String namespace, ObjectNode object) {
            write("update", object.at("/metadata/name").asString());
        }

        @Override
        public void updateStatus(GroupVersionResource resource, String namespace, ObjectNode object) {
            write(object.at("/status/conditions/0/reason").asString(), object.at("/metadata/name").asString());
        }

        @Override
        public void applyStatus(GroupVersionResource resource, ObjectNode part, String manager) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(GroupVersionResource resource, String namespace, String name) {
            write("delete", name);
        }
    }

    private ObjectNode add(String group) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.putObject("metadata").put("name", "v1." + group);
        object.putObject("spec").put("group", group).put("version", "v1");
        api.apiServices.add(object);
        storage.create("", "v1." + group, JsonWriter.write(object), 0);
        return object;
    }

    private Set<String> firstWrites(int count) throws InterruptedException {
        Set<String> writes = new HashSet<>();
        while (writes.size() < count) {
            writes.add(api.writes.take());
        }
        return writes;
    }

    @Test
    void conditionsAreWritten() throws InterruptedException {
        add("bad.example");
        add("local.example");
        add("failing.example").withObject("/spec/service").put("name", "bad");
        add("remote.example").withObject("/spec/service").put("name", "missing");
        try (Aggregator aggregator = new Aggregator(storage, api, api, new ExtensionReader(null), null,
                InstantSource.system(), new SimpleMeterRegistry())) {
            aggregator.start();
            assertThat(firstWrites(3)).containsExactlyInAnyOrder("Local v1.local.example",
                    "FailedDiscoveryCheck v1.failing.example", "ServiceNotFound v1.remote.example");
        }
    }

    @Test
    void localOnesFollowTheDefinitionsThatExistAtTheStart() throws InterruptedException {
        add("users.example");
        for (String group : List.of("gone.example", "changed.example", "newer.example")) {
            add(group).withObject("/metadata/labels").put("kube-aggregator.kubernetes.io/automanaged", "true");
        }
        LocalApiServices.Definitions definitions = new LocalApiServices.Definitions() {
            @Override
            public Set<String> served() {
                return Set.of("bad.example/v1", "changed.example/v1", "stored.example/v1", "users.example/v1");
            }

            @Override
            public boolean isDefined(String group, String version) {
                return !group.equals("gone.example");
            }

            @Override
            public void onChange(Runnable listener) {}
        };
        try (LocalApiServices local = new LocalApiServices(definitions, storage, api, api)) {
            local.start();
            assertThat(firstWrites(3)).containsExactlyInAnyOrder("delete v1.gone.example", "update v1.changed.example",
                    "create v1.stored.example");
        }
    }
}

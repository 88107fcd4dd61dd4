package io.myriad.apiserver.bootstrap;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.schema.Schema;
import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BootstrapTest {
    private static final BiPredicate<String, String> STABLE = (group, version) -> version.matches("v\\d");
    private static final String TRACKING = "configmaps kube-system/kube-apiserver-legacy-service-account-token-tracking";

    private final Map<String, ObjectNode> objects = new ConcurrentHashMap<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final Bootstrap bootstrap = new Bootstrap(new Lookup(), new Writer(),
            new Bootstrap.Settings(Features.LATEST, STABLE, "10.0.0.1", List.of("10.0.0.0/16"), 6443, Map.of(), null),
            InstantSource.fixed(Instant.parse("2026-03-01T23:59:59Z")));

    private static String key(GroupVersionResource resource, String namespace, String name) {
        return resource.resource() + " " + namespace + "/" + name;
    }

    private JsonNode since() {
        ObjectNode map = objects.get(TRACKING);
        assertThat(map).isNotNull();
        return map.path("data").path("since");
    }

    @Test
    void tellsSinceWhenTokensAreTracked() {
        bootstrap.run();
        assertThat(since().asString()).isEqualTo("2026-03-01");
    }

    @Test
    void theDateStaysAndIsMendedWhenItIsNone() {
        bootstrap.run();
        ObjectNode data = (ObjectNode) objects.get(TRACKING).path("data");
        data.put("since", "2025-12-24");
        bootstrap.run();
        assertThat(since().asString()).isEqualTo("2025-12-24");
        data.put("since", "yesterday");
        bootstrap.run();
        assertThat(since().asString()).isEqualTo("2026-03-01");
        objects.get(TRACKING).remove("data");
        bootstrap.run();
        assertThat(since().asString()).isEqualTo("2026-03-01");
    }

    @Test
    void aClusterGetsARangeOfTheOtherFamily() {
        bootstrap.run();
        new Bootstrap(new Lookup(), new Writer(),
                new Bootstrap.Settings(Features.LATEST, STABLE, "10.0.0.1", List.of("10.0.0.0/16", "fd00::/108"), 6443,
                        Map.of(), null),
                InstantSource.system()).run();
        assertThat(objects.get("servicecidrs /kubernetes").path("spec").path("cidrs"))
                .hasToString("[\"10.0.0.0/16\",\"fd00::/108\"]");
    }

    @Test
    void apiServicesFollowTheServedVersions() {
        new Bootstrap(new Lookup(), new Writer(), new Bootstrap.Settings(Features.LATEST, (group, version) -> true,
                "10.0.0.1", List.of("10.0.0.0/16"), 6443, Map.of(), null), InstantSource.system()).run();
        for (KubernetesVersion release : KubernetesVersion.SUPPORTED) {
            Schema.of(release).groups().stream().filter(group -> !group.name().equals("apiregistration.k8s.io"))
                    .forEach(group -> group.versions().forEach(
                            version -> assertThat(objects)
                                    .containsKey("apiservices /" + version + "." + group.name())));
        }
        objects.get("apiservices /v1beta1.resource.k8s.io").withObject("/metadata").remove("labels");

        bootstrap.run();

        assertThat(objects).doesNotContainKey("apiservices /v1beta2.resource.k8s.io")
                .containsKey("apiservices /v1.resource.k8s.io")
                .as("a user has taken it over").containsKey("apiservices /v1beta1.resource.k8s.io");
    }

    @Test
    void doesNothingASecondTime() {
        bootstrap.run();
        Map<String, ObjectNode> before = Map.copyOf(objects);
        assertThat(before).hasSizeGreaterThan(100);
        bootstrap.run();
        assertThat(objects).isEqualTo(before);
    }

    @Test
    void clustersOfEarlierVersionsGetWhatIsNewInTheFile(@TempDir Path directory) throws IOException {
        bootstrap.run();
        Path file = Files.writeString(directory.resolve("objects.jsonl"),
                """
                        {"resource":"configmaps","object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"cluster-info","namespace":"kube-public"}}}
                        {"resource":"storageclasses","object":{"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"standard"}}}
                        """);
        new Bootstrap(new Lookup(), new Writer(),
                new Bootstrap.Settings(Features.LATEST, STABLE, "10.0.0.1", List.of("10.0.0.0/16"), 6443, Map.of(),
                        file),
                InstantSource.system()).run();
        assertThat(objects).containsKey("configmaps kube-public/cluster-info")
                .as("users may have deleted it").doesNotContainKey("storageclasses /standard");
    }

    @Test
    void roleOfAnEarlierVersionGetsNewRulesUnlessItIsProtected(@TempDir Path directory) throws IOException {
        String line = """
                {"resource":"clusterroles","object":{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole",\
                "metadata":{"name":"nodes","annotations":{%s}},"rules":[{"verbs":["%s"]}]}}
                """;
        String key = "rbac.authorization.kubernetes.io/autoupdate";
        String updated = "\"" + key + "\":\"true\"";
        Path file = Files.writeString(directory.resolve("objects.jsonl"), line.formatted("", "get"));
        Bootstrap server = new Bootstrap(new Lookup(), new Writer(),
                new Bootstrap.Settings(Features.LATEST, STABLE, "10.0.0.1", List.of("10.0.0.0/16"), 6443, Map.of(),
                        file),
                InstantSource.system());
        server.run();

        Files.writeString(file, line.formatted(updated, "list"));
        server.run();
        objects.get("clusterroles /nodes").withObject("/metadata/annotations").put(key, "false");
        Files.writeString(file, line.formatted(updated, "delete"));
        server.run();

        assertThat(objects.get("clusterroles /nodes").path("rules"))
                .hasToString("[{\"verbs\":[\"get\"]},{\"verbs\":[\"list\"]}]");
    }

    @Test
    void bringsDataUpToDateWhereTheFileSaysSo(@TempDir Path directory) throws IOException {
        String line = """
                {"resource":"configmaps",UPDATE"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"cluster-info"},"data":{"kubeconfig":"new"}}}
                """;
        Path file = directory.resolve("objects.jsonl");
        Bootstrap server = new Bootstrap(new Lookup(), new Writer(),
                new Bootstrap.Settings(Features.LATEST, STABLE, "10.0.0.1", List.of("10.0.0.0/16"), 6443, Map.of(),
                        file),
                InstantSource.system());
        Files.writeString(file, line.replace("UPDATE", ""));
        server.run();
        ((ObjectNode) objects.get("configmaps /cluster-info").path("data")).put("kubeconfig", "a user's")
                .put("signature", "s");
        server.run();
        assertThat(objects.get("configmaps /cluster-info").path("data").toString())
                .isEqualTo("{\"kubeconfig\":\"a user's\",\"signature\":\"s\"}");
        Files.writeString(file, line.replace("UPDATE", "\"update\":true,"));
        server.run();
        assertThat(objects.get("configmaps /cluster-info").path("data").toString())
                .isEqualTo("{\"kubeconfig\":\"new\",\"signature\":\"s\"}");
    }

    @Test
    void makesWhatTheFileGetsLater(@TempDir Path directory) throws Exception {
        String line = """
                {"resource":"configmaps","object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"NAME"}}}
                """;
        Path file = Files.writeString(directory.resolve("objects.jsonl"), line.replace("NAME", "first"));
        Bootstrap server = new Bootstrap(new Lookup(), new Writer(),
                new Bootstrap.Settings(Features.LATEST, STABLE, "10.0.0.1", List.of("10.0.0.0/16"), 6443, Map.of(),
                        file),
                InstantSource.system());
        server.run();
        try (AutoCloseable following = server.follow(Duration.ofMillis(1))) {
            assertThat(following).isNotNull();
            Files.writeString(file, line.replace("NAME", "first") + line.replace("NAME", "second"));
            Await.until("the new object is there", () -> objects.containsKey("configmaps /second"));
        }
    }

    @Test
    void aStartingServerKeepsTheAuthoritiesOfOthers() {
        String bundle = "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n";
        for (String authority : List.of("first", "second")) {
            new Bootstrap(new Lookup(), new Writer(), new Bootstrap.Settings(Features.LATEST, STABLE, "10.0.0.1",
                    List.of("10.0.0.0/16"), 6443, Map.of("client-ca-file", bundle.formatted(authority)), null),
                    InstantSource.system()).run();
        }
        assertThat(objects.get("configmaps kube-system/extension-apiserver-authentication").path("data")
                .path("client-ca-file").asString()).contains("first", "second");
    }

    @Test
    void aChangedFileKeepsRotatedAuthorities(@TempDir Path directory) throws Exception {
        String trust = "configmaps kube-system/extension-apiserver-authentication";
        Path file = Files.writeString(directory.resolve("objects.jsonl"), "");
        Bootstrap server = new Bootstrap(new Lookup(), new Writer(), new Bootstrap.Settings(Features.LATEST, STABLE,
                "10.0.0.1", List.of("10.0.0.0/16"), 6443, Map.of("client-ca-file", "old"), file),
                InstantSource.system());
        server.run();
        objects.get(trust).withObjectProperty("data").put("client-ca-file", "rotated");
        objects.remove("services default/kubernetes");
        try (AutoCloseable _ = server.follow(Duration.ofMillis(1))) {
            Await.until("the last object is restored", () -> objects.containsKey("services default/kubernetes"));
        }
        assertThat(objects.get(trust).path("data").path("client-ca-file").asString()).isEqualTo("rotated");
    }

    /** On a busy machine some requests fail, each time others. */
    @Test
    void goesOnWhereItFailed() {
        failures.set(1);
        int tries = 0;
        for (int before = -1; failures.get() > 0; tries++) {
            assertThatThrownBy(bootstrap::run).isInstanceOf(StatusException.class);
            assertThat(bootstrap.progress()).isGreaterThan(before);
            before = bootstrap.progress();
        }
        assertThat(tries).isPositive();
        bootstrap.run();
        assertThat(objects.get("servicecidrs /kubernetes").path("status").path("conditions")).hasSize(1);
    }

    @Test
    void theServiceLeadsToEveryServerThatIsThere() {
        var store = new InMemoryKeyValueStore(new Random(1));
        ServerEndpoints first = endpoints(store, "192.0.2.1");
        ServerEndpoints second = endpoints(store, "192.0.2.2");
        first.renew();
        second.renew();
        assertThat(addresses()).containsExactly("192.0.2.1", "192.0.2.2");
        first.close();
        assertThat(addresses()).containsExactly("192.0.2.2");
        first.renew();
        store.advanceSeconds(60);
        second.renew();
        assertThat(addresses()).as("after a crash").containsExactly("192.0.2.2");
        second.close();
    }

    @Test
    void aLoadBalancerStaysWhenOneOfItsServersStops() {
        var store = new InMemoryKeyValueStore(new Random(1));
        ServerEndpoints first = endpoints(store, "192.0.2.1", true);
        first.renew();
        first.close();
        assertThat(addresses()).containsExactly("192.0.2.1");
        store.advanceSeconds(60);
        endpoints(store, "192.0.2.2").renew();
        assertThat(addresses()).as("without any server").containsExactly("192.0.2.2");
    }

    @Test
    void theEndpointsOfANameAreItsIpv4AddressesAndStayWhileItHasNone() {
        try (NamedEndpoints named = new NamedEndpoints("api.example.com", 443, new Lookup(), new Writer())) {
            named.publish(Stream.of("192.0.2.2", "2001:db8::1", "127.0.0.1", "192.0.2.1").map(InetAddress::ofLiteral)
                    .toList());
            named.publish(List.of());
            assertThat(addresses()).containsExactly("192.0.2.1", "192.0.2.2");

            named.publish(List.of(InetAddress.ofLiteral("192.0.2.3")));
            assertThat(addresses()).containsExactly("192.0.2.3");
        }
    }

    private ServerEndpoints endpoints(KeyValueStore store, String address) {
        return endpoints(store, address, false);
    }

    private ServerEndpoints endpoints(KeyValueStore store, String address, boolean forwarded) {
        return new ServerEndpoints(store, "/registry/", address, forwarded, 6443, Schema.builtin(), new Lookup(),
                new Writer());
    }

    private List<String> addresses() {
        return objects.get("endpointslices default/kubernetes").path("endpoints").valueStream()
                .map(endpoint -> endpoint.path("addresses").path(0).asString()).toList();
    }

    private final class Lookup implements ObjectLookup {
        @Override
        public @Nullable ObjectNode cached(GroupVersionResource resource, String namespace, String name) {
            return objects.get(key(resource, namespace, name));
        }

        @Override
        public @Nullable ObjectNode current(GroupVersionResource resource, String namespace, String name) {
            return cached(resource, namespace, name);
        }

        @Override
        public List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value) {
            return objects.entrySet().stream().filter(entry -> entry.getKey().startsWith(resource.resource() + " "))
                    .map(Map.Entry::getValue).toList();
        }
    }

    private final class Writer implements ObjectWriter {
        @Override
        public void create(GroupVersionResource resource, String namespace, ObjectNode given) {
            ObjectNode object = given.deepCopy();
            object.remove("status"); // as the registry does
            if (objects.putIfAbsent(keyOf(resource, namespace, object), object) != null) {
                throw new StatusException(Status.of(StatusReason.ALREADY_EXISTS, "it is there"));
            }
        }

        @Override
        public void update(GroupVersionResource resource, String namespace, ObjectNode object) {
            objects.put(keyOf(resource, namespace, object), object);
        }

        @Override
        public void updateStatus(GroupVersionResource resource, String namespace, ObjectNode object) {
            if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw new StatusException(Status.of(StatusReason.TIMEOUT, "Too large resource version"));
            }
            update(resource, namespace, object);
        }

        @Override
        public void applyStatus(GroupVersionResource resource, ObjectNode part, String manager) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(GroupVersionResource resource, String namespace, String name) {
            objects.remove(key(resource, namespace, name));
        }

        private static String keyOf(GroupVersionResource resource, String namespace, ObjectNode object) {
            return key(resource, namespace, object.path("metadata").path("name").asString(""));
        }
    }
}

package io.myriad.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionReview;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ConversionRequest;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ConversionReview;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

import static io.myriad.test.Fixtures.assertRejected;
import static io.myriad.test.Fixtures.await;
import static io.myriad.test.Fixtures.configMap;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@MyriadTest(manifests = "classpath:shop")
class ApiOnlyIT {
    static MyriadCluster cluster;
    KubernetesClient client;
    MyriadNamespace namespace;

    @Test
    void appliesDefinitionsBeforeTheirObjects() {
        assertThat(client.genericKubernetesResources("example.com/v1", "Shop").inNamespace("default").withName("books")
                .get())
                .isNotNull();
    }

    @Test
    void acceptsPodsWithoutAServiceAccount() {
        assertThat(client.run().withName("web").withImage("web").done().getStatus().getPhase()).isEqualTo("Pending");
        assertThat(client.serviceAccounts().list().getItems()).isEmpty();
        assertThatThrownBy(() -> namespace.failPods("", PodFailure.CRASH)).hasMessageContaining("no nodes");
    }

    @Test
    void injectsParameters(ApiClient official, @TestNamespace String name, @Kubeconfig String text,
            @Kubeconfig Path file)
            throws Exception {
        client.resource(configMap("a")).create();
        assertThat(name).startsWith("injects-parameters-");
        assertThat(new CoreV1Api(official).listNamespacedConfigMap(name).execute().getItems()).hasSize(1);
        assertThat(file).hasContent(text);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }

    @RepeatedTest(5)
    void grantsExactlyThePermissionsOfTheManifests() {
        KubernetesClient operator = namespace.serviceAccount("operator", "classpath:rbac.yaml")
                .createClient(KubernetesClient.class);
        assertThat(operator.configMaps().list().getItems()).isEmpty();
        assertThat(operator.nodes().list().getItems()).isEmpty();
        assertRejected(403, () -> operator.secrets().list());
        assertRejected(403, () -> operator.configMaps().inNamespace("default").list());

        assertThat(namespace.requests())
                .map(request -> request.verb() + " " + request.resource() + " " + request.code())
                .containsExactly("list configmaps 200", "list nodes 200", "list secrets 403", "list configmaps 403");
        assertThat(client.rbac().clusterRoles().list().getItems())
                .filteredOn(role -> role.getMetadata().getName().startsWith("operator")).hasSize(1);
    }

    @Test
    void rejectsMisspelledNames() {
        assertThatThrownBy(() -> namespace.serviceAccount("opertor", "classpath:rbac.yaml"))
                .hasMessageEndingWith("[operator]");
        assertThatThrownBy(() -> namespace.conflictOnNextUpdate("ConfigMap")).hasMessageContaining("plural");
    }

    @Test
    void conflictsOnceAndOnlyInTheNamespace() {
        namespace.conflictOnNextUpdate("configmaps");
        client.resource(configMap("elsewhere")).inNamespace("default").serverSideApply();
        ConfigMap created = client.resource(configMap("a")).create();

        assertRejected(409, () -> client.resource(created).update());
        assertThat(client.resource(created).update()).isNotNull();
    }

    @Test
    void endsWatchesWithGone() {
        CompletableFuture<Boolean> gone = new CompletableFuture<>();
        client.configMaps().watch(new Watcher<>() {
            @Override
            public void eventReceived(Action action, ConfigMap resource) {}

            @Override
            public void onClose(WatcherException cause) {
                gone.complete(cause.isHttpGone());
            }
        });
        assertThat(namespace.expireWatches("secrets")).isZero();
        assertThat(namespace.expireWatches("configmaps")).isOne();
        assertThat(gone).succeedsWithin(Fixtures.LIMIT).isEqualTo(true);
    }

    @Test
    void isUnreachableUntilAnOutageIsClosedOrOver() {
        Config config = Config.fromKubeconfig(namespace.kubeconfig());
        config.setRequestRetryBackoffLimit(0);
        try (KubernetesClient impatient = new KubernetesClientBuilder().withConfig(config).build()) {
            impatient.resource(configMap("a")).create();
            try (Fault outage = cluster.outage(Duration.ofHours(1))) {
                assertThatThrownBy(() -> impatient.configMaps().list()).hasCauseInstanceOf(IOException.class);
            }
            assertThat(impatient.configMaps().list().getItems()).hasSize(1);

            cluster.outage(Duration.ofSeconds(1));
            await().ignoreExceptions().until(() -> impatient.configMaps().list().getItems().size() == 1);
        }
    }

    @Nested
    class Webhooks {
        private final KubernetesSerialization json = new KubernetesSerialization();
        private HttpServer server;

        @BeforeEach
        void register() throws IOException {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.start();
            namespace.webhooks(server.getAddress().getPort(), "classpath:webhooks.yaml");
        }

        @AfterEach
        void stop() {
            server.stop(0);
        }

        private <T> void serve(String path, String apiVersion, Class<T> kind, Function<T, Object> response) {
            server.createContext(path, exchange -> {
                byte[] body = json.asJson(Map.of("apiVersion", apiVersion, "kind", kind.getSimpleName(), "response",
                        response.apply(json.unmarshal(exchange.getRequestBody(), kind)))).getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
        }

        @Test
        void validateOnlyTheirNamespace() {
            serve("/validate", "admission.k8s.io/v1", AdmissionReview.class, review -> Map.of("uid",
                    review.getRequest().getUid(), "allowed", false, "status", Map.of("message", "closed today")));
            assertThatThrownBy(() -> client.resource(configMap("a")).create()).hasMessageContaining("closed today");
            assertThat(client.resource(configMap("admitted")).inNamespace("default").create()).isNotNull();
        }

        @Test
        void convert() {
            serve("/convert", "apiextensions.k8s.io/v1", ConversionReview.class, review -> {
                ConversionRequest request = review.getRequest();
                GenericKubernetesResource cart = json.convertValue(request.getObjects().get(0),
                        GenericKubernetesResource.class);
                cart.setApiVersion(request.getDesiredAPIVersion());
                cart.setAdditionalProperty("currency", "EUR");
                return Map.of("uid", request.getUid(), "result", Map.of("status", "Success"), "convertedObjects",
                        List.of(cart));
            });
            client.resource("apiVersion: example.com/v1\nkind: Cart\nmetadata: {name: a}").create();
            assertThat(client.genericKubernetesResources("example.com/v2", "Cart").withName("a").get()
                    .getAdditionalProperties()).containsEntry("currency", "EUR");
        }
    }
}

package io.myriad.control.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.client.ScriptedHttp2Server.Call;
import io.myriad.control.http.Route;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.kubeconfig.Host;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Requests over HTTP/2 and TLS. */
@Timeout(120)
class Http2ClientTest {
    private static final ApiPath MAPS = ApiPath.of(Resources.CONFIG_MAPS).in("d");
    private static final String OBJECT = "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"a\"}}";

    private final CertificateAuthority authority = CertificateAuthority.create("test", InstantSource.system());

    private ScriptedHttp2Server server(String name, int maxStreams) throws Exception {
        return new ScriptedHttp2Server(authority.issueServer("server", List.of(name)), maxStreams);
    }

    private ClientOptions options(URI... servers) throws Exception {
        return new ClientOptions(List.of(servers), new Credentials(() -> null,
                TrustedAuthorities.of(List.of(authority.credential().certificate())), () -> null), "test", 1, 8, 90,
                20_000, 3, Route.DIRECT);
    }

    private static ApiClient client(ClientOptions options) {
        return ApiClient.create(options, new SimpleMeterRegistry());
    }

    private static CompletableFuture<ApiResponse> get(ApiClient client, String path) {
        return client.sendAsync(ApiRequest.of("GET", path));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
    }

    @Test
    void aLargeAnswerArrivesWhole() throws Exception {
        String large = "0123456789".repeat(500_000);
        try (ScriptedHttp2Server server = server("127.0.0.1", 100); ApiClient client = client(options(server.uri()))) {
            CompletableFuture<ApiResponse> answer = get(client, "/large?x=1");
            Call call = server.next();
            assertThat(call.path()).isEqualTo("/large?x=1");
            call.answer(large);
            assertThat(new String(answer.get(30, TimeUnit.SECONDS).body(), java.nio.charset.StandardCharsets.UTF_8))
                    .isEqualTo(large);
        }
    }

    /** A server that stops, or has too many connections, ends new ones at once. */
    @Test
    void aConnectionThatEndsInItsHandshakeFails() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                ApiClient client = client(options(URI.create("https://127.0.0.1:" + server.getLocalPort())))) {
            Thread.ofVirtual().start(() -> {
                while (!server.isClosed()) {
                    try (Socket accepted = server.accept()) {
                        accepted.getInputStream().read();
                    } catch (IOException closed) {
                        return;
                    }
                }
            });
            assertThatThrownBy(() -> get(client, "/").get(15, TimeUnit.SECONDS)).rootCause()
                    .hasMessageContaining("closed during the TLS handshake");
        }
    }

    @Test
    void afterGoAwayAnotherConnectionIsUsedAndOldRequestsFinish() throws Exception {
        try (ScriptedHttp2Server server = server("127.0.0.1", 100); ApiClient client = client(options(server.uri()))) {
            CompletableFuture<ApiResponse> old = get(client, "/old");
            Call first = server.next();
            first.goAway();
            CompletableFuture<ObjectNode> write = client.createAsync(MAPS, object());
            Call second = server.next();
            second.answer(OBJECT);
            assertThat(write.get(30, TimeUnit.SECONDS).path("kind").asString()).isEqualTo("ConfigMap");
            first.answer("{}");
            assertThat(old.get(30, TimeUnit.SECONDS).code()).isEqualTo(200);
            assertThat(second.stream().parent()).isNotSameAs(first.stream().parent());
        }
    }

    @Test
    void whoIsSentAwayGoesToAnotherServerAndListsNothingAgain() throws Exception {
        try (ScriptedHttp2Server one = server("127.0.0.1", 100);
                ScriptedHttp2Server two = server("127.0.0.1", 100);
                ApiClient client = client(options(one.uri(), two.uri()));
                InformerFactory informers = new InformerFactory(client, new SimpleMeterRegistry())) {
            Informer<String> maps = informers.informer(InformerSpec.of(Resources.CONFIG_MAPS, ApiObject::name));
            informers.start();
            Await.until("a server is asked", () -> !one.idle() || !two.idle());
            ScriptedHttp2Server first = one.idle() ? two : one;
            ScriptedHttp2Server second = one.idle() ? one : two;
            Call watch = first.next().begin().send(event("ADDED", "a", 3), false)
                    .send(event("BOOKMARK", "", 10).replace("\"resource",
                            "\"annotations\":{\"k8s.io/initial-events-end\":\"true\"},\"resource"), false);
            maps.synced().get(30, TimeUnit.SECONDS);

            watch.goAway();
            CompletableFuture<ApiResponse> request = get(client, "/new");
            second.next().answer("{}");
            assertThat(request.get(30, TimeUnit.SECONDS).code()).isEqualTo(200);
            watch.send(event("ADDED", "b", 11), false);
            Await.until("the old watch goes on", () -> maps.size() == 2);

            watch.send(event("BOOKMARK", "", 12), true);
            Call version = second.next();
            assertThat(version.path()).contains("limit=1");
            version.answer("{\"kind\":\"ConfigMapList\",\"metadata\":{\"resourceVersion\":\"12\"},\"items\":[]}");
            assertThat(second.next().path()).contains("watch=true", "resourceVersion=12")
                    .doesNotContain("sendInitialEvents");
            assertThat(first.idle()).isTrue();
        }
    }

    private static String event(String type, String name, long version) {
        return ("{'type':'" + type + "','object':{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'" + name
                + "','resourceVersion':'" + version + "'}}}\n").replace('\'', '"');
    }

    @Test
    void theServersLimitOfStreamsIsKept() throws Exception {
        try (ScriptedHttp2Server server = server("127.0.0.1", 2);
                ApiClient client = client(options(server.uri()).withConnections(1))) {
            List<CompletableFuture<ApiResponse>> answers = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                answers.add(get(client, "/" + i));
            }
            Call first = server.next();
            Call second = server.next();
            assertThat(server.idle()).isTrue();
            first.answer("{}");
            second.answer("{}");
            for (int i = 2; i < 7; i++) {
                server.next().answer("{}");
            }
            for (CompletableFuture<ApiResponse> one : answers) {
                assertThat(one.get(30, TimeUnit.SECONDS).code()).isEqualTo(200);
            }
        }
    }

    @Test
    void manyWatchesAreOpenedAFewAtATime() throws Exception {
        Semaphore closed = new Semaphore(0);
        WatchListener listener = new WatchListener() {
            @Override
            public void event(EventType type, ApiObject object) {}

            @Override
            public void closed(@Nullable Throwable why) {
                closed.release();
            }
        };
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        int atATime = 3;
        int all = atATime + 5;
        try (ScriptedHttp2Server server = server("127.0.0.1", 1_000)) {
            try (ApiClient client = ApiClient.create(options(server.uri()).withRequestsMax(atATime), meters)) {
                for (int i = 0; i < all; i++) {
                    client.watch(MAPS, new Selection("", "", false), new WatchOptions("", false, 0), listener);
                }
                Gauge waiting = meters.get("rest_client_waiting_watches").gauge();
                assertThat(waiting.value()).isEqualTo(5);

                server.next().begin();
                server.next().stream().close();
                for (int i = 0; i < atATime; i++) {
                    server.next();
                }
                assertThat(waiting.value()).as("after one has begun and one has failed").isEqualTo(3);
            }
            assertThat(closed.tryAcquire(all, 30, TimeUnit.SECONDS)).as("all hear of their end").isTrue();
        }
    }

    @Test
    void aSlowWatchHoldsUpItsOwnServerStreamOnly() throws Exception {
        int events = 4_000;
        Semaphore reading = new Semaphore(0);
        AtomicInteger seen = new AtomicInteger();
        CompletableFuture<@Nullable Throwable> closed = new CompletableFuture<>();
        WatchListener slow = new WatchListener() {
            @Override
            public void event(EventType type, ApiObject object) {
                reading.acquireUninterruptibly();
                seen.incrementAndGet();
            }

            @Override
            public void closed(@Nullable Throwable why) {
                closed.complete(why);
            }
        };
        try (ScriptedHttp2Server server = server("127.0.0.1", 100); ApiClient client = client(options(server.uri()))) {
            client.watch(MAPS, new Selection("", "", false), new WatchOptions("", false, 0), slow);
            Call watch = server.next().begin();
            String event = "{\"type\":\"ADDED\",\"object\":" + OBJECT.replace("}}", ",\"uid\":\"" + "x".repeat(1_000)
                    + "\"}}") + "}\n";
            for (int i = 0; i < events; i++) {
                watch.send(event, false);
            }
            Await.until("the server may not send", () -> !watch.stream().isWritable());
            CompletableFuture<ApiResponse> other = get(client, "/other");
            Call beside = server.next();
            assertThat(beside.stream().parent()).isSameAs(watch.stream().parent());
            beside.answer("x".repeat(2_000_000));
            assertThat(other.get(30, TimeUnit.SECONDS).body()).hasSize(2_000_000);

            reading.release(events);
            watch.send("", true);
            assertThat(closed.get(30, TimeUnit.SECONDS)).isNull();
            assertThat(seen).hasValue(events);
        }
    }

    @Test
    void whenTheServerDiesReadsAreRepeatedAndWritesAreNot() throws Exception {
        try (ScriptedHttp2Server server = server("127.0.0.1", 100); ApiClient client = client(options(server.uri()))) {
            CompletableFuture<ApiResponse> read = get(client, "/read");
            Call half = server.next().begin().send("{", false);
            CompletableFuture<ObjectNode> write = client.createAsync(MAPS, object());
            server.next();
            half.die();
            assertThatThrownBy(() -> ApiClient.await(write)).isInstanceOfSatisfying(TransportException.class,
                    e -> assertThat(e.mayHaveBeenSent()).isTrue());
            server.next().answer("{}");
            assertThat(read.get(30, TimeUnit.SECONDS).body()).hasSize(2);
            assertThat(server.idle()).isTrue();
        }
    }

    @Test
    void aCertificateForAnotherNameIsRefused() throws Exception {
        try (ScriptedHttp2Server server = server("127.0.0.2", 100);
                ApiClient client = client(options(server.uri()).withRetriesMax(0))) {
            assertThatThrownBy(() -> ApiClient.await(get(client, "/"))).isInstanceOf(TransportException.class)
                    .hasMessageContaining("x509: certificate is valid for 127.0.0.2, not 127.0.0.1");
            assertThat(server.idle()).isTrue();
        }
    }

    @Test
    void aRenewedCertificateIsUsedWithoutARestart(@TempDir Path directory) throws Exception {
        AtomicLong now = new AtomicLong();
        Path certificate = directory.resolve("client.crt");
        Path key = directory.resolve("client.key");
        Credential first = authority.issueClient("me", List.of());
        Credential renewed = authority.issueClient("me", List.of());
        first.write(certificate, key);
        Files.writeString(directory.resolve("ca.crt"), authority.credential().certificatePem());
        try (ScriptedHttp2Server server = server("127.0.0.1", 100)) {
            KubeConfig config = KubeConfig.read(Files.writeString(directory.resolve("config"), """
                    clusters: [{name: c, cluster: {server: "%s", certificate-authority: ca.crt}}]
                    users: [{name: u, user: {client-certificate: client.crt, client-key: client.key}}]
                    contexts: [{name: x, context: {cluster: c, user: u}}]
                    current-context: x
                    """.formatted(server.uri())), new Host(Map.of(), now::get, java.time.InstantSource.system()));
            try (ApiClient client = client(config.options(List.of(), "test").withConnections(1))) {
                assertThat(shown(server, client)).isEqualTo(first.certificate());
                Files.delete(certificate);
                Files.delete(key);
                renewed.write(certificate, key);
                assertThat(shown(server, client)).isEqualTo(first.certificate());
                now.addAndGet(TimeUnit.SECONDS.toNanos(61));
                assertThat(shown(server, client)).isEqualTo(renewed.certificate());
            }
        }
    }

    /** The kubelet updates a Secret volume by replacing the link {@code ..data}. */
    @Test
    void aRenewedKubeconfigInASecretVolumeIsUsedWithoutARestart(@TempDir Path volume) throws Exception {
        AtomicLong now = new AtomicLong();
        Credential first = authority.issueClient("me", List.of());
        Credential renewed = authority.issueClient("me", List.of());
        try (ScriptedHttp2Server server = server("127.0.0.1", 100)) {
            project(volume, kubeconfig(server, first.certificatePem(), first.privateKeyPem()));
            KubeConfig config = KubeConfig.follow(
                    Files.createSymbolicLink(volume.resolve("config"), Path.of("..data", "config")), now::get);
            try (ApiClient client = client(config.options(List.of(), "test").withConnections(1))) {
                for (String unusable : List.of("{", kubeconfig(server, renewed.certificatePem(), ""),
                        kubeconfig(server, renewed.certificatePem(), first.privateKeyPem()))) {
                    project(volume, unusable);
                    now.addAndGet(TimeUnit.SECONDS.toNanos(1));
                    assertThat(shown(server, client)).isEqualTo(first.certificate());
                }
                project(volume, kubeconfig(server, renewed.certificatePem(), renewed.privateKeyPem()));
                now.addAndGet(TimeUnit.SECONDS.toNanos(1));
                assertThat(shown(server, client)).isEqualTo(renewed.certificate());
            }
        }
    }

    private String kubeconfig(ScriptedHttp2Server server, String certificate, String key) {
        return """
                clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: "%s"}}]
                users: [{name: u, user: {client-certificate-data: "%s", client-key-data: "%s"}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(server.uri(), base64(authority.credential().certificatePem()), base64(certificate),
                base64(key));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void project(Path volume, String kubeconfig) throws Exception {
        Path version = Files.createTempDirectory(volume, "..version");
        Files.writeString(version.resolve("config"), kubeconfig);
        Files.move(Files.createSymbolicLink(volume.resolve("..data_tmp"), version.getFileName()),
                volume.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Object shown(ScriptedHttp2Server server, ApiClient client) throws Exception {
        CompletableFuture<ApiResponse> answer = get(client, "/");
        Call call = server.next();
        Object shown = call.client();
        call.answer("{}");
        answer.get(30, TimeUnit.SECONDS);
        return shown;
    }
}

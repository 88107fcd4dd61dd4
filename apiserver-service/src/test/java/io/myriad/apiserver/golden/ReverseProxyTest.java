package io.myriad.apiserver.golden;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.testing.Await;

import static io.myriad.apiserver.golden.RecordingBackend.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** What reaches kubelets, pods, Services and extension servers, all of which are one backend on the loopback here. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedServer.class)
class ReverseProxyTest {
    private static final String NODE = "/api/v1/nodes/s/proxy";
    private static final String POD = "/api/v1/namespaces/default/pods/p";
    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final String EXTENSION = "/apis/echo.example.com/v1/things";
    static final List<String> BACKENDS = List.of(NODE, POD + "/proxy", SERVICES + "/web:80/proxy", EXTENSION);
    private static final String WEB_SOCKET = "Connection: Upgrade\r\nUpgrade: websocket\r\n";
    private static final String CREDENTIALS = """
            Authorization: Bearer secret\r
            Sec-WebSocket-Protocol: base64url.bearer.authorization.k8s.io.c2VjcmV0, chat\r
            Proxy-Authorization: secret\r
            X-Remote-User: secret\r
            X-Remote-Uid: secret\r
            X-Remote-Group: secret\r
            X-Remote-Extra-Scope: secret\r
            Myriad-Node: secret\r
            Connection: X-Hop, X-Remote-User, Myriad-Node\r
            X-Hop: secret\r
            Impersonate-User: zoë 李\r
            Impersonate-Group: system:masters\r
            Impersonate-Extra-example.com%2fscope: all\r
            """;

    private GoldenServer server;
    private RecordingBackend backend;

    @BeforeAll
    void start(GoldenServer shared) throws Exception {
        server = shared;
        backend = new RecordingBackend();
        create("/api/v1/namespaces/default/serviceaccounts", "{\"metadata\": {\"name\": \"default\"}}");
        create("/api/v1/nodes", """
                {"metadata": {"name": "s"}, "status": {"nodeInfo": {"containerRuntimeVersion": "hollow://1"},
                 "addresses": [{"type": "InternalDNS", "address": "127.0.0.1"}],
                 "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}""".formatted(backend.port()));
        create("/api/v1/namespaces/default/pods", """
                {"metadata": {"name": "p"}, "spec": {"nodeName": "s", "automountServiceAccountToken": false,
                 "containers": [{"name": "c", "image": "i"}]}}""");
        create(SERVICES, "{\"metadata\": {\"name\": \"web\"}, \"spec\": {\"ports\": [{\"port\": 80}]}}");
        create("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices", """
                {"metadata": {"name": "web", "labels": {"kubernetes.io/service-name": "web"}}, "addressType": "IPv4",
                 "ports": [{"port": 8080}], "endpoints": [{"addresses": ["192.0.2.1"],
                  "targetRef": {"kind": "Pod", "namespace": "default", "name": "p"}}]}""");
        create(SERVICES, """
                {"metadata": {"name": "echo"}, "spec": {"type": "ExternalName", "externalName": "localhost"}}""");
        create("/apis/apiregistration.k8s.io/v1/apiservices", """
                {"metadata": {"name": "v1.echo.example.com"}, "spec": {"group": "echo.example.com", "version": "v1",
                 "groupPriorityMinimum": 1, "versionPriority": 1, "insecureSkipTLSVerify": true,
                 "service": {"namespace": "default", "name": "echo", "port": %d}}}""".formatted(backend.port()));
        for (String path : BACKENDS) {
            Await.until(path + " answers", () -> get(path + "/").code() == 200);
        }
    }

    @AfterAll
    void stop() throws Exception {
        server.client().send("DELETE", "/apis/apiregistration.k8s.io/v1/apiservices/v1.echo.example.com", Map.of(),
                null);
        backend.close();
    }

    private void create(String target, String body) throws Exception {
        assertThat(server.client().send("POST", target, Map.of("Content-Type", "application/json"),
                body.getBytes(StandardCharsets.UTF_8)).code()).isEqualTo(201);
    }

    private GoldenClient.Answer get(String target) throws Exception {
        return server.client().send("GET", target, Map.of(), null);
    }

    private Socket open(String target, String headers) throws IOException {
        Socket client = server.adminTls().getSocketFactory().createSocket("127.0.0.1", server.url().getPort());
        client.setSoTimeout(20_000);
        client.getOutputStream().write(("GET " + target + " HTTP/1.1\r\nHost: api\r\n" + headers + "\r\n")
                .getBytes(StandardCharsets.UTF_8));
        return client;
    }

    private List<String> response(String target, String headers) throws IOException {
        try (Socket client = open(target, headers)) {
            return RecordingBackend.head(client.getInputStream());
        }
    }

    /** Sends a request, and returns its head as the backend got it. */
    private List<String> received(String target, String headers) throws IOException {
        String mark = UUID.randomUUID().toString();
        assertThat(response(target.replace("MARK", mark), headers).getFirst()).containsAnyOf("200", "101");
        return backend.requests(mark).getFirst().stream().map(line -> line.replace(mark, "MARK")).toList();
    }

    @ParameterizedTest
    @FieldSource("BACKENDS")
    void noBackendGetsCredentials(String path) throws Exception {
        for (String upgrade : List.of("", WEB_SOCKET)) {
            List<String> head = received(path + "/MARK", CREDENTIALS + upgrade + "X-Forwarded-For: 192.0.2.7\r\n");

            assertThat(String.join("\n", head)).doesNotContainIgnoringCase("secret", "c2VjcmV0", "impersonate");
            assertThat(values(head, "Sec-WebSocket-Protocol")).containsExactly("chat");
            assertThat(values(head, "X-Forwarded-For")).containsExactly("192.0.2.7, 127.0.0.1");
            assertThat(values(head, "Myriad-Node")).isEqualTo(path.equals(EXTENSION) ? List.of() : List.of("s"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/exec?command=MARK", "/attach", "/portforward", "/log?MARK"})
    void streamsOfPodsGetTheNodeAndNoCredentials(String subresource) throws Exception {
        String mark = UUID.randomUUID().toString();
        response(POD + subresource, CREDENTIALS + (subresource.contains("log") ? "" : WEB_SOCKET) + "X-Mark: " + mark
                + "\r\n");

        assertThat(backend.requests("/default/p")).isNotEmpty().allSatisfy(head -> {
            assertThat(String.join("\n", head)).doesNotContainIgnoringCase("secret", "c2VjcmV0", "impersonate");
            assertThat(values(head, "Myriad-Node")).containsExactly("s");
        }).anyMatch(head -> head.contains("X-Mark: " + mark) || head.getFirst().contains("MARK"));
    }

    @Test
    void extensionServersGetTheUserAndTheAuditId() throws Exception {
        List<String> head = received(EXTENSION + "/MARK", CREDENTIALS);

        assertThat(values(head, "X-Remote-User")).containsExactly("zoë 李");
        assertThat(values(head, "X-Remote-Group")).containsExactly("system:masters", "system:authenticated");
        assertThat(values(head, "X-Remote-Extra-example.com%2Fscope")).containsExactly("all");
        assertThat(values(head, "Audit-Id")).singleElement().satisfies(UUID::fromString);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ' ', textBlock = """
            /api/v1/nodes/s/proxy//127.0.0.1:1/MARK /127.0.0.1:1/MARK
            /api/v1/nodes/s/proxy/a%20HTTP/1.1%0D%0AX-Added:%20yes/MARK /a%20HTTP/1.1%0D%0AX-Added:%20yes/MARK
            /api/v1/nodes/s/proxy/a%2Fb%3F/MARK/?c={d}&e=%26 /a%2Fb%3F/MARK/?c=%7Bd%7D&e=%26
            /api/v1/nodes%2Fs%2Fproxy/MARK /MARK
            /api/v1/namespaces/default/pods/p/proxy/../../%2e%2E/..%2F../MARK /podProxy/default/p/80/MARK
            /api/v1/namespaces/default/services/web:80/proxy/MARK /podProxy/default/p/8080/MARK
            /apis/echo.example.com/v1/things/é%20MARK?a={ /apis/echo.example.com/v1/things/%C3%A9%20MARK?a=%7B
            """)
    void thePathStaysAnEncodedPath(String sent, String expected) throws Exception {
        for (String upgrade : List.of("", WEB_SOCKET)) {
            List<String> head = received(sent, upgrade);

            assertThat(head.getFirst()).isEqualTo("GET " + expected + " HTTP/1.1");
            assertThat(values(head, "X-Added")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"namespaces/default/pods/p:1@127.0.0.1,400", "namespaces/default/pods/p:abc,400",
            "namespaces/default/pods/p:65536,400", "namespaces/default/pods/ftp:p:1,400", "nodes/s:1,400",
            "namespaces/default/services/web:1@127.0.0.1,503", "watch/nodes/s,404", "namespaces//nodes/s,404"})
    void namesWithOddPortsReachNoBackend(String object, String code) throws Exception {
        assertThat(response("/api/v1/" + object + "/proxy/odd", "").getFirst()).contains(code);
        assertThat(backend.requests("odd")).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("BACKENDS")
    void everyBackendCanSwitchProtocols(String path) throws Exception {
        try (Socket client = open(path + "/socket", WEB_SOCKET)) {
            assertThat(RecordingBackend.head(client.getInputStream()).getFirst()).contains("101");
            client.getOutputStream().write("second".getBytes(StandardCharsets.US_ASCII));

            assertThat(client.getInputStream().readNBytes(11)).asString().isEqualTo("firstsecond");
        }
        assertThat(response(path + "/refused", WEB_SOCKET).getFirst()).contains("403");
    }

    @Test
    void aClientThatStillSendsGetsAllOutputOfAnEndedTunnel() throws Exception {
        String running = "apiserver_longrunning_requests{";
        try (Socket client = open(SERVICES + "/web:80/proxy/download", WEB_SOCKET)) {
            assertThat(RecordingBackend.head(client.getInputStream()).getFirst()).contains("101");
            Await.until("the API server has forwarded everything",
                    () -> new String(get("/metrics").body(), StandardCharsets.UTF_8).lines()
                            .filter(line -> line.startsWith(running) && line.contains("services"))
                            .allMatch(line -> line.matches(".* 0(\\.0)?")));

            client.getInputStream().skipNBytes("first".length());
            int piece = RecordingBackend.DOWNLOAD_BYTES / 16;
            for (int i = 0; i < 16; i++) {
                client.getOutputStream().write("ping".getBytes(StandardCharsets.US_ASCII));
                assertThat(client.getInputStream().readNBytes(piece).length).isEqualTo(piece);
            }
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @FieldSource("BACKENDS")
    void responsesLoseHopByHopAndCorsHeaders(String path) throws Exception {
        GoldenClient.Answer answer = get(path + "/page");

        assertThat(answer.header("Content-Type")).isEqualTo("application/json");
        assertThat(answer.count("X-Hop") + answer.count("Access-Control-Allow-Origin")).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void bodiesLargerThanTheApiTakesAreStreamed(HttpClient.Version version) throws Exception {
        byte[] body = new byte[8 << 20];
        try (HttpClient client = HttpClient.newBuilder().sslContext(server.adminTls()).version(version).build()) {
            for (HttpRequest.BodyPublisher publisher : List.of(HttpRequest.BodyPublishers.ofByteArray(body),
                    HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)))) {
                assertThat(put(client, POD + "/proxy/upload", publisher).body())
                        .isEqualTo("{\"received\":" + body.length + "}");
                assertThat(put(client, POD + "-missing/proxy/upload", publisher).statusCode()).isEqualTo(404);
            }
        }
    }

    private HttpResponse<String> put(HttpClient client, String target, HttpRequest.BodyPublisher body)
            throws Exception {
        return client.send(HttpRequest.newBuilder(URI.create(server.url() + target)).timeout(Duration.ofSeconds(30))
                .PUT(body).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void aTruncatedResponseIsNotPresentedAsComplete() {
        assertThatIOException().isThrownBy(() -> get(NODE + "/truncated"));
    }

    @Test
    void aRequestIsCancelledWhenItsClientLeaves() throws Exception {
        Socket client = open(NODE + "/silent", "");
        Await.until("the backend has the request", () -> !backend.requests("silent").isEmpty());
        client.close();

        Await.until("the backend's connection is closed", () -> backend.abandoned() == 1);
    }

    @Test
    void connectionsAreReusedUntilTheBackendClosesThem() throws Exception {
        int before = backend.connections();
        for (int i = 0; i < 20; i++) {
            assertThat(get(NODE + "/again").code()).isEqualTo(200);
        }
        assertThat(backend.connections() - before).isLessThan(10);

        assertThat(get(NODE + "/closing").code()).isEqualTo(200);
        assertThat(get(NODE + "/again").code()).isEqualTo(200);
    }
}

package io.myriad.apiserver.golden;

import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedResult;
import io.myriad.api.batch.BatchedWrite;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.http.transport.RawConnection;
import io.myriad.apiserver.http.transport.UnreadingClient;
import io.myriad.process.HeapShare;
import io.myriad.testing.Await;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** A user requests more large responses than its budget holds, and reads none. Another user is served all the same. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class UnreadResponsesTest {

    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final String MERGE = "application/merge-patch+json";
    private static final String TABLE = JSON + ";as=Table;g=meta.k8s.io;v=v1";
    private static final String METADATA = PROTOBUF + ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String POD = PODS + "/endless";
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final String WATCH_LIST = "?watch=1&sendInitialEvents=1&resourceVersionMatch=NotOlderThan"
            + "&allowWatchBookmarks=1";
    private static final long BUDGET = HeapShare.API_BODIES.bytes();
    private static final int OBJECT_BYTES = 1_000_000;
    /** The responses to these requests take twice the budget, if each has a megabyte. */
    private static final int REQUESTS = (int) (2 * BUDGET / OBJECT_BYTES);

    private GoldenServer server;
    private RecordingBackend backend;
    private final List<AutoCloseable> clients = new ArrayList<>();
    private int users;
    private long heapBefore;

    @BeforeAll
    void start() throws Exception {
        server = GoldenServer.start("10.0.0.0/16", "--disable-admission-plugins=ServiceAccount");
        backend = new RecordingBackend();
        create("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", """
                {"metadata": {"name": "users"}, "subjects": [{"kind": "Group", "name": "system:authenticated"}],
                 "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"}}""");
        create("/api/v1/nodes", """
                {"metadata": {"name": "n"}, "status": {"nodeInfo": {"containerRuntimeVersion": "hollow://1"},
                 "addresses": [{"type": "InternalDNS", "address": "127.0.0.1"}],
                 "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}""".formatted(backend.port()));
        // JSON escapes each of these characters with six bytes.
        create(PODS, """
                {"metadata": {"name": "endless"},
                 "spec": {"nodeName": "n", "containers": [{"name": "c", "image": "i", "args": ["%s"]}]}}"""
                .formatted("<".repeat(OBJECT_BYTES)));
        Random random = new Random(1);
        byte[] data = new byte[OBJECT_BYTES];
        for (int i = 0; i < 5; i++) {
            random.nextBytes(data);
            create(SECRETS, """
                    {"metadata": {"name": "s%d", "annotations": {"a": "%s"}}, "data": {"a": "%s"}}""".formatted(i,
                    "x".repeat(250_000), Base64.getEncoder().encodeToString(data)));
        }
        create("/api/v1/namespaces/default/services", """
                {"metadata": {"name": "echo"}, "spec": {"type": "ExternalName", "externalName": "localhost"}}""");
        create("/apis/apiregistration.k8s.io/v1/apiservices", """
                {"metadata": {"name": "v1.echo.example.com"}, "spec": {"group": "echo.example.com", "version": "v1",
                 "groupPriorityMinimum": 1, "versionPriority": 1, "insecureSkipTLSVerify": true,
                 "service": {"namespace": "default", "name": "echo", "port": %d}}}""".formatted(backend.port()));
        for (String path : List.of("/apis/echo.example.com/v1/things", SECRETS, "/openapi/v2")) {
            Await.until(path + " is served", () -> asOtherUser(path) == 200);
        }
    }

    @AfterAll
    void stop() throws Exception {
        backend.close();
        server.close();
    }

    @BeforeEach
    void nextUser() {
        users++;
        heapBefore = liveHeap();
    }

    @AfterEach
    void disconnect() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        clients.clear();
        Await.until("the memory is released", () -> unread() == 0);
    }

    private void create(String target, String body) throws Exception {
        assertThat(server.client().send("POST", target, Map.of("Content-Type", JSON), body.getBytes(UTF_8)).code())
                .isEqualTo(201);
    }

    private int asOtherUser(String target) throws Exception {
        return server.client().send("GET", target, Map.of("Impersonate-User", "other"), null).code();
    }

    private long unread() throws Exception {
        return new String(server.client().send("GET", "/metrics", Map.of(), null).body(), UTF_8).lines()
                .filter(line -> line.startsWith("myriad_http_unread_response_bytes "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' ')))).findFirst()
                .orElseThrow();
    }

    private static long liveHeap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private void sendUnread(int count, String method, String target, Map<String, String> headers, byte[] body)
            throws Exception {
        UnreadingClient client = new UnreadingClient(new RawConnection(server.url(), server.adminTls(), "h2"), 0);
        clients.add(client);
        Map<String, String> all = new HashMap<>(headers);
        all.put("impersonate-user", "user-" + users);
        for (int i = 0; i < count; i++) {
            client.send(method, target, all, body);
        }
    }

    private void assertBounded() throws Exception {
        Await.until("the user's share is used up", () -> unread() >= BUDGET / 2);
        assertThat(List.of(asOtherUser("/version"), asOtherUser(SECRETS + "?limit=1"))).containsOnly(200);
        assertThat(unread()).isLessThan(BUDGET);
        assertThat(liveHeap() - heapBefore).isLessThan(2 * BUDGET);
    }

    @Tag("faults")
    @ParameterizedTest
    @CsvSource({"GET," + POD + "," + JSON, "GET," + POD + "," + PROTOBUF,
            "GET," + POD + "?includeObject=Object," + TABLE, "PATCH," + POD + "," + JSON,
            "PATCH," + POD + "?dryRun=All," + JSON, "GET," + PODS + "," + JSON, "GET," + SECRETS + "," + PROTOBUF,
            "GET," + SECRETS + ",application/yaml", "GET," + SECRETS + "?pretty=true," + JSON,
            "GET," + SECRETS + "?includeObject=Object," + TABLE, "GET," + SECRETS + "," + METADATA,
            "DELETE," + SECRETS + "?dryRun=All," + PROTOBUF, "GET," + PODS + "?watch=1," + JSON,
            "GET," + SECRETS + WATCH_LIST + "," + PROTOBUF, "GET,/openapi/v2," + JSON})
    void overHttp2(String method, String target, String accept) throws Exception {
        sendUnread(method.equals("PATCH") ? REQUESTS / 6 : REQUESTS, method, target,
                Map.of("accept", accept, "content-type", MERGE),
                method.equals("PATCH") ? "{}".getBytes(UTF_8) : new byte[0]);
        assertBounded();
    }

    @Tag("faults")
    @Test
    void logs() throws Exception {
        sendUnread((int) (BUDGET / ChunkedBody.BUFFER_BYTES), "GET", POD + "/log", Map.of(), new byte[0]);
        assertBounded();
    }

    @Tag("faults")
    @ParameterizedTest
    @CsvSource({"/api/v1/nodes/n/proxy/endless", POD + "/proxy/", "/apis/echo.example.com/v1/endless"})
    void anEndlessResponseOfABackend(String target) throws Exception {
        sendUnread(1, "GET", target, Map.of(), new byte[0]);
        assertCharged(2 * ChunkedBody.BUFFER_BYTES);
    }

    private void assertCharged(long most) throws Exception {
        Await.until("the buffers are full", () -> unread() >= ChunkedBody.BUFFER_BYTES);
        assertThat(asOtherUser(SECRETS + "/s0")).isEqualTo(200);
        assertThat(unread()).isLessThan(most);
    }

    @Tag("faults")
    @ParameterizedTest
    @CsvSource({SECRETS, SECRETS + "/s1"})
    void compressed(String target) throws Exception {
        sendUnread(REQUESTS, "GET", target, Map.of("accept", PROTOBUF, "accept-encoding", "gzip"), new byte[0]);
        assertBounded();
    }

    @ParameterizedTest
    @CsvSource({"/metrics,*/*", "/apis,*/*", "/version,*/*", "/api/v1/missing,*/*", SECRETS + "/s0,application/yaml"})
    void otherResponsesAreChargedToo(String target, String accept) throws Exception {
        sendUnread(1, "GET", target, Map.of("accept", accept), new byte[0]);
        Await.until("the response is charged", () -> unread() > 0);
    }

    @Tag("faults")
    @ParameterizedTest
    @CsvSource({POD + ",", PODS + ",", PODS + "?watch=1,", PODS + "?watch=1,websocket", POD + "/log,",
            POD + "/log,websocket", POD + "/exec?command=a&stdout=1,SPDY/3.1", POD + "/portforward,SPDY/3.1"})
    void overHttp1(String target, String protocol) throws Exception {
        String upgrade = protocol == null ? "" : """
                Connection: Upgrade\r
                Upgrade: %s\r
                Origin: https://h\r
                Sec-WebSocket-Version: 13\r
                Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r
                """.formatted(protocol);
        // Two watches fill the uncharged memory of an event loop.
        int connections = target.contains("watch")
                ? 2 * Math.max(2, Runtime.getRuntime().availableProcessors()) + 1
                : 1;
        for (int i = 0; i < connections; i++) {
            RawConnection client = new RawConnection(server.url(), server.adminTls());
            clients.add(client);
            client.send("GET %s HTTP/1.1\r\nHost: h\r\nImpersonate-User: user-%d\r\n%s\r\n"
                    .formatted(target, users, upgrade).repeat(protocol == null ? 8 : 1));
        }
        assertCharged(connections * 10L * OBJECT_BYTES);
    }

    private static byte[] batch(String accept) {
        return BatchedWrite.encode(
                Collections.nCopies(Batch.MAX_WRITES,
                        new BatchedWrite("PATCH", POD, accept, MERGE, "{}".getBytes(UTF_8))));
    }

    @Test
    void batches() throws Exception {
        sendUnread(2, "POST", Batch.PATH, Map.of("content-type", Batch.MEDIA_TYPE), batch(JSON));
        assertBounded();
    }

    @Test
    void aBatchThatIsReadHasAllItsResultsAlthoughTheyExceedTheUsersShare() throws Exception {
        List<Integer> complete = new ArrayList<>();
        try (HttpClient http = HttpClient.newBuilder().sslContext(server.adminTls())
                .version(HttpClient.Version.HTTP_1_1).build();
                InputStream in = http.send(HttpRequest.newBuilder(server.url().resolve(Batch.PATH))
                        .timeout(Duration.ofMinutes(1)).header("Content-Type", Batch.MEDIA_TYPE)
                        .header("Impersonate-User", "reader")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(batch(PROTOBUF)))
                        .build(), HttpResponse.BodyHandlers.ofInputStream()).body()) {
            BatchedResult.Decoder decoder = new BatchedResult.Decoder();
            for (byte[] piece = in.readNBytes(1 << 20); piece.length > 0; piece = in.readNBytes(1 << 20)) {
                decoder.accept(piece, result -> {
                    assertThat(result.status()).isEqualTo(200);
                    assertThat(result.body().length).isGreaterThan(OBJECT_BYTES);
                    complete.add(result.index());
                });
            }
        }
        assertThat(complete).containsExactlyInAnyOrderElementsOf(IntStream.range(0, Batch.MAX_WRITES).boxed().toList());
    }
}

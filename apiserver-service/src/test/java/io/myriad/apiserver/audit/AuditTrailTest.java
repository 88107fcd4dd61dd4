package io.myriad.apiserver.audit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.apiserver.audit.AuditOptions.Mode;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer.Attributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
class AuditTrailTest {
    private static final User USER = new User("jane", "u1", List.of("devs"), Map.of("k", List.of("v")));
    private static final AuditOptions.Limits NO_LIMITS = new AuditOptions.Limits(0, 0);

    @TempDir
    private Path directory;
    private Instant now = Instant.parse("2026-01-02T03:04:05.123456Z");

    private Path policy(String level) throws IOException {
        return Files.writeString(directory.resolve("policy.yaml"), "apiVersion: audit.k8s.io/v1\nkind: Policy\n"
                + "omitManagedFields: true\nrules: [{level: " + level + "}]\n");
    }

    private AuditOptions.Log log(long bytes, int files) {
        return new AuditOptions.Log(directory.resolve("logs/audit.log"), Mode.BLOCKING, bytes, files, Duration.ZERO,
                false,
                new AuditOptions.Batch(1, 1, Duration.ZERO, 0, 1), NO_LIMITS);
    }

    private static AuditRecord begin(AuditTrail trail) {
        AuditRecord record = trail.begin(
                new AuditTrail.Origin("id-1", "/api/v1/namespaces/n/pods", "curl", List.of("192.0.2.1")),
                USER, new Attributes(USER, "create", "n", "", "v1", "pods", "", "", "", ""));
        assertThat(record).isNotNull();
        return record;
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    @Test
    void aPolicyIsReadAlsoWhereNobodyTakesEvents() throws Exception {
        AuditOptions unused = new AuditOptions(policy("Metadata"), null, null);
        assertThat(unused.open(() -> now, new SimpleMeterRegistry())).isNull();
        Path missing = directory.resolve("missing.yaml");
        assertThatThrownBy(() -> new AuditOptions(missing, null, null).open(() -> now, new SimpleMeterRegistry()))
                .hasMessage(missing + ": no such file or directory");
    }

    @Test
    void anEventHasWhatWasAskedAndAnswered() throws Exception {
        try (AuditTrail trail = new AuditOptions(policy("RequestResponse"), log(0, 0), null).open(() -> now,
                new SimpleMeterRegistry())) {
            AuditRecord record = begin(trail);
            assertThat(record.received()).isTrue();
            record.requestObject(json("{'metadata':{'name':'p','managedFields':[{}]}}"));
            record.annotate("authorization.k8s.io/decision", "allow");
            record.responseObject(json("{'kind':'Pod'}"));
            now = now.plusMillis(1);
            record.complete(201, null);
            record.complete(500, null);
        }
        List<String> lines = Files.readAllLines(directory.resolve("logs/audit.log"));
        assertThat(lines).hasSize(2);
        assertThat(json(lines.get(0))).isEqualTo(
                json("""
                        {'kind':'Event','apiVersion':'audit.k8s.io/v1','level':'RequestResponse','auditID':'id-1',
                        'stage':'RequestReceived','requestURI':'/api/v1/namespaces/n/pods','verb':'create',
                        'user':{'username':'jane','uid':'u1','groups':['devs'],'extra':{'k':['v']}},'sourceIPs':['192.0.2.1'],
                        'userAgent':'curl','objectRef':{'resource':'pods','namespace':'n','apiVersion':'v1'},
                        'requestReceivedTimestamp':'2026-01-02T03:04:05.123456Z','stageTimestamp':'2026-01-02T03:04:05.123456Z'}"""));
        JsonNode last = json(lines.get(1));
        assertThat(last.path("objectRef").path("name").asString()).isEqualTo("p");
        assertThat(last.path("requestObject")).isEqualTo(json("{'metadata':{'name':'p'}}"));
        assertThat(last.path("responseObject")).isEqualTo(json("{'kind':'Pod'}"));
        assertThat(last.path("responseStatus")).isEqualTo(json("{'metadata':{},'code':201}"));
        assertThat(last.path("stageTimestamp").asString()).isEqualTo("2026-01-02T03:04:05.124456Z");
    }

    @Test
    void aFullLogIsReplacedAndOldOnesAreDeleted() throws Exception {
        try (AuditTrail trail = new AuditOptions(policy("Metadata"), log(600, 2), null).open(() -> now,
                new SimpleMeterRegistry())) {
            for (int i = 0; i < 5; i++) {
                now = now.plusSeconds(1);
                begin(trail).complete(200, null);
            }
        }
        try (Stream<Path> files = Files.list(directory.resolve("logs"))) {
            assertThat(files.map(file -> file.getFileName().toString())).containsExactlyInAnyOrder("audit.log",
                    "audit-2026-01-02T03-04-09.123.log", "audit-2026-01-02T03-04-10.123.log");
        }
    }

    @Test
    void onlyTheOwnerReadsCurrentAndCompressedLogs() throws Exception {
        Path logs = directory.resolve("logs");
        try (LogFile log = new LogFile(logs.resolve("audit.log"), new LogFile.Rotation(1, 0, Duration.ZERO, true),
                () -> now)) {
            log.write(List.of(new byte[1], new byte[1]));
        }
        for (String name : List.of("audit.log", "audit-2026-01-02T03-04-05.123.log.gz")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(logs.resolve(name))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void aWebhookGetsManyEventsAtOnce() throws Exception {
        BlockingQueue<JsonNode> lists = new LinkedBlockingQueue<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
        server.createContext("/", exchange -> {
            JsonNode list = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
            lists.add(list);
        });
        server.start();
        Path kubeconfig = Files.writeString(directory.resolve("webhook.yaml"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d/events"}}]
                contexts: [{name: x, context: {cluster: c}}]
                current-context: x
                """.formatted(server.getAddress().getPort()));
        AuditOptions.Webhook webhook = new AuditOptions.Webhook(kubeconfig, Mode.BATCH, Duration.ofMillis(10),
                new AuditOptions.Batch(100, 3, Duration.ofSeconds(20), 0, 1), NO_LIMITS);
        try (AuditTrail trail = new AuditOptions(policy("Metadata"), null, webhook).open(() -> now,
                new SimpleMeterRegistry())) {
            for (int i = 0; i < 3; i++) {
                begin(trail).complete(200, null);
            }
            JsonNode list = lists.poll(30, TimeUnit.SECONDS);
            assertThat(list.path("kind").asString()).isEqualTo("EventList");
            assertThat(list.path("items")).hasSize(3);
        } finally {
            server.stop(0);
        }
    }
}

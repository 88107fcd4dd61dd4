package io.myriad.control.kubeconfig;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Selection;
import io.myriad.control.http.Relay;
import io.myriad.control.http.Route;
import io.myriad.testing.Peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** Runs the cases of {@code kubeconfig-cases.yaml} with the API client, through the relay, and with kubectl. */
@Timeout(120)
final class KubeContextTest {
    private static final String PLUGIN = """
            #!/bin/sh
            cd "${0%/*}"
            printf %s "$KUBERNETES_EXEC_INFO" > info
            echo >> runs
            RUN=$(grep -c '' runs)
            if [ "$RUN" = 1 ]; then KEY=ec; else KEY=rsa; fi
            pem() { awk '{ printf "%s\\\\n", $0 }' "$1"; }
            cat <<END
            ---
            {"apiVersion": "client.authentication.k8s.io/${VERSION:-v1}", "kind": "ExecCredential", "status": STATUS}
            END
            """;

    @TempDir
    Path directory;
    @AutoClose
    private MockCluster cluster;
    private JsonNode given;
    private final Map<String, String> environment = new HashMap<>();

    static Stream<Named<JsonNode>> cases() throws IOException {
        try (InputStream table = KubeContextTest.class.getResourceAsStream("/kubeconfig-cases.yaml")) {
            return YamlReader.read(table.readAllBytes(), null).object().propertyStream()
                    .map(row -> Named.of(row.getKey(), ((ObjectNode) row.getValue()).put("name", row.getKey())));
        }
    }

    static Stream<Named<JsonNode>> fastCases() throws IOException {
        return cases().filter(row -> !row.getPayload().has("slow"));
    }

    static Stream<Named<JsonNode>> slowCases() throws IOException {
        return cases().filter(row -> row.getPayload().has("slow"));
    }

    /** Retries and redirects are left to the relay's client. */
    static Stream<Named<JsonNode>> connectionCases() throws IOException {
        return cases().filter(row -> !row.getPayload().has("faults"));
    }

    @ParameterizedTest
    @MethodSource("fastCases")
    void apiClient(JsonNode row) throws Exception {
        prepare(row);
        verify(() -> nodes(options()));
    }

    @Tag("clients")
    @ParameterizedTest
    @MethodSource("slowCases")
    void apiClientWithASlowServer(JsonNode row) throws Exception {
        apiClient(row);
    }

    @Tag("clients")
    @ParameterizedTest
    @MethodSource("connectionCases")
    void relay(JsonNode row) throws Exception {
        prepare(row);
        verify(() -> nodesThroughRelay(Relay::token));
    }

    @Test
    void relayNeedsItsToken() throws Exception {
        prepare(JsonNodeFactory.instance.objectNode());

        assertThatThrownBy(() -> nodesThroughRelay(relay -> "t")).hasMessage("invalid token");
        assertThatThrownBy(() -> nodesThroughRelay(relay -> null)).hasMessage("invalid token");
        assertThat(cluster.lastList()).isEmpty();
        assertThat(nodesThroughRelay(Relay::token)).hasSize(2);
    }

    @Tag("clients")
    @ParameterizedTest
    @MethodSource("cases")
    void kubectl(JsonNode row) throws Exception {
        prepare(row);
        ProcessBuilder builder = new ProcessBuilder(Peers.program("kubectl").toString(), "get", "nodes", "-o", "name")
                .redirectInput(new File("/dev/null")).redirectOutput(directory.resolve("output").toFile())
                .redirectError(directory.resolve("errors").toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().put("KUBECONFIG", files().stream().map(Path::toString).collect(Collectors.joining(":")));
        // Without a usable kubeconfig, kubectl would connect to port 8080.
        builder.environment().put("KUBERNETES_MASTER", cluster.expand("https://127.0.0.1:@PORT@"));
        Process kubectl = builder.start();
        try {
            assertThat(kubectl.waitFor() == 0 ? "succeeds" : "fails")
                    .as("%s: %s", name(), Files.readString(directory.resolve("errors")))
                    .isEqualTo(given.path("kubectl").asString(given.has("error") ? "fails" : "succeeds"));
        } finally {
            kubectl.destroyForcibly();
        }
        if (!given.has("error") && !given.has("kubectl")) {
            verify(() -> Files.readAllLines(directory.resolve("output")));
        }
    }

    private String name() {
        return given.path("name").asString("");
    }

    private void prepare(JsonNode row) throws Exception {
        cluster = new MockCluster(directory, row.path("faults").valueStream().map(JsonNode::asString).toList(),
                !row.path("cluster").toString().contains("@PLAIN@"));
        given = JsonMapper.shared().readTree(cluster.expand(row.toString()));
        Files.writeString(directory.resolve("config"),
                """
                        current-context: x
                        contexts: [{name: x, context: {cluster: c, user: u}}]
                        clusters: [{name: c, cluster: %s}]
                        users: [{name: u, user: %s}]
                        """.formatted(
                        withDefaults("cluster", "{server: 'https://127.0.0.1:@PORT@', certificate-authority: ca.crt}"),
                        given.has("user") ? given.get("user") : "{token: t}"));
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("plugin"),
                        PLUGIN.replace("STATUS", given.path("plugin").asString("{token: t}"))),
                PosixFilePermissions.fromString("rwx------"));
        for (var file : given.path("files").properties()) {
            Files.createDirectories(directory.resolve(file.getKey()).getParent());
            Files.writeString(directory.resolve(file.getKey()),
                    file.getValue().stringValue(file.getValue().toString()));
        }
        environment.putAll(Map.of("HOME", directory.toString(), "PATH", System.getenv("PATH")));
        given.path("env").forEachEntry((name, value) -> environment.put(name, value.asString()));
    }

    private JsonNode withDefaults(String field, String defaults) {
        ObjectNode merged = YamlReader.read(cluster.expand(defaults).getBytes(UTF_8));
        given.path(field).forEachEntry(merged::set);
        return merged.removeNulls();
    }

    private List<Path> files() {
        return Stream.of("first", "config").map(directory::resolve).filter(Files::exists).toList();
    }

    private ClientOptions options() throws IOException {
        return KubeConfigFiles.read(files()).context("")
                .forUser(new Host(environment, System::nanoTime, InstantSource.system()), "test");
    }

    private static List<String> nodes(ClientOptions options) {
        try (ApiClient client = ApiClient.create(options, new SimpleMeterRegistry())) {
            ApiPath path = ApiPath.of(new Discovery(client, System::nanoTime).known().preferred().getFirst().name());
            return Lists.all(client, path, Selection.ALL, node -> "node/" + node.name());
        }
    }

    private List<String> nodesThroughRelay(Function<Relay, String> token) throws IOException {
        ClientOptions options = options();
        try (Relay relay = new Relay(options.servers().getFirst(), options.credentials().trust(), options.route(),
                options.credentials()::authenticate)) {
            return nodes(ClientOptions
                    .of(List.of(URI.create(relay.url())), new Credentials(() -> null, null, () -> token.apply(relay)),
                            "test")
                    .withRoute(Route.remote(null, "", options.route().compression())).withRetriesMax(0));
        }
    }

    private void verify(Callable<List<String>> client) throws Exception {
        if (given.has("error")) {
            assertThatThrownBy(client::call, "%s", name()).hasMessageContaining(given.get("error").asString());
            return;
        }
        assertThat(assertDoesNotThrow(client::call, name())).as(name()).containsExactly("node/a", "node/b");
        assertThat((Object) JsonMapper.shared().valueToTree(cluster.lastList())).as(name())
                .isEqualTo(withDefaults("sees", "{authorization: Bearer t, accept-encoding: gzip}"));
        if (given.has("execInfo")) {
            assertThat((Object) JsonMapper.shared().readTree(directory.resolve("info")).get("spec")).as(name())
                    .isEqualTo(given.get("execInfo"));
        }
        given.path("saved")
                .forEach(text -> assertThat(directory.resolve("config")).content().contains(text.asString()));
    }
}

package io.myriad.apiserver.golden;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.sun.net.httpserver.HttpExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.apiserver.client.LoopbackServer;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** An API that another server on the loopback serves. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedServer.class)
class ExtensionApiTest {
    private static final String GROUP = "/apis/wardrobe.example.com/v1";
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    /** More than is read of a document, of which an incomplete one would be useless. */
    private static final int LARGE = 17 << 20;

    private final Queue<Map<String, List<String>>> headers = new ConcurrentLinkedQueue<>();
    private GoldenServer server;
    private LoopbackServer extension;

    @BeforeAll
    void start(GoldenServer shared) throws Exception {
        server = shared;
        extension = new LoopbackServer(this::answer, "wardrobe.default.svc");
        send("POST", "/api/v1/namespaces/default/services", """
                {"metadata": {"name": "wardrobe"}, "spec": {"type": "ExternalName", "externalName": "localhost"}}""");
        register("v1.wardrobe.example.com", "wardrobe");
        Await.until("the extension is available",
                () -> condition("v1.wardrobe.example.com").path("reason").asString("").equals("Passed"));
    }

    @AfterAll
    void stop() throws Exception {
        for (String group : List.of("wardrobe", "heap", "attic")) {
            send("DELETE", "/apis/apiregistration.k8s.io/v1/apiservices/v1." + group + ".example.com", "");
        }
        extension.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        headers.add(Map.copyOf(exchange.getRequestHeaders()));
        byte[] sent = exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().getPath();
        String body = switch (path) {
            case GROUP ->
                """
                        {"kind": "APIResourceList", "groupVersion": "wardrobe.example.com/v1", "resources": [
                         {"name": "shoes", "singularName": "shoe", "namespaced": true, "kind": "Shoe",
                          "verbs": ["get", "list", "create"], "shortNames": ["sh"]},
                         {"name": "shoes/status", "singularName": "", "namespaced": true, "kind": "Shoe", "verbs": ["get"]}]}""";
            case "/openapi/v3" -> """
                    {"paths": {"apis/wardrobe.example.com/v1":
                     {"serverRelativeURL": "/openapi/v3/apis/wardrobe.example.com/v1?hash=1"}}}""";
            case "/openapi/v2" ->
                """
                        {"swagger": "2.0", "paths": {
                         "/apis/wardrobe.example.com/v1/shoes": {"parameters": [{"$ref": "#/parameters/pretty"}],
                          "get": {"responses": {"200": {"description": "OK",
                           "schema": {"$ref": "#/definitions/com.example.Shoe"}}}}},
                         "/apis/cellar.example.com/v1/wines": {}},
                         "parameters": {"pretty": {"name": "pretty", "in": "query", "type": "string"}},
                         "definitions": {"com.example.Wine": {},
                          "com.example.Shoe": {"properties": {"size": {"type": "integer"},
                           "metadata": {"$ref": "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"}}},
                          "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta": {"type": "object"}}}""";
            case GROUP + "/heap" -> "x".repeat(LARGE);
            case "/apis/heap.example.com/v1" -> "{\"kind\": \"" + "x".repeat(LARGE) + "\"}";
            default -> "{\"path\": \"" + exchange.getRequestURI() + "\", \"method\": \"" + exchange.getRequestMethod()
                    + "\", \"body\": \"" + new String(sent, StandardCharsets.UTF_8) + "\"}";
        };
        byte[] answer = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.getResponseHeaders().set("X-Shelf", "top");
        exchange.sendResponseHeaders(path.endsWith("/missing") ? 404 : 200, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    private JsonNode send(String method, String target, String body) throws Exception {
        return JsonMapper.shared().readTree(
                server.client().send(method, target, JSON, body.getBytes(StandardCharsets.UTF_8)).body());
    }

    private JsonNode get(String target) throws Exception {
        return JsonMapper.shared().readTree(server.client().send("GET", target, Map.of(), null).body());
    }

    private void register(String name, String service) throws Exception {
        send("POST", "/apis/apiregistration.k8s.io/v1/apiservices", """
                {"metadata": {"name": "%s"}, "spec": {"group": "%s", "version": "v1", "groupPriorityMinimum": 100,
                 "versionPriority": 10, "caBundle": "%s",
                 "service": {"namespace": "default", "name": "%s", "port": %d}}}""".formatted(name, name.substring(3),
                extension.authorities(), service, extension.port()));
    }

    private JsonNode condition(String apiService) throws Exception {
        return get("/apis/apiregistration.k8s.io/v1/apiservices/" + apiService).path("status").path("conditions")
                .path(0);
    }

    @Test
    void requestsArePassedOnWithTheUser() throws Exception {
        GoldenClient.Answer answer = server.client().send("POST",
                GROUP + "/namespaces/default/shoes?dryRun=All", Map.of("Content-Type", "text/plain", "X-Remote-User",
                        "somebody", "X-Size", "42"),
                "left".getBytes(StandardCharsets.UTF_8));

        JsonNode body = JsonMapper.shared().readTree(answer.body());
        assertThat(answer.code()).isEqualTo(200);
        assertThat(answer.header("X-Shelf")).isEqualTo("top");
        assertThat(body.path("path").asString()).isEqualTo(GROUP + "/namespaces/default/shoes?dryRun=All");
        assertThat(body.path("method").asString()).isEqualTo("POST");
        assertThat(body.path("body").asString()).isEqualTo("left");
        assertThat(headers).anySatisfy(sent -> {
            assertThat(sent.get("X-size")).containsExactly("42");
            assertThat(sent.get("X-remote-user")).containsExactly("admin");
            assertThat(sent.get("X-remote-group")).contains("system:masters");
        });
    }

    @Test
    void itsErrorsComeBack() throws Exception {
        assertThat(server.client().send("GET", GROUP + "/namespaces/default/shoes/missing", Map.of(), null).code())
                .isEqualTo(404);
    }

    @Test
    void aLargeAnswerComesWhole() throws Exception {
        assertThat(server.client().send("GET", GROUP + "/heap", Map.of(), null).body()).hasSize(LARGE);
    }

    @Test
    void anExtensionThatDescribesItselfWithoutEndIsUnavailable() throws Exception {
        register("v1.heap.example.com", "wardrobe");

        Await.until("the answer is refused", () -> condition("v1.heap.example.com").path("message").asString("")
                .endsWith("answer from /apis/heap.example.com/v1 is longer than 16 MiB"));
        // Each further check would download the document again.
        send("DELETE", "/apis/apiregistration.k8s.io/v1/apiservices/v1.heap.example.com", "");
    }

    @Test
    void whoMayNotIsRefusedHere() throws Exception {
        assertThat(server.stranger().send("GET", GROUP + "/namespaces/default/shoes", Map.of(), null).code())
                .isEqualTo(403);
    }

    @Test
    void discoveryShowsIt() throws Exception {
        JsonNode aggregated = JsonMapper.shared().readTree(server.client().send("GET", "/apis",
                Map.of("Accept", "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"), null).body());

        JsonNode group = aggregated.path("items").valueStream()
                .filter(one -> one.path("metadata").path("name").asString("").equals("wardrobe.example.com"))
                .findFirst()
                .orElseThrow();
        JsonNode shoes = group.path("versions").path(0).path("resources").path(0);
        assertThat(shoes.path("resource").asString()).isEqualTo("shoes");
        assertThat(shoes.path("scope").asString()).isEqualTo("Namespaced");
        assertThat(shoes.path("subresources").path(0).path("subresource").asString()).isEqualTo("status");
        assertThat(get("/apis").path("groups").toString()).contains("wardrobe.example.com/v1");
        assertThat(get("/apis/wardrobe.example.com").path("preferredVersion").path("version").asString())
                .isEqualTo("v1");
        assertThat(get(GROUP).path("resources").size()).isEqualTo(2);
        assertThat(get("/openapi/v3").path("paths").path("apis/wardrobe.example.com/v1").path("serverRelativeURL")
                .asString()).endsWith("hash=1");
    }

    @Test
    void theDocumentOfAllApisDescribesIt() throws Exception {
        JsonNode document = get("/openapi/v2");

        JsonNode shoes = document.path("paths").path("/apis/wardrobe.example.com/v1/shoes");
        JsonNode definitions = document.path("definitions");
        assertThat(shoes.path("parameters").path(0).path("name").asString()).isEqualTo("pretty");
        assertThat(document.path("paths").has("/api/v1/pods")).isTrue();
        assertThat(document.path("paths").has("/apis/cellar.example.com/v1/wines")).isFalse();
        assertThat(definitions.has("com.example.Wine")).isFalse();
        // Its server means another type than this one by the same name.
        String metadata = definitions.path("com.example.Shoe").path("properties").path("metadata").path("$ref")
                .asString();
        assertThat(metadata).isEqualTo("#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta_v2");
        assertThat(definitions.path(metadata.substring("#/definitions/".length())).path("type").asString())
                .isEqualTo("object");
        assertThat(definitions.path("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta").path("properties").size())
                .isGreaterThan(10);
    }

    @Test
    void anExtensionWithoutAServerIsUnavailable() throws Exception {
        register("v1.attic.example.com", "attic");

        Await.until("the missing service is noticed",
                () -> condition("v1.attic.example.com").path("reason").asString("").equals("ServiceNotFound"));
        assertThat(condition("v1.attic.example.com").path("message").asString())
                .isEqualTo("service/attic in \"default\" is not present");
        assertThat(server.client().send("GET", "/apis/attic.example.com/v1/boxes", Map.of(), null).code())
                .isEqualTo(503);
    }
}

package io.myriad.apiserver.golden;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.codec.Envelope;
import io.myriad.apiserver.storage.EtcdConnection;
import io.myriad.apiserver.storage.EtcdStore;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.testing.Await;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

/** The server goes by the bytes in the store: unreadable ones are not absent, and outdated ones are rewritten. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StoredBytesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String UNSAFE = "?ignoreStoreReadErrorWithClusterBreakingPotential=true";
    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
    private static final String POD = "{'metadata':{'generateName':'p'},'spec':{'containers':[{'name':'c','image':'i'}]}}";

    private GoldenServer server;
    private EtcdStore store;
    private Path encryption;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        encryption = directory.resolve("encryption.yaml");
        configure("one");
        server = GoldenServer.start(port -> {
            String url = "http://127.0.0.1:" + port;
            store = new EtcdStore(new EtcdConnection(List.of(URI.create(url)), null, null, null,
                    EtcdConnection.DEFAULT_REQUEST_TIMEOUT_MILLIS));
            return url;
        }, "10.0.0.0/16", flags());
        assertThat(send("POST", LEASES, "{'metadata':{'name':'leader'}}")).startsWith("201");
    }

    private String[] flags() {
        return new String[]{"--disable-admission-plugins=ServiceAccount", "--encryption-provider-config=" + encryption,
                "--encryption-provider-config-automatic-reload"};
    }

    @AfterAll
    void stop() throws IOException {
        store.close();
        server.close();
    }

    private void configure(String... keys) throws IOException {
        String secret = Base64.getEncoder().encodeToString(new byte[32]);
        Files.writeString(encryption, """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aescbc: {keys: %s}}]}]
                """.formatted(Stream.of(keys).map(key -> "{name: " + key + ", secret: " + secret + "}").toList()));
    }

    /** Returns the status code, a space and the body. */
    private String send(String method, String path, String body) throws IOException {
        GoldenClient.Answer answer = server.client().send(method, path,
                Map.of("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json"),
                body.isEmpty() ? null : body.replace('\'', '"').getBytes(UTF_8));
        return answer.code() + " " + new String(answer.body(), UTF_8);
    }

    private void awaitCode(int code, String method, String path, String body) {
        Await.until(method + " " + path + " answers " + code, PATIENCE,
                () -> send(method, path, body).startsWith(code + " "));
    }

    private KeyValueStore.KeyValue stored(String key) {
        return requireNonNull(store.get("/registry/" + key));
    }

    private void put(String key, String value) {
        KeyValueStore.KeyValue old = store.get("/registry/" + key);
        assertThat(store.replace("/registry/" + key, old == null ? 0 : old.revision(), value.getBytes(ISO_8859_1), 0))
                .isPositive();
    }

    private String text(String key) {
        return new String(stored(key).value(), ISO_8859_1);
    }

    private void assertLeaseIsRenewed() throws IOException {
        assertThat(
                send("PATCH", LEASES + "/leader", "{'spec':{'holderIdentity':'" + store.revisions().revision() + "'}}"))
                .startsWith("200");
    }

    @ParameterizedTest
    @CsvSource({"validatingwebhookconfigurations/x," + ADMISSION + "validatingwebhookconfigurations/x",
            "mutatingwebhookconfigurations/x," + ADMISSION + "mutatingwebhookconfigurations/x",
            "validatingadmissionpolicies/x," + ADMISSION + "validatingadmissionpolicies/x",
            "resourcequotas/default/x,/api/v1/namespaces/default/resourcequotas/x",
            "limitranges/default/x,/api/v1/namespaces/default/limitranges/x"})
    void anUnreadableRuleAdmitsNothingButLeaseRenewals(String key, String path) throws IOException {
        String pods = "/api/v1/namespaces/default/pods";
        put(key, "garbage");
        awaitCode(500, "POST", pods, POD);
        assertThat(send("POST", pods, POD)).contains(key);
        assertLeaseIsRenewed();

        assertThat(send("DELETE", path + UNSAFE, "")).startsWith("200");
        awaitCode(201, "POST", pods, POD);
    }

    @Test
    void aServerStartsWithUnreadableObjectsAndDeletesThem() throws IOException {
        Map<String, String> paths = Map.of("clusterroles/view", "/apis/rbac.authorization.k8s.io/v1/clusterroles/view",
                "flowschemas/x", "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/x",
                "services/specs/default/x", "/api/v1/namespaces/default/services/x",
                "mutatingwebhookconfigurations/x", ADMISSION + "mutatingwebhookconfigurations/x",
                "apiregistration.k8s.io/apiservices/v1.a.example.com",
                "/apis/apiregistration.k8s.io/v1/apiservices/v1.a.example.com",
                "apiextensions.k8s.io/customresourcedefinitions/xs.b.example.com", DEFINITIONS + "/xs.b.example.com");
        paths.keySet().forEach(key -> put(key, "garbage"));
        server.restart(flags());

        assertThat(send("GET", "/readyz", "")).startsWith("200");
        assertLeaseIsRenewed();
        assertThat(send("GET", "/apis/a.example.com/v1/xs/x", "")).startsWith("500");
        assertThat(send("GET", "/apis/b.example.com/v1/xs/x", "")).startsWith("500");
        for (String path : paths.values()) {
            assertThat(send("GET", path, "")).startsWith("500").contains("corrupt object");
            assertThat(send("DELETE", path + UNSAFE, "")).startsWith("200");
        }
        awaitCode(404, "GET", "/apis/b.example.com/v1/xs/x", "");
        awaitCode(201, "POST", "/api/v1/namespaces/default/pods", POD);
    }

    @Test
    void aSecretIsReadableOnceItsKeyIsConfiguredAndRewrittenOnlyForANewKey() throws IOException {
        String secrets = "/api/v1/namespaces/default/secrets";
        String key = "secrets/default/s";
        assertThat(send("POST", secrets, "{'metadata':{'name':'s'},'stringData':{'a':'b'}}")).startsWith("201");
        long created = stored(key).revision();
        assertThat(send("PATCH", secrets + "/s", "{}")).startsWith("200");
        assertThat(stored(key).revision()).isEqualTo(created);

        put(key, text(key).replace(":one:", ":two:"));
        assertThat(send("GET", secrets + "/s", "")).startsWith("500").contains("not transformable");
        assertThat(send("GET", secrets, "")).startsWith("500").contains("StorageReadError");
        assertThat(send("POST", secrets, "{'metadata':{'name':'s'}}")).startsWith("409");

        configure("one", "two");
        awaitCode(200, "GET", secrets, "");
        assertThat(send("PATCH", secrets + "/s", "{}")).startsWith("200");
        assertThat(text(key)).startsWith("k8s:enc:aescbc:v1:one:");
    }

    @Test
    void anObjectInAnOldVersionIsServedAndRewrittenOnce() throws IOException {
        String path = "/apis/policy/v1/namespaces/default/poddisruptionbudgets/old";
        String key = "poddisruptionbudgets/default/old";
        put(key, """
                {"apiVersion": "policy/v1beta1", "kind": "PodDisruptionBudget",
                 "metadata": {"name": "old", "namespace": "default", "uid": "1", "generation": 1,
                   "creationTimestamp": "2020-01-01T00:00:00Z",
                   "managedFields": [{"manager": "m", "operation": "Update", "apiVersion": "policy/v1beta1",
                     "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {"f:minAvailable": {}}}}]},
                 "spec": {"minAvailable": 1, "selector": {"matchLabels": {"a": "b"}}}}""");
        assertThat(send("GET", path, "")).startsWith("200").contains("\"minAvailable\":1");

        assertThat(send("PATCH", path, "{}")).startsWith("200");
        assertThat(Envelope.parse(stored(key).value()).apiVersion()).isEqualTo("policy/v1");
        long rewritten = stored(key).revision();
        assertThat(send("PATCH", path, "{}")).startsWith("200");
        assertThat(stored(key).revision()).isEqualTo(rewritten);
        assertThat(send("PATCH", path, "{'spec':{'minAvailable':2}}")).startsWith("200");
    }

    @Test
    void anEmptyPatchStoresTheNewVersionWithDefaultsAndWithoutPrunedFields() throws IOException {
        String version = "{'name':'%s','served':true,'storage':%s,'schema':{'openAPIV3Schema':{'type':'object',"
                + "'properties':{'spec':{'type':'object','properties':{'z':{'type':'string'},%s}}}}}}";
        String old = "'old':{'type':'string'}";
        String taps = "/apis/example.com/v1/taps";
        String key = "example.com/taps/t";
        assertThat(send("POST", DEFINITIONS, "{'metadata':{'name':'taps.example.com'},'spec':{'group':'example.com',"
                + "'scope':'Cluster','names':{'kind':'Tap','plural':'taps'},'versions':["
                + version.formatted("v1", true, old) + "]}}")).startsWith("201");
        awaitCode(201, "POST", taps,
                "{'spec':{'z':'1','old':'2'},'kind':'Tap','apiVersion':'example.com/v1','metadata':{'name':'t'}}");
        long created = stored(key).revision();
        assertThat(send("PATCH", taps + "/t", "{}")).startsWith("200");
        assertThat(stored(key).revision()).isEqualTo(created);

        assertThat(send("PATCH", DEFINITIONS + "/taps.example.com",
                "{'spec':{'versions':[" + version.formatted("v1", false, old) + ","
                        + version.formatted("v2", true, "'added':{'type':'string','default':'3'}") + "]}}"))
                .startsWith("200");
        awaitCode(200, "PATCH", "/apis/example.com/v2/taps/t", "{}");
        JsonNode migrated = JsonMapper.shared().readTree(text(key));
        assertThat(migrated.path("apiVersion").asString()).isEqualTo("example.com/v2");
        assertThat(migrated.path("spec").propertyNames()).containsExactlyInAnyOrder("z", "added");

        long rewritten = stored(key).revision();
        assertThat(send("PATCH", "/apis/example.com/v2/taps/t", "{}")).startsWith("200");
        assertThat(stored(key).revision()).isEqualTo(rewritten);
    }

    @Test
    void aDefinitionWithoutAServedVersionIsDeletedWithItsObjects() throws IOException {
        String versions = "'versions':[{'name':'v1','served':%s,'storage':true,"
                + "'schema':{'openAPIV3Schema':{'type':'object'}}}]";
        String definition = DEFINITIONS + "/valves.example.com";
        String valves = "/apis/example.com/v1/valves";
        assertThat(send("POST", DEFINITIONS, "{'metadata':{'name':'valves.example.com'},'spec':{'group':'example.com',"
                + "'scope':'Cluster','names':{'kind':'Valve','plural':'valves'}," + versions.formatted(true) + "}}"))
                .startsWith("201");
        awaitCode(201, "POST", valves, "{'kind':'Valve','apiVersion':'example.com/v1','metadata':{'name':'v'}}");
        assertThat(send("PATCH", definition, "{'spec':{" + versions.formatted(false) + "}}")).startsWith("200");
        awaitCode(404, "GET", valves, "");
        assertThat(store.get("/registry/example.com/valves/v")).isNotNull();

        assertThat(send("DELETE", definition, "")).startsWith("200");
        awaitCode(404, "GET", definition, "");
        assertThat(store.get("/registry/example.com/valves/v")).isNull();
    }
}

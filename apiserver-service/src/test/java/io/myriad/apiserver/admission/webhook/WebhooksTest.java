package io.myriad.apiserver.admission.webhook;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.admission.Configurations;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.storage.ObjectLookup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class WebhooksTest {
    private static final GroupVersionResource CONFIG_MAPS = new GroupVersionResource("", "v1", "configmaps");

    private final Map<String, ObjectNode> known = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private HookServer server;

    @BeforeEach
    void start() throws Exception {
        server = new HookServer("127.0.0.1", "hook.team.svc");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Objects by resource and name. */
    private final ObjectLookup lookup = new ObjectLookup() {
        @Override
        public @Nullable ObjectNode cached(GroupVersionResource resource, String namespace, String name) {
            return known.get(resource.resource() + "/" + name);
        }

        @Override
        public @Nullable ObjectNode current(GroupVersionResource resource, String namespace, String name) {
            return cached(resource, namespace, name);
        }

        @Override
        public List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value) {
            return known.entrySet().stream().filter(entry -> entry.getKey().startsWith(resource.resource() + "/"))
                    .map(Map.Entry::getValue).toList();
        }
    };

    /** Config maps have a second version, which calls their data otherwise. */
    private static final AdmittedObjects OBJECTS = new AdmittedObjects() {
        @Override
        public List<Version> equivalentVersions(GroupVersionResource resource) {
            return List.of(new Version(new GroupVersionResource("", "v2", "configmaps"),
                    new GroupVersionKind("", "v2", "ConfigMap")));
        }

        @Override
        public @Nullable RestMapping restMapping(GroupVersionKind kind) {
            return null;
        }

        @Override
        public ObjectNode converted(ObjectNode object, Version from, Version to) {
            ObjectNode copy = object.deepCopy();
            boolean newer = to.kind().version().equals("v2");
            copy.put("apiVersion", to.kind().apiVersion());
            if (copy.has(newer ? "data" : "entries")) {
                copy.set(newer ? "entries" : "data", copy.remove(newer ? "data" : "entries"));
            }
            return copy;
        }

        @Override
        public ObjectNode merged(ObjectNode object, ObjectNode configuration, Version version) {
            return configuration;
        }

        @Override
        public ObjectNode decodeAndDefault(ObjectNode patched, Version version) {
            return patched;
        }

        @Override
        public ObjectNode decodeAndDefaultStrictly(ObjectNode patched, Version version) {
            return patched;
        }
    };

    /** Everybody may read secrets, and nothing else. */
    private static final Authorizer AUTHORIZER = new Authorizer() {
        @Override
        public Decision authorize(Attributes attributes) {
            return new Decision(attributes.resource().equals("secrets"), "", "");
        }

        @Override
        public List<Rule> rulesFor(User user, String namespace) {
            return List.of();
        }
    };

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text);
    }

    private String url() {
        return "{\"url\":\"https://127.0.0.1:" + server.port() + "/hook\",\"caBundle\":\"" + server.authorities()
                + "\"}";
    }

    private static ObjectNode configuration(String client, String more) {
        return json("{\"metadata\":{\"name\":\"c\"},\"webhooks\":[" + hook("a.example.com", client, more) + "]}");
    }

    private static String hook(String name, String client, String more) {
        return "{\"name\":\"" + name + "\",\"admissionReviewVersions\":[\"v1\"],\"timeoutSeconds\":5,\"clientConfig\":"
                + client + ",\"rules\":[{\"operations\":[\"CREATE\"],\"apiGroups\":[\"\"],\"apiVersions\":[\"v1\"],"
                + "\"resources\":[\"configmaps\"]}]" + (more.isEmpty() ? "" : "," + more) + "}";
    }

    private Configurations<List<Webhook>> configured(ObjectNode configuration) {
        return new Configurations<>(List::of, () -> List.of(Webhook.of(configuration)));
    }

    private WebhookClient client() {
        return new WebhookClient(new ServiceAddresses(lookup, new Random(1)), new BackendClient(true));
    }

    private void validate(ObjectNode configuration) {
        new ValidatingWebhooks(
                new WebhookDispatcher(configured(configuration), lookup, OBJECTS, client(), AUTHORIZER, new Random(1),
                        new SimpleMeterRegistry()),
                OBJECTS)
                .validate(write(json("{\"data\":{\"a\":\"b\"}}")));
    }

    private ObjectNode admit(ObjectNode configuration, Runnable others) {
        AdmissionPlugin.Attributes write = write(json("{\"data\":{\"a\":\"b\"}}"));
        AdmissionPlugin other = new AdmissionPlugin() {
            @Override
            public String name() {
                return "Other";
            }

            @Override
            public void admit(Attributes attributes) {
                others.run();
            }
        };
        new AdmissionChain(List.of(other, new MutatingWebhooks(
                new WebhookDispatcher(configured(configuration), lookup, OBJECTS, client(), AUTHORIZER, new Random(1),
                        new SimpleMeterRegistry()),
                OBJECTS))).admit(write);
        return write.object();
    }

    private AdmissionPlugin.Attributes write(ObjectNode object) {
        return new AdmissionPlugin.Attributes(AdmissionPlugin.Operation.CREATE, CONFIG_MAPS,
                new GroupVersionKind("", "v1", "ConfigMap"), "", "team", "x",
                new User("alice", "", List.of("devs"), Map.of()), object, null, false, warnings::add);
    }

    @Test
    void aRefusalReachesTheClientWithItsCodeAndWarnings() {
        server.answers(request -> {
            ObjectNode denied = json("""
                    {"allowed": false, "status": {"code": 403, "reason": "Forbidden", "message": "no"}}""");
            denied.putArray("warnings").add("careful");
            return denied;
        });
        assertThatThrownBy(() -> validate(configuration(url(), "")))
                .isInstanceOfSatisfying(StatusException.class, refused -> {
                    assertThat(refused.status().code()).isEqualTo(403);
                    assertThat(refused.status().message())
                            .isEqualTo("admission webhook \"a.example.com\" denied the request: no");
                });
        assertThat(warnings).containsExactly("careful");
        assertThat(server.requests()).singleElement().satisfies(request -> {
            assertThat(request.path("userInfo").path("username").asString("")).isEqualTo("alice");
            assertThat(request.path("operation").asString("")).isEqualTo("CREATE");
            assertThat(request.path("object").path("data").path("a").asString("")).isEqualTo("b");
        });
    }

    @Test
    void aPatchChangesTheObject() {
        server.answers(request -> HookServer.patch("""
                [{"op": "add", "path": "/data/c", "value": "d"}]"""));
        assertThat(admit(configuration(url(), ""), () -> {})).isEqualTo(json("{\"data\":{\"a\":\"b\",\"c\":\"d\"}}"));
    }

    @Test
    void whoAsksToIsAskedAgainAfterAnothersChange() {
        ObjectNode two = json("{\"metadata\":{\"name\":\"c\"},\"webhooks\":["
                + hook("first.example.com", url(), "\"reinvocationPolicy\":\"IfNeeded\"") + ","
                + hook("second.example.com", url(), "") + "]}");
        server.answers(request -> request.path("object").path("data").has("c")
                ? HookServer.allow()
                : server.requests().size() == 1
                        ? HookServer.allow()
                        : HookServer.patch("[{\"op\": \"add\", \"path\": \"/data/c\", \"value\": \"d\"}]"));
        List<String> others = new ArrayList<>();
        admit(two, () -> others.add("run"));
        assertThat(server.requests()).hasSize(3);
        assertThat(others).containsExactly("run", "run");
    }

    @Test
    void aHookForAnotherVersionGetsThatVersion() {
        server.answers(request -> HookServer.patch("[{\"op\": \"add\", \"path\": \"/entries/c\", \"value\": \"d\"}]"));
        String newer = configuration(url(), "").toString().replace("[\"v1\"],\"resources\"", "[\"v2\"],\"resources\"");
        assertThat(admit(json(newer), () -> {}).path("data")).isEqualTo(json("{\"a\":\"b\",\"c\":\"d\"}"));
        assertThat(server.requests()).singleElement().satisfies(request -> {
            assertThat(request.path("kind").path("version").asString("")).isEqualTo("v2");
            assertThat(request.path("requestKind").path("version").asString("")).isEqualTo("v1");
        });
        server.requests().clear();
        String exact = newer.replace("\"timeoutSeconds\"", "\"matchPolicy\":\"Exact\",\"timeoutSeconds\"");
        admit(json(exact), () -> {});
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void failuresCountAsTheHookSays() {
        String nobody = "{\"url\":\"https://127.0.0.1:1/\"}";
        assertThatThrownBy(() -> validate(configuration(nobody, "")))
                .isInstanceOfSatisfying(StatusException.class,
                        failed -> assertThat(failed.status().code()).isEqualTo(500))
                .hasMessageContaining("failed calling webhook \"a.example.com\"");
        validate(configuration(nobody, "\"failurePolicy\":\"Ignore\""));
        server.answers(request -> HookServer.allow().put("uid", "another"));
        assertThatThrownBy(() -> validate(configuration(url(), ""))).hasMessageContaining("expected response.uid");
    }

    @Test
    void aServerMustProveWhoItIs() throws Exception {
        try (HookServer other = new HookServer("other.team.svc")) {
            String stranger = url().replace(Integer.toString(server.port()), Integer.toString(other.port()));
            assertThatThrownBy(() -> validate(configuration(stranger, ""))).hasMessageContaining("failed calling");
            String misnamed = "{\"url\":\"https://127.0.0.1:" + other.port() + "/\",\"caBundle\":\""
                    + other.authorities() + "\"}";
            assertThatThrownBy(() -> validate(configuration(misnamed, "")))
                    .hasMessageContaining("x509: cannot validate certificate for 127.0.0.1");
            assertThat(other.requests()).isEmpty();
        }
    }

    @Test
    void aServiceIsReachedAtAReadyEndpoint() {
        known.put("services/hook", json("{\"spec\":{\"ports\":[{\"name\":\"https\",\"port\":443}]}}"));
        known.put("endpointslices/hook-1", json("""
                {"metadata": {"labels": {"kubernetes.io/service-name": "hook"}},
                 "ports": [{"name": "https", "port": %d}],
                 "endpoints": [{"addresses": ["192.0.2.1"], "conditions": {"ready": false}},
                               {"addresses": ["127.0.0.1"]}]}""".formatted(server.port())));
        validate(configuration("{\"service\":{\"namespace\":\"team\",\"name\":\"hook\",\"path\":\"/x\"},\"caBundle\":\""
                + server.authorities() + "\"}", ""));
        assertThat(server.requests()).hasSize(1);
    }

    /** Test environments write {@code https://host:port//path}; Go's servers redirect what is not clean. */
    @ParameterizedTest(name = "{0} is asked for as {1}")
    @CsvSource({"//hook,/hook", "/a//b/,/a/b", "/a/../b/./c,/b/c", "/../x,/x", "'',/"})
    void pathsAreCleaned(String path, String asked) {
        validate(configuration(url().replace("/hook", path), ""));
        serviceAt("127.0.0.1", "");
        validate(configuration(service(path), ""));
        assertThat(server.paths()).containsExactly(asked, asked);
    }

    @Test
    void redirectsAreFollowed() {
        server.redirects(Map.of("/hook", "/moved", "/moved", "https://127.0.0.1:" + server.port() + "/here"));
        validate(configuration(url(), ""));
        assertThat(server.paths()).containsExactly("/hook", "/moved", "/here");
        assertThat(server.requests()).hasSize(1);
        server.redirects(Map.of("/hook", "/hook"));
        assertThatThrownBy(() -> validate(configuration(url(), ""))).hasMessageContaining(
                "Post \"https://127.0.0.1:" + server.port() + "/hook?timeout=5s\": stopped after 10 redirects");
        server.redirects(Map.of("/hook", "http://127.0.0.1:1/plain"));
        assertThatThrownBy(() -> validate(configuration(url(), ""))).hasMessageContaining("is not an HTTPS URL");
    }

    /** Outside the cluster the address of a simulated pod may be that of anybody's host. */
    @Test
    void nothingIsSentToSimulatedPods() {
        known.put("nodes/n1", json("""
                {"status": {"nodeInfo": {"containerRuntimeVersion": "hollow://0.1.0"}}}"""));
        known.put("pods/hook-1", json("""
                {"metadata": {"name": "hook-1"}, "spec": {"nodeName": "n1"}, "status": {"podIP": "192.0.2.7"}}"""));
        String why = "there are no containers behind pod hook-1: node n1 only simulates them";
        serviceAt("192.0.2.7", "\"nodeName\": \"n1\", \"targetRef\": {\"name\": \"hook-1\"}, ");
        assertUnsent(service("/x"), "Post \"https://hook.team.svc:443/x?timeout=5s\": " + why);
        serviceAt("192.0.2.7", "");
        assertUnsent(service("/x"), why);
        assertUnsent("{\"url\":\"https://192.0.2.7:8443/x\"}", why);
        server.redirects(Map.of("/hook", "https://192.0.2.7/x"));
        assertUnsent(url(), why);
    }

    /** The call fails, or is passed over, before the client would refuse to leave the loopback interface. */
    private void assertUnsent(String client, String why) {
        AdmissionPlugin.Attributes write = write(json("{\"data\":{\"a\":\"b\"}}"));
        assertThatThrownBy(
                () -> new ValidatingWebhooks(new WebhookDispatcher(configured(configuration(client, "")), lookup,
                        OBJECTS, client(), AUTHORIZER, new Random(1), new SimpleMeterRegistry()), OBJECTS)
                        .validate(write))
                .hasMessageContaining(why);
        new ValidatingWebhooks(new WebhookDispatcher(configured(configuration(client, "\"failurePolicy\":\"Ignore\"")),
                lookup, OBJECTS, client(), AUTHORIZER, new Random(1), new SimpleMeterRegistry()), OBJECTS)
                .validate(write);
    }

    private void serviceAt(String address, String endpoint) {
        known.put("services/hook", json("{\"spec\":{\"ports\":[{\"name\":\"https\",\"port\":443}]}}"));
        known.put("endpointslices/hook-1", json("""
                {"metadata": {"labels": {"kubernetes.io/service-name": "hook"}},
                 "ports": [{"name": "https", "port": %d}], "endpoints": [{%s"addresses": ["%s"]}]}"""
                .formatted(server.port(), endpoint, address)));
    }

    private String service(String path) {
        return "{\"service\":{\"namespace\":\"team\",\"name\":\"hook\",\"path\":\"" + path + "\"},\"caBundle\":\""
                + server.authorities() + "\"}";
    }

    @Test
    void conditionsMayAskWhatTheUserMayDo() {
        String condition = "\"matchConditions\":[{\"name\":\"c\",\"expression\":"
                + "\"authorizer.group('').resource('%s').check('get').allowed()\"}]";
        validate(configuration(url(), condition.formatted("pods")));
        assertThat(server.requests()).isEmpty();
        validate(configuration(url(), condition.formatted("secrets")));
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void conditionsDecideWhetherAHookIsAsked() {
        String not = "\"matchConditions\":[{\"name\":\"c\",\"expression\":\"%s\"}]";
        validate(configuration(url(), not.formatted("request.userInfo.username == 'bob'")));
        validate(configuration(url(), not.formatted("has(object.data.z)")));
        assertThat(server.requests()).isEmpty();
        validate(configuration(url(), not.formatted("'devs' in request.userInfo.groups && object.data.a == 'b'")));
        assertThat(server.requests()).hasSize(1);
        assertThatThrownBy(() -> validate(configuration(url(), not.formatted("object.none.a == 'b'"))))
                .hasMessageContaining("match condition \"c\" failed to evaluate");
        validate(configuration(url(), not.formatted("object.none.a == 'b'") + ",\"failurePolicy\":\"Ignore\""));
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void selectorsChooseNamespacesAndObjects() {
        known.put("namespaces/team", json("{\"metadata\":{\"labels\":{\"env\":\"dev\"}}}"));
        validate(configuration(url(), "\"namespaceSelector\":{\"matchLabels\":{\"env\":\"prod\"}}"));
        validate(configuration(url(), "\"objectSelector\":{\"matchLabels\":{\"app\":\"a\"}}"));
        assertThat(server.requests()).isEmpty();
        validate(configuration(url(), "\"namespaceSelector\":{\"matchLabels\":{\"env\":\"dev\"}}"));
        assertThat(server.requests()).hasSize(1);
    }
}

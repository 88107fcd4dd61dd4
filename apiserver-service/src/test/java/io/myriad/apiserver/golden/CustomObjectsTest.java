package io.myriad.apiserver.golden;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Objects of custom resources whose definitions change, or that are written in several ways; the answers are those of the real server v1.37.2. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedServer.class)
class CustomObjectsTest {
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String MERGE = "application/merge-patch+json";
    private static final String APPLY = "application/apply-patch+yaml";

    private final AtomicInteger count = new AtomicInteger();
    private GoldenServer server;

    @BeforeAll
    void start(GoldenServer shared) {
        server = shared;
    }

    /** An answer's code and body. */
    private record Reply(int code, JsonNode body) {
        String version() {
            return body.path("metadata").path("resourceVersion").asString("");
        }

        long generation() {
            return body.path("metadata").path("generation").longValue(0);
        }

        String message() {
            return body.path("message").asString("");
        }
    }

    private Reply send(String method, String target, String type, String body) throws Exception {
        GoldenClient.Answer answer = server.client().send(method, target, Map.of("Content-Type", type),
                body.getBytes(StandardCharsets.UTF_8));
        String text = new String(answer.body(), StandardCharsets.UTF_8);
        return new Reply(answer.code(), text.startsWith("{")
                ? JsonMapper.shared().readTree(text)
                : JsonMapper.shared().createObjectNode().put("message", text));
    }

    private Reply send(String method, String target, String body) throws Exception {
        return send(method, target, "application/json", body);
    }

    private Reply get(String target) throws Exception {
        return send("GET", target, "");
    }

    private static String version(String name, boolean storage, String schema, String more) {
        return """
                {"name": "%s", "served": true, "storage": %s, "schema": {"openAPIV3Schema": %s}%s}"""
                .formatted(name, storage, schema, more);
    }

    private static String spec(String properties) {
        return "{\"type\": \"object\", \"properties\": {\"spec\": {\"type\": \"object\", \"properties\": {" + properties
                + "}}}}";
    }

    /** Defines Things in a group of their own; returns the group once they are served. */
    private String define(String versions) throws Exception {
        String group = "g" + count.incrementAndGet() + ".example.com";
        Reply made = send("POST", DEFINITIONS, """
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                 "metadata": {"name": "things.%s"}, "spec": {"group": "%s", "scope": "Cluster",
                 "names": {"plural": "things", "kind": "Thing"}, "versions": [%s]}}""".formatted(group, group,
                versions));
        assertThat(made.code()).as(made.message()).isEqualTo(201);
        until(() -> get(things(group, "v1")).code() == 200);
        return group;
    }

    private interface Condition {
        boolean holds() throws Exception;
    }

    private static void until(Condition condition) throws Exception {
        for (int tries = 0; !condition.holds(); tries++) {
            assertThat(tries).as("tries").isLessThan(3000);
        }
    }

    private static String things(String group, String version) {
        return "/apis/" + group + "/" + version + "/things";
    }

    private static String thing(String group, String version, String name, String spec) {
        return """
                {"apiVersion": "%s/%s", "kind": "Thing", "metadata": {"name": "%s"}, "spec": %s}"""
                .formatted(group, version, name, spec);
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    @Test
    void theSameObjectInAnotherOrderIsNotStoredAgain() throws Exception {
        String group = define(
                version("v1", true, spec("\"a\": {\"type\": \"number\"}, \"b\": {\"type\": \"string\"}"), ""));
        Reply made = send("POST", things(group, "v1"), thing(group, "v1", "x", "{\"a\": 1, \"b\": \"c\"}"));
        ObjectNode turned = (ObjectNode) made.body().deepCopy();
        turned.set("spec", json("{\"b\": \"c\", \"a\": 1}"));
        Reply again = send("PUT", things(group, "v1") + "/x", turned.toString());
        assertThat(again.code()).as(again.message()).isEqualTo(200);
        assertThat(again.version()).isEqualTo(made.version());
    }

    @Test
    void wholeNumbersInASchemaAreTheSameHoweverTheyAreWritten() throws Exception {
        String group = define(version("v1", true, spec("\"a\": {\"type\": \"integer\", \"minimum\": 1}"), ""));
        String target = DEFINITIONS + "/things." + group;
        Reply labelled = send("PATCH", target, MERGE, "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}");
        assertThat(labelled.generation()).isEqualTo(1);
        String before = get(target).version();
        assertThat(send("PUT", target, get(target).body().toString()).version()).isEqualTo(before);
    }

    @Test
    void whatTheStorageVersionDoesNotKnowIsNotStored() throws Exception {
        String group = define(version("v1", true, spec("\"a\": {\"type\": \"integer\"}"), "") + ","
                + version("v2", false, spec("\"a\": {\"type\": \"integer\"}, \"b\": {\"type\": \"integer\"},"
                        + "\"c\": {\"type\": \"integer\", \"default\": 4}"), ""));
        Reply made = send("POST", things(group, "v2"), thing(group, "v2", "x", "{\"a\": 1, \"b\": 2}"));
        assertThat(made.code()).as(made.message()).isEqualTo(201);
        assertThat(made.body().path("spec")).isEqualTo(json("{\"a\": 1}"));
        assertThat(get(things(group, "v2") + "/x").body().path("spec")).isEqualTo(json("{\"a\": 1}"));
    }

    @Test
    void anObjectWithoutFieldsIsPrunedAfterApplyToo() throws Exception {
        String group = define(version("v1", true,
                "{\"type\": \"object\", \"properties\": {\"spec\": {\"type\": \"object\"}}}", ""));
        Reply applied = send("PATCH", things(group, "v1") + "/x?fieldManager=m", APPLY,
                thing(group, "v1", "x", "{\"y\": {\"z\": 1}}"));
        assertThat(applied.code()).as(applied.message()).isEqualTo(201);
        assertThat(applied.body().path("spec")).isEqualTo(json("{}"));
    }

    @Test
    void ofAKeyThatIsAppliedTwiceTheLastOneCounts() throws Exception {
        String group = define(version("v1", true, spec("\"a\": {\"type\": \"integer\"}"), ""));
        String target = things(group, "v1") + "/x?fieldManager=m&fieldValidation=";
        String twice = thing(group, "v1", "x", "{\"a\": 1,\n \"a\": 2}");
        Reply strict = send("PATCH", target + "Strict", APPLY, twice);
        assertThat(strict.code()).isEqualTo(400);
        assertThat(strict.message()).startsWith("error strict decoding patch: error converting YAML to JSON: ")
                .endsWith("key \"a\" already set in map");
        Reply applied = send("PATCH", target + "Ignore", APPLY, twice);
        assertThat(applied.code()).as(applied.message()).isEqualTo(201);
        assertThat(applied.body().path("spec")).isEqualTo(json("{\"a\": 2}"));
    }

    @Test
    void replicasThatNobodySetHaveNoScale() throws Exception {
        String group = define(
                version("v1", true, spec("\"a\": {\"type\": \"integer\"}, \"replicas\": {\"type\": \"integer\"}"),
                        ", \"subresources\": {\"scale\": {\"specReplicasPath\": \".spec.replicas\","
                                + " \"statusReplicasPath\": \".status.replicas\"}}"));
        String target = things(group, "v1") + "/x";
        send("POST", things(group, "v1"), thing(group, "v1", "x", "{\"a\": 1}"));
        Reply read = get(target + "/scale");
        assertThat(read.code()).isEqualTo(500);
        assertThat(read.message())
                .isEqualTo("Internal error occurred: the spec replicas field \".spec.replicas\" does not exist");
        Reply patched = send("PATCH", target + "/scale", MERGE, "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}");
        assertThat(patched.code()).isEqualTo(400);
        assertThat(patched.message()).isEqualTo("the spec replicas field \".spec.replicas\" cannot be empty");
        assertThat(get(target).body().path("spec")).isEqualTo(json("{\"a\": 1}"));
        assertThat(send("PATCH", target + "/scale", MERGE, "{\"spec\": {\"replicas\": 2}}").code()).isEqualTo(200);
        assertThat(get(target + "/scale").body().path("spec")).isEqualTo(json("{\"replicas\": 2}"));
    }

    @Test
    void aDryRunShowsTheDefaultsOfTheStatus() throws Exception {
        String group = define(version("v1", true, """
                {"type": "object", "properties": {"spec": {"type": "object"}, "status": {"type": "object",
                 "default": {}, "properties": {"x": {"type": "integer", "default": 3}}}}}""",
                ", \"subresources\": {\"status\": {}}"));
        Reply dry = send("POST", things(group, "v1") + "?dryRun=All", thing(group, "v1", "x", "{}"));
        assertThat(dry.code()).as(dry.message()).isEqualTo(201);
        assertThat(dry.body().path("status")).isEqualTo(json("{\"x\": 3}"));
    }

    @Test
    void objectsInsideAreCheckedAsSuch() throws Exception {
        String group = define(version("v1", true, spec("\"e\": {\"type\": \"object\","
                + "\"x-kubernetes-embedded-resource\": true, \"x-kubernetes-preserve-unknown-fields\": true},"
                + "\"closed\": {\"type\": \"object\", \"additionalProperties\": false}"), ""));
        String target = things(group, "v1") + "?dryRun=All";
        for (String[] wrong : new String[][]{
                {"{\"name\": \"x/y\"}", "spec.e.metadata.name: Invalid value: \"x/y\": may not contain '/'"},
                {"{\"labels\": {\"a\": \"b c\"}}", "spec.e.metadata.labels: Invalid value: \"b c\""},
                {"{\"namespace\": \"A_B\"}", "spec.e.metadata.namespace: Invalid value: \"A_B\""},
                {"{\"ownerReferences\": [{\"name\": \"a\"}]}",
                        "spec.e.metadata.ownerReferences[0].uid: Required value"}}) {
            Reply refused = send("POST", target, thing(group, "v1", "x",
                    "{\"e\": {\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": " + wrong[0] + "}}"));
            assertThat(refused.code()).as(wrong[0]).isEqualTo(422);
            assertThat(refused.message()).contains(wrong[1]);
        }
        assertThat(send("POST", target, thing(group, "v1", "x", "{\"e\": {\"apiVersion\": \"v1\", \"kind\": \"Pod\","
                + "\"metadata\": {\"name\": \"A_B\"}}, \"closed\": {}}")).code()).isEqualTo(201);
        assertThat(send("POST", target, thing(group, "v1", "x", "{\"closed\": {\"y\": 1}}")).message())
                .endsWith("spec.closed: Invalid value: \"y\": spec.closed.y in body is a forbidden property");
    }

    @Test
    void whatIsBeingRemovedIsOnlyReadAndDeleted() throws Exception {
        String group = define(version("v1", true, spec("\"a\": {\"type\": \"integer\"}"), ""));
        String held = thing(group, "v1", "x", "{\"a\": 1}").replace("\"name\"",
                "\"finalizers\": [\"a.b/c\"], \"name\"");
        assertThat(send("POST", things(group, "v1"), held).code()).isEqualTo(201);
        send("DELETE", DEFINITIONS + "/things." + group, "");
        String discovery = "/apis/" + group + "/v1";
        until(() -> get(discovery).body().path("resources").path(0).path("verbs").toString()
                .equals("[\"delete\",\"deletecollection\",\"get\",\"list\",\"watch\"]"));
        assertThat(send("POST", things(group, "v1"), thing(group, "v1", "y", "{}")).code()).isEqualTo(403);
        assertThat(send("PATCH", things(group, "v1") + "/x", MERGE, "{\"metadata\": {\"finalizers\": null}}").code())
                .isEqualTo(200);
    }

    @Test
    void theMetricsOfADeletedDefinitionAreRemoved() throws Exception {
        String group = define(version("v1", true, spec(""), ""));
        send("POST", things(group, "v1"), thing(group, "v1", "x", "{}"));
        get(things(group, "v1") + "?watch=true&timeoutSeconds=1");
        assertThat(get("/metrics").message()).contains("group=\"" + group + "\"");

        send("DELETE", DEFINITIONS + "/things." + group, "");

        Await.until("no series names the group", () -> !get("/metrics").message().contains(group));
    }

    @Test
    void metadataIsWatchedInProtobuf() throws Exception {
        String group = define(version("v1", true, spec(""), ""));
        send("POST", things(group, "v1"), thing(group, "v1", "watched", "{}"));

        GoldenClient.Answer answer = server.client().stream(things(group, "v1") + "?watch=true&timeoutSeconds=1",
                Map.of("Accept", "application/vnd.kubernetes.protobuf;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"));

        assertThat(answer.header("Content-Type")).isEqualTo("application/vnd.kubernetes.protobuf;stream=watch");
        assertThat(new String(answer.body(), StandardCharsets.ISO_8859_1)).contains("ADDED", "PartialObjectMetadata",
                "watched");
    }

    @Test
    void patchesAtTheDepthLimitGetAStatus() throws Exception {
        String group = define(version("v1", true, """
                {"type": "object", "x-kubernetes-preserve-unknown-fields": true}""", ""));
        send("POST", things(group, "v1"), thing(group, "v1", "x", "{}"));
        for (int depth = 240; depth <= 252; depth++) {
            String chain = "{\"a\":".repeat(depth) + "1" + "}".repeat(depth);
            Reply patched = send("PATCH", things(group, "v1") + "/x", "application/json-patch+json", """
                    [{"op": "add", "path": "/spec", "value": %s}, {"op": "copy", "from": "/spec", "path": "/spec%s"}]"""
                    .formatted(chain, "/a".repeat(depth)));
            assertThat(patched.code()).as("depth %d", depth).isIn(200, 422);
        }
        assertThat(get(things(group, "v1")).code()).isEqualTo(200);
        assertThat(send("DELETE", things(group, "v1") + "/x", "").code()).isEqualTo(200);
    }
}

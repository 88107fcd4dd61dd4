package io.myriad.bench.storm;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.bench.Fields;
import io.myriad.control.client.ApiRequest;
import io.myriad.local.settings.Durations;

/**
 * A request that an agent repeats. Its texts may contain the variables of {@link Copy}.
 *
 * @param path the path of a get that is not for a resource, or empty
 * @param every the time between two starts; zero to repeat it at once
 * @param reopen whether a watch is closed after its initial events
 * @param resume whether a watch begins without initial events, as that of an informer that is already in sync
 * @param object the object of a write, as JSON
 * @param patch the merge patch, as JSON
 */
record AgentRequest(Verb verb, GroupVersionResource resource, String path, String namespace, String name,
        String labelSelector, String fieldSelector, int limit, Format format, boolean gzip, Duration every,
        boolean reopen, boolean resume, boolean newConnection, String object, String patch, int paddingBytes) {
    /** The annotation with the time at which a write was sent. */
    static final String SENT = "myriad.io/sent-at";

    private static final int MAX_LIMIT = 1_000_000;
    private static final int MAX_PADDING_BYTES = 1 << 20;
    private static final int MAX_DATA_KEYS = 20_000;

    /** The verbs, with the fields that they have beside the common ones. */
    enum Verb {
        GET("path namespace name format gzip"),
        LIST("namespace labelSelector fieldSelector limit format gzip"),
        WATCH("namespace labelSelector fieldSelector reopen resume"),
        CREATE("name object paddingBytes dataKeys"),
        UPDATE("name object paddingBytes dataKeys"),
        APPLY("name object paddingBytes dataKeys"),
        PATCH("name object paddingBytes dataKeys patch");

        private final String fields;

        Verb(String fields) {
            this.fields = fields;
        }

        boolean writes() {
            return fields.contains("object");
        }
    }

    enum Format {
        PROTOBUF(ApiRequest.PROTOBUF + "," + ApiRequest.JSON),
        JSON(ApiRequest.JSON),
        TABLE(ApiRequest.TABLE);

        private final String accept;

        Format(String accept) {
            this.accept = accept;
        }

        String accept() {
            return accept;
        }
    }

    /** @param prefix the request's place in the file, for errors */
    static AgentRequest of(JsonNode tree, String prefix) {
        Verb verb = new Fields(tree, prefix, Set.copyOf(tree.propertyNames())).choice("verb", Verb.values(), "");
        Set<String> known = new HashSet<>(List.of("verb", "apiVersion", "resource", "every", "newConnection"));
        known.addAll(List.of(verb.fields.split(" ", -1)));
        Fields fields = new Fields(tree, prefix, known);
        String apiVersion = fields.text("apiVersion", "v1");
        GroupVersionKind version = GroupVersionKind.of(apiVersion, "");
        String path = fields.text("path", "");
        if (tree.has("path") ? !path.startsWith("/") || tree.has("resource") : fields.text("resource", "").isEmpty()) {
            throw fields.invalid("resource", "must be a plural such as pods, unless a get has a path such as /version");
        }
        if (known.contains("name") && path.isEmpty() && fields.text("name", "").isEmpty()) {
            throw fields.invalid("name", "is required, such as agent-$(INDEX)");
        }
        if (verb == Verb.PATCH && !(tree.path("patch").isObject() && hasMappings(tree.path("patch")))) {
            throw fields.invalid("patch", "must be a merge patch");
        }
        if (fields.flag("reopen") && fields.flag("resume")) {
            throw fields.invalid("resume", "excludes reopen, which needs initial events");
        }
        return new AgentRequest(verb,
                new GroupVersionResource(version.group(), version.version(), fields.text("resource", "")), path,
                verb.writes() ? Copy.NAMESPACE : fields.text("namespace", ""), fields.text("name", ""),
                fields.text("labelSelector", ""), fields.text("fieldSelector", ""),
                fields.number("limit", 0, MAX_LIMIT), fields.choice("format", Format.values(), "protobuf"),
                fields.flag("gzip"),
                Durations.parse(fields.text("every", "0s"))
                        .orElseThrow(() -> fields.invalid("every", "must be a duration such as 30s")),
                fields.flag("reopen"), fields.flag("resume"), fields.flag("newConnection"),
                verb.writes() ? object(tree, fields, apiVersion) : "",
                verb == Verb.PATCH ? stamped(tree.get("patch")).toString() : "",
                fields.number("paddingBytes", 0, MAX_PADDING_BYTES));
    }

    private static String object(JsonNode tree, Fields fields, String apiVersion) {
        if (!tree.path("object").path("kind").isString() || !hasMappings(tree.path("object"))) {
            throw fields.invalid("object", "must be an object with its kind");
        }
        ObjectNode object = stamped(tree.get("object")).put("apiVersion", apiVersion);
        object.withObjectProperty("metadata").put("name", fields.text("name", ""));
        for (int key = fields.number("dataKeys", 0, MAX_DATA_KEYS); key > 0; key--) {
            object.withObjectProperty("data").put("key-" + key, "value");
        }
        return object.toString();
    }

    /** Whether the fields to which a copy adds entries are mappings, or absent. */
    private static boolean hasMappings(JsonNode object) {
        return Stream.of("/metadata", "/metadata/annotations", "/data").map(object::at)
                .allMatch(field -> field.isObject() || field.isMissingNode());
    }

    private static ObjectNode stamped(JsonNode given) {
        ObjectNode object = JsonNodes.FACTORY.objectNode();
        given.forEachEntry((field, value) -> object.set(field, value.deepCopy()));
        object.withObjectProperty("metadata").withObjectProperty("annotations").put(SENT, Copy.TIME);
        return object;
    }

    boolean isPaged() { return limit > 0; }

    /** Whether it is a watch that lasts as long as the storm. */
    boolean staysOpen() {
        return verb == Verb.WATCH && !reopen;
    }
}

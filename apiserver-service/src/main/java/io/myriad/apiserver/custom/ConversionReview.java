package io.myriad.apiserver.custom;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.tree.JsonNodes;

/** Creates the ConversionReview for a webhook and validates its response. Pure. */
final class ConversionReview {
    private static final String GROUP = "apiextensions.k8s.io/";

    /** An invalid webhook response. The message is appended to "conversion webhook for KIND". */
    static final class InvalidResponseException extends IOException {
        private static final long serialVersionUID = 1L;

        InvalidResponseException(String message) {
            super(message);
        }
    }

    private ConversionReview() {}

    /** Returns the first of the webhook's {@code conversionReviewVersions} that this server supports. */
    static String version(JsonNode versions) {
        for (JsonNode offered : versions) {
            String version = offered.asString("");
            if (version.equals("v1") || version.equals("v1beta1")) {
                return version;
            }
        }
        return "v1";
    }

    static byte[] request(String version, String uid, List<ObjectNode> objects, String desired) {
        ObjectNode review = JsonNodes.FACTORY.objectNode().put("kind", "ConversionReview").put("apiVersion",
                GROUP + version);
        ObjectNode request = review.putObject("request").put("uid", uid).put("desiredAPIVersion", desired);
        request.putArray("objects").addAll(objects);
        review.putObject("response").put("uid", "").putNull("convertedObjects").putObject("result").putObject(
                "metadata");
        return review.toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Validates a webhook response and returns the converted objects.
     *
     * @param version the version of the ConversionReview that was sent
     * @param sent the objects that were sent
     * @param desired the requested kind and version
     * @throws InvalidResponseException if it is not a valid response to the request
     */
    static List<ObjectNode> answer(byte[] body, String version, String uid, List<ObjectNode> sent,
            GroupVersionKind desired)
            throws InvalidResponseException {
        JsonNode review;
        try {
            review = JsonMapper.shared().readTree(body);
        } catch (JacksonException e) {
            throw new InvalidResponseException("failed: invalid response: " + e.getOriginalMessage());
        }
        if (!review.path("apiVersion").asString("").equals(GROUP + version)
                || !review.path("kind").asString("").equals("ConversionReview")) {
            throw new InvalidResponseException("failed: expected webhook response of " + GROUP + version
                    + ", Kind=ConversionReview, got " + kind(review));
        }
        JsonNode response = review.path("response");
        if (!response.isObject()) {
            throw new InvalidResponseException("failed: no response provided");
        }
        if (!response.path("uid").asString("").equals(uid)) {
            throw new InvalidResponseException("failed: expected response.uid=\"" + uid + "\", got \""
                    + response.path("uid").asString("") + "\"");
        }
        JsonNode result = response.path("result");
        if (!result.path("status").asString("").equals("Success")) {
            String message = result.path("message").asString("");
            throw new InvalidResponseException("failed: " + (message.isEmpty()
                    ? "response.result.status was '" + result.path("status").asString("") + "', not 'Success'"
                    : message));
        }
        JsonNode objects = response.path("convertedObjects");
        if (objects.size() != sent.size()) {
            throw new InvalidResponseException("returned " + objects.size() + " objects, expected " + sent.size());
        }
        List<ObjectNode> converted = new ArrayList<>();
        for (ObjectNode object : sent) {
            converted.add(checked(object, objects.get(converted.size()), converted.size(), desired));
        }
        return converted;
    }

    /** Formats an object's GroupVersionKind as Go does: {@code example.com/v1, Kind=Foo}. */
    static String kind(JsonNode object) {
        return object.path("apiVersion").asString("") + ", Kind=" + object.path("kind").asString("");
    }

    private static ObjectNode checked(ObjectNode sent, JsonNode answered, int index, GroupVersionKind desired)
            throws InvalidResponseException {
        String invalid = "returned invalid object at index " + index + ": ";
        if (!answered.path("apiVersion").asString("").equals(desired.apiVersion())) {
            throw new InvalidResponseException(
                    invalid + "invalid groupVersion (expected " + desired.apiVersion() + ", received "
                            + answered.path("apiVersion").asString("") + ")");
        }
        if (!answered.path("kind").asString("").equals(desired.kind())) {
            throw new InvalidResponseException(invalid + "invalid kind (expected " + desired.kind() + ", received "
                    + answered.path("kind").asString("") + ")");
        }
        same(sent, answered, "name", "name");
        same(sent, answered, "namespace", "namespace");
        same(sent, answered, "uid", "UID");
        if (!(answered instanceof ObjectNode object) || !(object.path("metadata") instanceof ObjectNode metadata)) {
            throw new InvalidResponseException("returned invalid metadata: missing metadata in converted object");
        }
        object.set("metadata", metadata(sent, metadata));
        return object;
    }

    private static void same(ObjectNode sent, JsonNode answered, String field, String name)
            throws InvalidResponseException {
        String before = sent.path("metadata").path(field).asString("");
        String after = answered.path("metadata").path(field).asString("");
        if (!before.equals(after)) {
            throw new InvalidResponseException(
                    "returned invalid object: must have the same " + name + ": " + before + " != " + after);
        }
    }

    /**
     * Takes the labels and annotations from the converted object; other metadata changes by the webhook are ignored.
     */
    private static ObjectNode metadata(ObjectNode sent, ObjectNode answered) throws InvalidResponseException {
        ObjectNode metadata = sent.path("metadata") instanceof ObjectNode before
                ? before.deepCopy()
                : JsonNodes.FACTORY.objectNode();
        for (String field : new String[]{"labels", "annotations"}) {
            Map<String, String> texts = texts(answered.path(field), field);
            metadata.remove(field);
            if (!texts.isEmpty()) {
                ObjectNode into = metadata.putObject(field);
                texts.forEach(into::put);
            }
        }
        return metadata;
    }

    private static Map<String, String> texts(JsonNode map, String field) throws InvalidResponseException {
        Map<String, String> texts = new TreeMap<>();
        if (map.isMissingNode() || map.isNull()) {
            return texts;
        }
        boolean valid = map.isObject() && map.valueStream().allMatch(JsonNode::isString);
        if (!valid) {
            throw new InvalidResponseException("returned invalid metadata: invalid metadata." + field
                    + ": it must be a map of strings");
        }
        map.forEachEntry((key, value) -> texts.put(key, value.stringValue("")));
        return texts;
    }
}

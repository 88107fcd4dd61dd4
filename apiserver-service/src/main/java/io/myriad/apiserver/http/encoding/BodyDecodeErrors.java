package io.myriad.apiserver.http.encoding;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonSyntax;
import io.myriad.api.codec.yaml.YamlReader;

/**
 * Error messages for request bodies that cannot be decoded, with the wording and precedence of kube-apiserver: the
 * text must be valid JSON before its kind is read, and the kind is checked before other fields.
 */
final class BodyDecodeErrors {
    private static final int SHOWN_BYTES = 30;

    private BodyDecodeErrors() {}

    /**
     * Returns the error for an undecodable JSON body.
     *
     * @param kind the expected kind
     * @param failure the decoder's error
     */
    static StatusException ofJson(byte[] body, GroupVersionKind kind, StatusException failure) {
        String kindless = kindless(body);
        return kindless == null
                ? wrongField(tree(body), kind, failure.status().message())
                : unrecognized(body, kind, kindless);
    }

    /** Returns the error for an undecodable YAML body. */
    static StatusException ofYaml(byte[] body, GroupVersionKind kind, StatusException failure) {
        try {
            return wrongField(YamlReader.read(body, null).object(), kind, failure.status().message());
        } catch (StatusException e) {
            return unrecognized(body, kind, e.status().message());
        }
    }

    private static StatusException wrongField(JsonNode sent, GroupVersionKind kind, String message) {
        String name = sent.path("kind").asString("");
        String apiVersion = sent.path("apiVersion").asString("");
        return new StatusException(Status.badRequest((name.isEmpty() ? kind.kind() : name) + " in version \""
                + (apiVersion.isEmpty() ? kind.version() : GroupVersionKind.of(apiVersion, name).version())
                + "\" cannot be handled as a " + kind.kind() + ": " + message));
    }

    static StatusException unrecognized(byte[] body, GroupVersionKind kind, String reason) {
        return new StatusException(Status.badRequest("the object provided is unrecognized (must be of type "
                + kind.kind() + "): " + reason + " (" + summary(body) + ")"));
    }

    /** Returns why the kind cannot be read from a body, or null if it can. */
    static @Nullable String kindless(byte[] body) {
        String error = JsonSyntax.error(body);
        if (error == null) {
            error = wrongType(body);
        }
        return error == null ? null : "couldn't get version/kind; json parse error: " + error;
    }

    private static @Nullable String wrongType(byte[] body) {
        JsonNode tree = tree(body);
        if (!tree.isObject()) {
            return tree.isNull() || tree.isMissingNode()
                    ? null
                    : "json: cannot unmarshal " + typeOf(tree) + " into Go value of type struct { "
                            + "APIVersion string \"json:\\\"apiVersion,omitempty\\\"\"; Kind string \"json:\\\"kind,omitempty\\\"\" }";
        }
        for (Map.Entry<String, JsonNode> field : tree.properties()) {
            boolean named = field.getKey().equals("apiVersion") || field.getKey().equals("kind");
            if (named && !field.getValue().isString() && !field.getValue().isNull()) {
                return "json: cannot unmarshal " + typeOf(field.getValue()) + " into Go struct field ." + field.getKey()
                        + " of type string";
            }
        }
        return null;
    }

    private static JsonNode tree(byte[] body) {
        try {
            return JsonMapper.shared().readTree(body);
        } catch (JacksonException e) {
            return MissingNode.getInstance(); // nested too deeply, or with numbers that are too long
        }
    }

    private static String typeOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case BOOLEAN -> "bool";
            case POJO, BINARY, MISSING, NULL, ARRAY, OBJECT, NUMBER, STRING ->
                value.getNodeType().name().toLowerCase(Locale.ROOT);
        };
    }

    private static String summary(byte[] body) {
        if (body.length == 0) {
            return "<empty>";
        }
        byte[] shown = Arrays.copyOf(body, Math.min(body.length, SHOWN_BYTES));
        String text = body[0] == '{' ? new String(shown, StandardCharsets.UTF_8) : HexFormat.of().formatHex(shown);
        return shown.length < body.length ? text + " ..." : text;
    }
}

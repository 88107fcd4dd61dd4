package io.myriad.apiserver.http.encoding;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.output.MediaType;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.apiserver.http.call.AuditedResponse;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.registry.FieldValidation;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.WriteRequest;

/** Decodes the object in a request body, in any supported format, and checks that its kind matches the path. */
public final class BodyReader {
    private static final String ACCEPTED = "application/json, application/yaml, application/vnd.kubernetes.protobuf";

    private BodyReader() {}

    /**
     * Decodes a request body.
     *
     * @param kind the expected kind, which is assumed if the object names none
     * @param type the kind's type, or null to keep all fields
     * @param request determines how unknown fields are treated
     * @return the tree, with {@code apiVersion} and {@code kind}
     * @throws StatusException 415 for an unsupported media type, 400 if the body cannot be decoded
     */
    public static ObjectNode read(HttpCall call, GroupVersionKind kind, @Nullable ObjectType type,
            WriteRequest request) {
        return recorded(call, parsed(call, kind, type, request), object -> {});
    }

    /** Whether the body is protobuf and is not needed for auditing, so that decoding can be skipped. */
    public static boolean isUnauditedProtobuf(HttpCall call) {
        AuditedResponse audited = call.audit();
        return (audited == null || !audited.record().wantsRequest())
                && format(call, true) == OutputFormat.Encoding.PROTOBUF;
    }

    /** Records the request object for auditing as upstream does: decoded and defaulted, but before admission. */
    private static ObjectNode recorded(HttpCall call, ObjectNode sent, Consumer<ObjectNode> defaults) {
        AuditedResponse audited = call.audit();
        if (audited != null && audited.record().wantsRequest()) {
            ObjectNode copy = sent.deepCopy();
            defaults.accept(copy);
            audited.record().requestObject(copy);
        }
        return sent;
    }

    private static ObjectNode parsed(HttpCall call, GroupVersionKind kind, @Nullable ObjectType type,
            WriteRequest request) {
        return switch (format(call, type != null)) {
            case JSON -> strict(json(call, kind, type), kind, request);
            case YAML -> strict(yaml(call, kind, type), kind, request);
            case PROTOBUF -> {
                ObjectNode object = protobuf(call.body(), kind, type);
                requireKind(object, kind);
                yield object;
            }
        };
    }

    /**
     * Reads a body as an object of a resource.
     *
     * @throws StatusException as {@link #read(HttpCall, GroupVersionKind, ObjectType, WriteRequest)}; 422 for a custom
     *             resource of another kind
     */
    public static ObjectNode read(HttpCall call, ServedResource resource, WriteRequest request) {
        if (!resource.custom()) {
            return recorded(call, parsed(call, resource.kind(), resource.type(), request), resource::applyDefaults);
        }
        JsonReader.Parsed parsed = format(call, false) == OutputFormat.Encoding.YAML
                ? yaml(call, resource.kind(), null)
                : json(call, resource.kind(), null);
        resource.ignoreKindOfStatus(parsed.object(), request);
        requireCustomKind(parsed.object(), resource.kind(), call.body());
        return recorded(call, strict(resource.conform(parsed), "", request), resource::applyDefaults);
    }

    private static void requireCustomKind(ObjectNode object, GroupVersionKind kind, byte[] body) {
        String apiVersion = object.path("apiVersion").stringValue("");
        String name = object.path("kind").stringValue("");
        if (name.isEmpty()) {
            throw BodyDecodeErrors.unrecognized(body, kind,
                    "Object 'Kind' is missing in '" + new String(body, StandardCharsets.UTF_8) + "'");
        }
        if (!apiVersion.equals(kind.apiVersion())) {
            throw new StatusException(Status.badRequest("the API version in the data (" + apiVersion
                    + ") does not match the expected API version (" + kind.apiVersion() + ")"));
        }
        if (!name.equals(kind.kind())) {
            throw new StatusException(Status.invalid(new GroupVersionKind(kind.group(), kind.version(), name),
                    object.path("metadata").path("name").asString(""),
                    List.of(FieldError.invalid("kind", name, "must be " + kind.kind()))));
        }
    }

    /**
     * Decodes an options object, which clients may send in any group and version that has its kind.
     *
     * @param kind the options kind, such as {@code DeleteOptions}
     */
    public static ObjectNode readOptions(HttpCall call, String kind, ObjectType type, WriteRequest request) {
        ObjectNode object = switch (format(call, true)) {
            case JSON -> options(call.body(), type);
            case YAML -> YamlReader.read(call.body(), type).object();
            case PROTOBUF -> protobufOfAnyKind(call.body(), type);
        };
        String sent = object.path("kind").asString("");
        if (!sent.isEmpty() && !sent.equals(kind)) {
            throw new StatusException(Status.badRequest("decoded object cannot be converted to " + kind));
        }
        return recorded(call, object, any -> {});
    }

    private static ObjectNode options(byte[] body, ObjectType type) {
        try {
            return JsonReader.read(body, type).object();
        } catch (StatusException e) {
            String kindless = BodyDecodeErrors.kindless(body);
            throw kindless == null ? e : new StatusException(Status.badRequest(kindless));
        }
    }

    private static JsonReader.Parsed json(HttpCall call, GroupVersionKind kind, @Nullable ObjectType type) {
        try {
            return JsonReader.read(call.body(), type);
        } catch (StatusException e) {
            throw BodyDecodeErrors.ofJson(call.body(), kind, e);
        }
    }

    private static JsonReader.Parsed yaml(HttpCall call, GroupVersionKind kind, @Nullable ObjectType type) {
        try {
            return YamlReader.read(call.body(), type);
        } catch (StatusException e) {
            throw BodyDecodeErrors.ofYaml(call.body(), kind, e);
        }
    }

    /** Returns the encoding of the request body, from its Content-Type. */
    static OutputFormat.Encoding format(HttpCall call, boolean protobuf) {
        String header = call.header("Content-Type");
        MediaType media = header.isEmpty() ? null : MediaType.parse(header);
        if (header.isEmpty() || media != null && media.essence().equals("application/json")) {
            return OutputFormat.Encoding.JSON;
        }
        if (media != null && media.essence().equals("application/yaml")) {
            return OutputFormat.Encoding.YAML;
        }
        if (media != null && protobuf && media.essence().equals("application/vnd.kubernetes.protobuf")) {
            return OutputFormat.Encoding.PROTOBUF;
        }
        throw new StatusException(Status.of(StatusReason.UNSUPPORTED_MEDIA_TYPE,
                "the body of the request was in an unknown format - accepted media types include: " + ACCEPTED));
    }

    /** Applies strict decoding. A wrong kind is rejected before unknown fields are reported. */
    private static ObjectNode strict(JsonReader.Parsed parsed, GroupVersionKind kind, WriteRequest request) {
        requireKind(parsed.object(), kind);
        return strict(parsed, kind.kind() + " in version \"" + kind.version() + "\" cannot be handled as a "
                + kind.kind() + ": ", request);
    }

    private static ObjectNode strict(JsonReader.Parsed parsed, String errorField, WriteRequest request) {
        List<String> problems = parsed.problems();
        switch (problems.isEmpty() ? FieldValidation.IGNORE : request.fieldValidation()) {
            case IGNORE -> {}
            case WARN -> problems.forEach(request.warnings());
            case STRICT -> throw new StatusException(
                    Status.badRequest(errorField + "strict decoding error: " + String.join(", ", problems)));
        }
        return parsed.object();
    }

    private static ObjectNode protobuf(byte[] body, GroupVersionKind kind, @Nullable ObjectType type) {
        if (type == null) {
            throw new IllegalArgumentException("protobuf requires a type");
        }
        try {
            Envelope envelope = Envelope.parse(body);
            GroupVersionKind sent = GroupVersionKind.of(envelope.apiVersion(), envelope.kind());
            if (!sent.equals(kind)) {
                throw wrongKind(sent, kind);
            }
            ObjectNode object = ProtobufReader.read(body, envelope.offset(), envelope.length(), type);
            object.put("apiVersion", envelope.apiVersion());
            object.put("kind", envelope.kind());
            return object;
        } catch (MalformedException e) {
            throw new StatusException(Status.badRequest(String.valueOf(e.getMessage())));
        }
    }

    private static void requireKind(ObjectNode object, GroupVersionKind kind) {
        String apiVersion = object.path("apiVersion").asString("");
        String name = object.path("kind").asString("");
        if (apiVersion.isEmpty()) {
            object.put("apiVersion", kind.apiVersion());
        } else if (!apiVersion.equals(kind.apiVersion())) {
            throw wrongKind(GroupVersionKind.of(apiVersion, name), kind);
        }
        if (name.isEmpty()) {
            object.put("kind", kind.kind());
        } else if (!name.equals(kind.kind())) {
            throw wrongKind(GroupVersionKind.of(apiVersion.isEmpty() ? kind.apiVersion() : apiVersion, name), kind);
        }
    }

    /**
     * Decodes an object that may be sent in any of several equivalent versions.
     *
     * @param versions the accepted values of {@code apiVersion}
     * @param kind the kind to decode it as
     */
    public static ObjectNode readAnyOf(HttpCall call, Set<String> versions, GroupVersionKind kind, ObjectType type,
            WriteRequest request) {
        JsonReader.Parsed parsed = switch (format(call, true)) {
            case JSON -> json(call, kind, type);
            case YAML -> yaml(call, kind, type);
            case PROTOBUF -> new JsonReader.Parsed(protobufOfAnyKind(call.body(), type), List.of());
        };
        ObjectNode object = parsed.object();
        if (versions.contains(object.path("apiVersion").asString(""))) {
            object.put("apiVersion", kind.apiVersion());
        }
        requireKind(object, kind);
        return recorded(call, strict(parsed, "", request), any -> {});
    }

    private static ObjectNode protobufOfAnyKind(byte[] body, ObjectType type) {
        try {
            Envelope envelope = Envelope.parse(body);
            return ProtobufReader.read(body, envelope.offset(), envelope.length(), type)
                    .put("apiVersion", envelope.apiVersion()).put("kind", envelope.kind());
        } catch (MalformedException e) {
            throw new StatusException(Status.badRequest(String.valueOf(e.getMessage())));
        }
    }

    private static StatusException wrongKind(GroupVersionKind sent, GroupVersionKind expected) {
        return new StatusException(Status.badRequest(sent.kind().equals(expected.kind())
                ? "the API version in the data (" + sent.apiVersion() + ") does not match the expected API version ("
                        + expected.apiVersion() + ")"
                : (sent.kind().isEmpty() ? expected.kind() : sent.kind()) + " in version \"" + sent.version()
                        + "\" cannot be handled as a " + expected.kind()));
    }
}

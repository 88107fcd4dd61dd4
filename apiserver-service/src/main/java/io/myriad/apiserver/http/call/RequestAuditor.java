package io.myriad.apiserver.http.call;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPInputStream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.output.ProtobufToJson;
import io.myriad.api.codec.output.RawJson;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.audit.AuditRecord;
import io.myriad.apiserver.audit.AuditTrail;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

/** Creates the audit record of a request, and decodes request and response bodies for it. */
public final class RequestAuditor {
    private final AuditTrail trail;
    private final Schema schema;

    public RequestAuditor(AuditTrail trail, Schema schema) {
        this.trail = trail;
        this.schema = schema;
    }

    /**
     * Starts auditing a request.
     *
     * @param user the requesting user, or null if authentication failed
     * @throws StatusException 500 if the RequestReceived event cannot be recorded in strict mode
     */
    public void begin(HttpCall call, RequestInfo info, @Nullable User user) {
        Authorizer.Attributes request = info.attributes(user == null ? User.ANONYMOUS : user);
        String id = String.valueOf(call.responseHeaders().get("Audit-Id"));
        List<String> addresses = SourceAddresses.of(call.header("X-Forwarded-For"), call.header("X-Real-Ip"),
                call.remoteAddress());
        AuditRecord record = trail.begin(
                new AuditTrail.Origin(id, call.target(), call.header("User-Agent"), addresses), user, request);
        if (record == null) {
            return;
        }
        if (user == null) {
            record.unauthenticated(StatusTree.failure(Status.of(StatusReason.UNAUTHORIZED, "Unauthorized")));
            return;
        }
        if (!record.received()) {
            throw new StatusException(Status.internal("failed to store audit event"));
        }
        // Record patches here; other request bodies are recorded when they are decoded.
        if (record.wantsRequest() && call.method().equals("PATCH") && call.body().length > 0) {
            record.requestObject(tree(call.body(), call.header("Content-Type"), ""));
        }
        call.audit(new AuditedResponse(record, call, this, info.verb().equals("watch")));
    }

    /** Decodes a body to a JSON tree. Returns null if it cannot be decoded. */
    @Nullable
    JsonNode tree(byte[] body, String contentType, String encoding) {
        try {
            byte[] plain = body;
            if (encoding.equals("gzip")) {
                try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
                    plain = in.readAllBytes();
                }
            }
            if (contentType.contains("protobuf")) {
                return message(plain);
            }
            return contentType.contains("yaml") ? YamlReader.read(plain) : JsonMapper.shared().readTree(plain);
        } catch (IOException | RuntimeException e) {
            return null;
        }
    }

    /** Returns a node that is written as the JSON of a response; null if the response has to be decoded. */
    @Nullable
    JsonNode verbatim(byte[] body, String contentType) {
        ByteArraySink json = new ByteArraySink(2 * body.length);
        try {
            if (contentType.contains("protobuf")) {
                Envelope envelope = Envelope.parse(body);
                ObjectType type = schema.kind(GroupVersionKind.of(envelope.apiVersion(), envelope.kind()));
                if (type == null) {
                    return null;
                }
                ProtobufToJson.transcode(body, envelope.offset(), envelope.length(), type, envelope.apiVersion(),
                        envelope.kind(), json);
            } else {
                RawJson.compact(body, 0, body.length, json);
            }
        } catch (MalformedException e) {
            return null;
        }
        return JsonNodes.FACTORY
                .rawValueNode(new RawValue(new String(json.array(), 0, json.size(), StandardCharsets.UTF_8)));
    }

    private ObjectNode message(byte[] body) throws MalformedException {
        Envelope envelope = Envelope.parse(body);
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("kind", envelope.kind()).put("apiVersion",
                envelope.apiVersion());
        ObjectType type = schema.kind(GroupVersionKind.of(envelope.apiVersion(), envelope.kind()));
        if (type != null) {
            object.setAll(ProtobufReader.read(body, envelope.offset(), envelope.length(), type));
        }
        return object;
    }
}

package io.myriad.apiserver.audit;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

/** The audit events of one request, at most one for each stage. Thread-safe. */
public final class AuditRecord {

    private static final int MAX_USER_AGENT = 1024;

    private final AuditTrail trail;
    private final AuditPolicy.Decision decision;
    private final AuditTrail.Origin origin;
    private final @Nullable User user;
    private final Authorizer.Attributes request;
    private final Instant received;
    private final Map<String, String> annotations = new LinkedHashMap<>();
    private @Nullable User impersonated;
    private String impersonationConstraint = "";
    private @Nullable JsonNode requestObject;
    private @Nullable JsonNode responseObject;
    private boolean started;
    private boolean finished;

    AuditRecord(AuditTrail trail, AuditPolicy.Decision decision, AuditTrail.Origin origin, @Nullable User user,
            Authorizer.Attributes request, Instant received) {
        this.trail = trail;
        this.decision = decision;
        this.origin = origin;
        this.user = user;
        this.request = request;
        this.received = received;
    }

    /** Whether the request body is recorded. */
    public boolean wantsRequest() {
        return decision.level().compareTo(AuditLevel.REQUEST) >= 0 && request.isResource();
    }

    /** Whether the response body is recorded. */
    public boolean wantsResponse() {
        return decision.level() == AuditLevel.REQUEST_RESPONSE && request.isResource();
    }

    /** Whether bodies are recorded as they are, with their managed fields. */
    public boolean keepsBodies() {
        return !decision.omitsManagedFields();
    }

    /**
     * Emits the RequestReceived event. Returns false if that failed in strict mode and the request must be rejected.
     */
    public boolean received() {
        return write(AuditStage.REQUEST_RECEIVED, 0, null);
    }

    /** Records that the request failed authentication and was rejected with this Status. */
    public synchronized void unauthenticated(ObjectNode status) {
        if (wantsResponse()) {
            responseObject = status;
        }
        write(AuditStage.RESPONSE_STARTED, status.path("code").asInt(), status);
    }

    /**
     * Records the impersonated user.
     *
     * @param constraint the constrained impersonation verb that allowed it, or empty
     */
    public synchronized void impersonate(User other, String constraint) {
        impersonated = other;
        impersonationConstraint = constraint;
    }

    /** Adds an audit annotation. */
    public synchronized void annotate(String key, String value) {
        annotations.put(key, value);
    }

    /** Records the request object or patch. */
    public synchronized void requestObject(@Nullable JsonNode object) {
        requestObject = object == null ? null : recorded(object);
    }

    /** Records the response object. */
    public synchronized void responseObject(@Nullable JsonNode object) {
        responseObject = object == null ? null : recorded(object);
    }

    /** Emits the ResponseStarted event of a long-running request. */
    public synchronized void started(int code) {
        if (!started && !finished) {
            started = true;
            write(AuditStage.RESPONSE_STARTED, code, null);
        }
    }

    /**
     * Emits the ResponseComplete event.
     *
     * @param status the Status in the response, or null
     */
    public synchronized void complete(int code, @Nullable JsonNode status) {
        if (!finished) {
            finished = true;
            write(AuditStage.RESPONSE_COMPLETE, code, status);
        }
    }

    /** Emits the Panic event after an unexpected exception. */
    public synchronized void panic(String message) {
        if (!finished) {
            finished = true;
            write(AuditStage.PANIC, 500, JsonNodes.FACTORY.objectNode().put("status", "Failure")
                    .put("message", message).put("reason", "InternalError"));
        }
    }

    private JsonNode recorded(JsonNode object) {
        if (!decision.omitsManagedFields()) {
            return object;
        }
        withoutManagedFields(object);
        object.path("items").forEach(AuditRecord::withoutManagedFields);
        object.path("rows").forEach(row -> withoutManagedFields(row.path("object")));
        return object;
    }

    private static void withoutManagedFields(JsonNode object) {
        if (object.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
    }

    private synchronized boolean write(AuditStage stage, int code, @Nullable JsonNode status) {
        return decision.omittedStages().contains(stage)
                || trail.write(JsonMapper.shared().writeValueAsBytes(event(stage, code, status)));
    }

    private ObjectNode event(AuditStage stage, int code, @Nullable JsonNode status) {
        ObjectNode event = JsonNodes.FACTORY.objectNode().put("kind", "Event")
                .put("apiVersion", "audit.k8s.io/v1")
                .put("level", decision.level().text()).put("auditID", origin.id()).put("stage", stage.text())
                .put("requestURI", origin.target()).put("verb", request.verb());
        put(event.putObject("user"), user);
        if (impersonated != null) {
            put(event.putObject("impersonatedUser"), impersonated);
        }
        if (!impersonationConstraint.isEmpty()) {
            event.putObject("authenticationMetadata").put("impersonationConstraint", impersonationConstraint);
        }
        strings(event, "sourceIPs", origin.addresses());
        String agent = origin.userAgent();
        text(event, "userAgent",
                agent.length() > MAX_USER_AGENT ? agent.substring(0, MAX_USER_AGENT) + "...TRUNCATED" : agent);
        if (request.isResource()) {
            reference(event.putObject("objectRef"));
        }
        if (code != 0) {
            ObjectNode said = event.putObject("responseStatus");
            said.putObject("metadata");
            if (status instanceof ObjectNode failure) {
                for (String field : List.of("status", "message", "reason", "details")) {
                    if (failure.has(field)) {
                        said.set(field, failure.get(field));
                    }
                }
            }
            said.put("code", code);
        }
        if (requestObject != null) {
            event.set("requestObject", requestObject);
        }
        if (responseObject != null) {
            event.set("responseObject", responseObject);
        }
        event.put("requestReceivedTimestamp", micros(received));
        event.put("stageTimestamp", micros(stage == AuditStage.REQUEST_RECEIVED ? received : trail.now()));
        if (!annotations.isEmpty()) {
            annotations.forEach(event.putObject("annotations")::put);
        }
        return event;
    }

    private static String micros(Instant time) {
        return Timestamps.formatMicro(time.getEpochSecond(), time.getNano() / 1000 * 1000);
    }

    private static void put(ObjectNode target, @Nullable User from) {
        if (from == null) {
            return;
        }
        target.put("username", from.name());
        text(target, "uid", from.uid());
        strings(target, "groups", from.groups());
        if (!from.extra().isEmpty()) {
            ObjectNode extra = target.putObject("extra");
            from.extra().forEach((key, values) -> strings(extra, key, values));
        }
    }

    private void reference(ObjectNode target) {
        JsonNode metadata = requestObject == null
                ? JsonNodes.FACTORY.missingNode()
                : requestObject.path("metadata");
        text(target, "resource", request.resource());
        text(target, "namespace", request.namespace());
        text(target, "name", request.name().isEmpty() ? metadata.path("name").asString("") : request.name());
        text(target, "uid", metadata.path("uid").asString(""));
        text(target, "apiGroup", request.group());
        text(target, "apiVersion", request.version());
        text(target, "resourceVersion", metadata.path("resourceVersion").asString(""));
        text(target, "subresource", request.subresource());
    }

    private static void text(ObjectNode target, String field, String value) {
        if (!value.isEmpty()) {
            target.put(field, value);
        }
    }

    private static void strings(ObjectNode target, String field, List<String> values) {
        if (!values.isEmpty()) {
            ArrayNode array = target.putArray(field);
            values.forEach(array::add);
        }
    }
}

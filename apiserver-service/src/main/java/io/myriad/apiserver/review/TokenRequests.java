package io.myriad.apiserver.review;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.apply.FieldManager;
import io.myriad.api.apply.FieldSet;
import io.myriad.api.apply.ManagedFields;
import io.myriad.api.apply.VersionConverter;
import io.myriad.api.schema.ObjectType;
import io.myriad.apiserver.authentication.TokenIssuer;

/** Issues tokens for the {@code token} subresource of service accounts. */
public final class TokenRequests {
    private static final GroupVersionKind KIND = new GroupVersionKind("authentication.k8s.io", "v1", "TokenRequest");
    private static final long DEFAULT_SECONDS = 3600;
    private static final long MIN_SECONDS = 600;
    private static final long MAX_SECONDS = 1L << 32;

    private final TokenIssuer issuer;
    private final List<String> audiences;
    private final InstantSource clock;

    /** @param audiences the default audiences for requests that specify none */
    public TokenRequests(TokenIssuer issuer, List<String> audiences, InstantSource clock) {
        this.clock = clock;
        this.issuer = issuer;
        this.audiences = List.copyOf(audiences);
    }

    /**
     * Applies defaults to a TokenRequest and sets its managed fields.
     *
     * @param manager the field manager of the request
     */
    public void prepare(ObjectNode request, ObjectType type, String manager) {
        ObjectNode spec = request.withObjectProperty("spec");
        for (String field : List.of("audiences", "boundObjectRef")) {
            if (!spec.hasNonNull(field)) {
                spec.remove(field); // clients send null, which must not be recorded in the managed fields
            }
        }
        if (!spec.hasNonNull("expirationSeconds")) {
            spec.put("expirationSeconds", DEFAULT_SECONDS);
        }
        request.withObjectProperty("metadata");
        ManagedFields.update(null, request, type, new FieldManager(manager, KIND.apiVersion(), "token",
                FieldSet.ofPath("status"), clock.instant().truncatedTo(ChronoUnit.SECONDS)),
                VersionConverter.ONE);
        if (!spec.has("boundObjectRef")) {
            spec.putNull("boundObjectRef");
        }
    }

    /**
     * Fills in the request's metadata, audiences and status.
     *
     * @param request the decoded and defaulted TokenRequest, modified in place
     * @param account the ServiceAccount that the token is for
     * @param admission runs validating admission before the token is issued
     * @param warnings receives warnings for the client
     */
    public void answer(ObjectNode request, ObjectNode account, Runnable admission, Consumer<String> warnings) {
        JsonNode owner = account.path("metadata");
        ObjectNode metadata = request.withObjectProperty("metadata");
        requireAccount(metadata, owner);
        metadata.put("name", owner.path("name").stringValue("")).put("namespace",
                owner.path("namespace").stringValue(""));
        metadata.set("uid", owner.path("uid"));
        request.remove("status");
        ObjectNode spec = request.withObjectProperty("spec");
        if (spec.path("audiences").isEmpty()) {
            ArrayNode list = spec.putArray("audiences");
            audiences.forEach(list::add);
        }
        requireValid(spec);
        admission.run();
        issuer.issue(request, account, warnings);
        metadata.put("creationTimestamp", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** Requires that the name, namespace and UID in the body, if set, match the service account in the URL. */
    private static void requireAccount(JsonNode sent, JsonNode account) {
        String name = account.path("name").stringValue("");
        for (String field : List.of("name", "namespace")) {
            String value = sent.path(field).stringValue("");
            if (!value.isEmpty() && !value.equals(account.path(field).stringValue(""))) {
                throw new StatusException(Status.invalid(KIND, name, List.of(FieldError.invalid("metadata." + field,
                        value, "must match the service account " + field + " if specified"))));
            }
        }
        String uid = sent.path("uid").stringValue("");
        String current = account.path("uid").stringValue("");
        if (!uid.isEmpty() && !uid.equals(current)) {
            throw new StatusException(Status.conflict(KIND.kind() + "." + KIND.group(), name,
                    "the UID in the token request (" + uid + ") does not match the UID of the service account ("
                            + current + ")"));
        }
    }

    private static void requireValid(JsonNode spec) {
        List<FieldError> errors = new ArrayList<>();
        long seconds = spec.path("expirationSeconds").longValue(DEFAULT_SECONDS);
        if (seconds < MIN_SECONDS) {
            errors.add(FieldError.invalid("spec.expirationSeconds", seconds,
                    "may not specify a duration less than 10 minutes"));
        }
        if (seconds > MAX_SECONDS) {
            errors.add(FieldError.invalid("spec.expirationSeconds", seconds,
                    "may not specify a duration larger than 2^32 seconds"));
        }
        if (!errors.isEmpty()) {
            throw new StatusException(Status.invalid(KIND, "", errors));
        }
    }
}

package io.myriad.apiserver.kind.certificates;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.difference.Difference;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Certificates;
import io.myriad.apiserver.kind.validation.Check;

/**
 * Prepares and validates the status of CertificateSigningRequests: the approval conditions, written through the
 * {@code approval} subresource, and the certificate, which the signer writes through {@code status}.
 */
public final class SigningRequestStatus {
    private static final List<String> DECISIONS = List.of("Approved", "Denied");
    private static final List<String> FINAL = List.of("Approved", "Denied", "Failed");

    private SigningRequestStatus() {}

    /** Restores everything except the conditions from the old request. */
    public static void prepareApproval(ObjectNode request, ObjectNode old, Instant now) {
        JsonNode conditions = request.path("status").path("conditions");
        Defaults.keep(request, old, "spec");
        ObjectNode status = request.putObject("status");
        old.path("status").forEachEntry((field, value) -> status.set(field, value));
        status.set("conditions", conditions.isArray() ? conditions : status.arrayNode());
        stamp(request, old, now);
    }

    /** Restores the Approved and Denied conditions. Adding or removing one is left for validation to reject. */
    static void prepare(ObjectNode request, ObjectNode old, Instant now) {
        if (request.path("status").path("conditions") instanceof ArrayNode conditions) {
            for (String type : DECISIONS) {
                List<Integer> places = places(conditions, type);
                JsonNode before = old.path("status").path("conditions");
                List<Integer> placesBefore = places(before, type);
                if (places.size() == placesBefore.size()) {
                    for (int i = 0; i < places.size(); i++) {
                        conditions.set(places.get(i), before.path(placesBefore.get(i)));
                    }
                }
            }
        }
        stamp(request, old, now);
    }

    private static List<Integer> places(JsonNode conditions, String type) {
        List<Integer> places = new ArrayList<>();
        for (int i = 0; i < conditions.size(); i++) {
            if (conditions.path(i).path("type").stringValue("").equals(type)) {
                places.add(i);
            }
        }
        return places;
    }

    private static void stamp(ObjectNode request, ObjectNode old, Instant instant) {
        String now = Timestamps.format(instant.truncatedTo(ChronoUnit.SECONDS));
        for (JsonNode sent : request.path("status").path("conditions")) {
            if (sent instanceof ObjectNode condition) {
                Defaults.text(condition, "lastUpdateTime", now);
                Defaults.text(condition, "lastTransitionTime", since(condition, old, now));
            }
        }
    }

    private static String since(JsonNode condition, JsonNode old, String now) {
        for (JsonNode before : old.path("status").path("conditions")) {
            if (before.path("type").equals(condition.path("type"))
                    && before.path("status").equals(condition.path("status"))) {
                return before.path("lastTransitionTime").stringValue(now);
            }
        }
        return now;
    }

    /** @param approval whether this is an update of the {@code approval} subresource */
    public static List<FieldError> validate(ObjectNode request, ObjectNode old, boolean approval) {
        List<FieldError> errors = new ArrayList<>();
        Check status = Check.of(request, errors).at("status");
        Check conditions = status.at("conditions");
        JsonNode before = old.path("status").path("conditions");
        conditions(conditions, types(before));
        for (String type : FINAL) {
            List<JsonNode> now = ofType(conditions.value(), type);
            List<JsonNode> then = ofType(before, type);
            if (now.size() < then.size()) {
                conditions.fresh().forbidden("updates may not remove a condition of type \"" + type + "\"");
            } else if (!approval && DECISIONS.contains(type) && !now.equals(then)) {
                conditions.fresh().forbidden("updates may not " + (now.size() > then.size()
                        ? "add a condition of type \"" + type + "\""
                        : "modify a condition of type \"" + type + "\"\n" + Difference.between(
                                "[]CertificateSigningRequestCondition", list(then), list(now))));
            }
        }
        Check certificate = status.at("certificate");
        String issued = old.path("status").path("certificate").stringValue("");
        if (!certificate.is(issued)) {
            if (!issued.isEmpty()) {
                certificate.forbidden("updates may not modify existing certificate content");
            }
            String problem = Certificates.chainProblem(Certificates.decoded(certificate.text()));
            if (!certificate.empty() && problem != null) {
                certificate.fresh().add(FieldError.invalid(certificate.path(), "<certificate data>", problem));
            }
        }
        return errors;
    }

    private static JsonNode list(List<JsonNode> elements) {
        return JsonNodes.FACTORY.arrayNode().addAll(elements);
    }

    /** @param before the types of the old conditions, whose existing errors are tolerated */
    private static void conditions(Check conditions, List<String> before) {
        conditions.items(condition -> {
            Check type = condition.at("type");
            if (!before.contains("")) {
                type.required();
            }
            Check status = condition.at("status").required();
            status.oneOf(FINAL.contains(type.text()) ? List.of("True") : List.of("False", "True", "Unknown"));
        });
        if (!before.containsAll(DECISIONS) && types(conditions.value()).containsAll(DECISIONS)) {
            conditions.fresh().invalid("Approved and Denied conditions are mutually exclusive");
        }
        if (new HashSet<>(before).size() == before.size()) {
            conditions.unique("type", condition -> condition.path("type").stringValue(""));
        }
    }

    private static List<String> types(JsonNode conditions) {
        return conditions.valueStream().map(condition -> condition.path("type").stringValue("")).toList();
    }

    private static List<JsonNode> ofType(JsonNode conditions, String type) {
        return conditions.valueStream().filter(condition -> condition.path("type").stringValue("").equals(type))
                .toList();
    }
}

package io.myriad.apiserver.review;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.authentication.TokenWebhook;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

/** Answers access reviews, SelfSubjectReview and TokenReview. */
public final class Reviews {
    private static final Set<String> RESOURCES = Set.of("selfsubjectaccessreviews", "subjectaccessreviews",
            "localsubjectaccessreviews", "selfsubjectrulesreviews", "selfsubjectreviews", "tokenreviews");

    private final Authorizer authorizer;
    private final TokenReviews tokens;
    private final InstantSource clock;

    public Reviews(Authorizer authorizer, TokenReviews tokens, InstantSource clock) {
        this.authorizer = authorizer;
        this.tokens = tokens;
        this.clock = clock;
    }

    /** Whether a resource is a review. */
    public static boolean answers(String group, String resource) {
        return (group.equals("authorization.k8s.io") || group.equals("authentication.k8s.io"))
                && RESOURCES.contains(resource);
    }

    /**
     * Fills in the {@code status} of a review.
     *
     * @param resource the resource's plural name
     * @param review the decoded review, modified in place
     * @param user the requesting user
     * @param namespace the request's namespace, or empty
     * @throws StatusException 422 if the review is invalid
     */
    public void answer(String resource, ObjectNode review, User user, String namespace) {
        // Reviews are not persisted, but clients expect an empty metadata object. As in Go, zero values count as unset.
        review.withObjectProperty("metadata").removeIf(
                value -> value.isString() ? value.stringValue().isEmpty() : value.isNumber() && value.longValue() == 0);
        switch (resource) {
            case "selfsubjectaccessreviews" -> {
                requireValid(review, AccessReviewRules.ofSelf(review));
                access(review, user);
            }
            case "subjectaccessreviews" -> {
                requireValid(review, AccessReviewRules.ofSubject(review));
                access(review, subject(review));
            }
            case "localsubjectaccessreviews" -> {
                review.withObjectProperty("metadata").put("namespace", namespace);
                requireValid(review, AccessReviewRules.ofSubjectIn(namespace, review));
                access(review, subject(review));
            }
            case "selfsubjectrulesreviews" -> rules(review, user);
            case "selfsubjectreviews" -> {
                review.withObjectProperty("metadata").put("creationTimestamp",
                        clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
                userInfo(review.putObject("status").putObject("userInfo"), user);
            }
            case "tokenreviews" -> token(review);
            default -> throw new IllegalArgumentException("unknown review resource: " + resource);
        }
    }

    private void access(ObjectNode review, User user) {
        JsonNode spec = review.path("spec");
        boolean resource = spec.path("resourceAttributes").isObject();
        Authorizer.Decision decision = authorizer.authorize(resource
                ? ofResource(user, spec.path("resourceAttributes"))
                : ofPath(user, spec.path("nonResourceAttributes")));
        ObjectNode status = review.putObject("status").put("allowed", decision.allowed());
        if (decision.denied()) {
            status.put("denied", true);
        }
        if (!decision.reason().isEmpty()) {
            status.put("reason", decision.reason());
        }
        if (!decision.evaluationError().isEmpty()) {
            status.put("evaluationError", decision.evaluationError());
        }
    }

    private static Authorizer.Attributes ofResource(User user, JsonNode requested) {
        return new Authorizer.Attributes(user, text(requested, "verb"), text(requested, "namespace"),
                text(requested, "group"),
                text(requested, "version").isEmpty() ? "*" : text(requested, "version"), text(requested, "resource"),
                text(requested, "subresource"),
                text(requested, "name"), "",
                fieldSelector(requested.path("fieldSelector")), labelSelector(requested.path("labelSelector")));
    }

    /** Requirements that a field selector cannot express are omitted, so that the review asks for more access. */
    private static String fieldSelector(JsonNode selector) {
        List<String> terms = new ArrayList<>();
        for (JsonNode requirement : selector.path("requirements")) {
            String operator = text(requirement, "operator");
            if (requirement.path("values").size() == 1 && (operator.equals("In") || operator.equals("NotIn"))) {
                terms.add(new FieldSelector.Requirement(text(requirement, "key"), operator.equals("In"),
                        requirement.path("values").path(0).stringValue("")).toString());
            }
        }
        return terms.isEmpty() ? text(selector, "rawSelector") : String.join(",", terms);
    }

    /** Invalid requirements are omitted, so that the review asks for more access. */
    private static String labelSelector(JsonNode selector) {
        ObjectNode valid = JsonNodes.FACTORY.objectNode();
        for (JsonNode requirement : selector.path("requirements")) {
            ObjectNode single = JsonNodes.FACTORY.objectNode();
            single.putArray("matchExpressions").add(requirement);
            if (LabelSelector.validate(single, "").isEmpty()) {
                valid.withArrayProperty("matchExpressions").add(requirement);
            }
        }
        return valid.isEmpty() ? text(selector, "rawSelector") : LabelSelector.of(valid).toString();
    }

    private static Authorizer.Attributes ofPath(User user, JsonNode requested) {
        return new Authorizer.Attributes(user, text(requested, "verb"), "", "", "", "", "", "", text(requested, "path"),
                "");
    }

    private static User subject(ObjectNode review) {
        JsonNode spec = review.path("spec");
        List<String> groups = strings(spec.path("groups"));
        Map<String, List<String>> extra = new LinkedHashMap<>();
        spec.path("extra").forEachEntry((key, values) -> extra.put(key, strings(values)));
        return new User(text(spec, "user"), text(spec, "uid"), groups, extra);
    }

    private void rules(ObjectNode review, User user) {
        String namespace = text(review.path("spec"), "namespace");
        if (namespace.isEmpty()) {
            throw new StatusException(Status.badRequest("no namespace on request"));
        }
        // As upstream, the response has an empty spec.
        review.putObject("spec");
        ObjectNode status = review.putObject("status");
        ArrayNode resources = status.putArray("resourceRules");
        ArrayNode paths = status.putArray("nonResourceRules");
        String error = authorizer.rulesError(user);
        status.put("incomplete", !error.isEmpty());
        if (!error.isEmpty()) {
            status.put("evaluationError", error);
        }
        // Deduplicate rules that several bindings grant.
        for (Authorizer.Rule rule : new LinkedHashSet<>(authorizer.rulesFor(user, namespace))) {
            if (!rule.resources().isEmpty()) {
                ObjectNode row = resources.addObject();
                put(row, "verbs", rule.verbs());
                put(row, "apiGroups", rule.apiGroups());
                put(row, "resources", rule.resources());
                if (!rule.resourceNames().isEmpty()) {
                    put(row, "resourceNames", rule.resourceNames());
                }
            }
            if (!rule.nonResourceUrls().isEmpty()) {
                ObjectNode row = paths.addObject();
                put(row, "verbs", rule.verbs());
                put(row, "nonResourceURLs", rule.nonResourceUrls());
            }
        }
    }

    private void token(ObjectNode review) {
        JsonNode spec = review.path("spec");
        String token = text(spec, "token");
        if (token.isEmpty()) {
            throw new StatusException(Status.badRequest("token is required for TokenReview in authentication"));
        }
        TokenWebhook.Reviewed reviewed = tokens.review(token, strings(spec.path("audiences")));
        User user = reviewed.user();
        // The status never contains the token; an invalid token differs from a missing one only in the error.
        ObjectNode status = review.putObject("status");
        if (user == null || user.name().equals(User.ANONYMOUS.name())) {
            status.putObject("user");
            status.put("error",
                    reviewed.error().isEmpty()
                            ? "invalid bearer token"
                            : "[invalid bearer token, " + reviewed.error() + "]");
            return;
        }
        status.put("authenticated", true);
        userInfo(status.putObject("user"), user.authenticated());
        put(status, "audiences", reviewed.audiences());
    }

    private static void userInfo(ObjectNode info, User user) {
        info.put("username", user.name());
        if (!user.uid().isEmpty()) {
            info.put("uid", user.uid());
        }
        put(info, "groups", user.groups());
        if (!user.extra().isEmpty()) {
            ObjectNode extra = info.putObject("extra");
            user.extra().forEach((key, values) -> put(extra, key, values));
        }
    }

    private static void put(ObjectNode object, String field, List<String> values) {
        ArrayNode array = object.putArray(field);
        values.forEach(array::add);
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).stringValue("");
    }

    private static List<String> strings(JsonNode array) {
        List<String> result = new ArrayList<>(array.size());
        array.forEach(element -> result.add(element.asString()));
        return List.copyOf(result);
    }

    private static void requireValid(ObjectNode review, List<FieldError> errors) {
        if (!errors.isEmpty()) {
            GroupVersionKind kind = GroupVersionKind.of(text(review, "apiVersion"), "");
            throw new StatusException(Status.invalid(kind, "", errors));
        }
    }
}

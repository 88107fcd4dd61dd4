package io.myriad.apiserver.authorization.webhook;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.Requirement;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

/** Converts authorization attributes to the spec of a SubjectAccessReview. */
final class AccessReviewSpec {
    private AccessReviewSpec() {}

    /** Returns the spec in version v1 with all fields, as match conditions see it. */
    static ObjectNode of(Authorizer.Attributes request) {
        ObjectNode spec = JsonNodes.FACTORY.objectNode();
        if (request.isResource()) {
            ObjectNode resource = spec.putObject("resourceAttributes").put("namespace", request.namespace())
                    .put("verb", request.verb()).put("group", request.group()).put("version", request.version())
                    .put("resource", request.resource()).put("subresource", request.subresource())
                    .put("name", request.name());
            addFieldSelector(resource, request.fieldSelector());
            addLabelSelector(resource, request.labelSelector());
        } else {
            spec.putObject("nonResourceAttributes").put("path", request.path()).put("verb", request.verb());
        }
        User user = request.user();
        user.groups().forEach(spec.put("user", user.name()).putArray("groups")::add);
        ObjectNode extra = spec.putObject("extra");
        new TreeMap<>(user.extra()).forEach((key, values) -> values.forEach(extra.putArray(key)::add));
        return spec.put("uid", user.uid());
    }

    /** Returns a spec as it is sent: in the webhook's version, and without empty fields. */
    static ObjectNode toSent(ObjectNode spec, String version) {
        ObjectNode sent = spec.deepCopy();
        for (JsonNode part : List.of(sent.path("resourceAttributes"), sent.path("nonResourceAttributes"), sent)) {
            if (part instanceof ObjectNode fields) {
                fields.removeIf(value -> value.isString() ? value.stringValue().isEmpty() : value.isEmpty());
            }
        }
        if (version.equals("v1beta1") && sent.has("groups")) {
            sent.set("group", sent.remove("groups"));
        }
        return sent;
    }

    private static void addFieldSelector(ObjectNode resource, String selector) {
        for (FieldSelector.Requirement requirement : parsed(() -> FieldSelector.parse(selector).requirements())) {
            add(resource, "fieldSelector", requirement.field(), requirement.equal() ? "In" : "NotIn",
                    List.of(requirement.value()));
        }
    }

    private static void addLabelSelector(ObjectNode resource, String selector) {
        for (Requirement requirement : parsed(() -> LabelSelector.parse(selector).requirements())) {
            String operator = switch (requirement.operator()) {
                case EQUALS, IN -> "In";
                case NOT_EQUALS, NOT_IN -> "NotIn";
                case EXISTS -> "Exists";
                case DOES_NOT_EXIST -> "DoesNotExist";
                case GREATER_THAN, LESS_THAN -> "";
            };
            if (!operator.isEmpty()) {
                add(resource, "labelSelector", requirement.key(), operator, requirement.values());
            }
        }
    }

    /** An invalid selector is omitted, so that the review asks for access to all objects. */
    private static <T> List<T> parsed(Supplier<List<T>> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException | StatusException _) {
            return List.of();
        }
    }

    private static void add(ObjectNode resource, String selector, String key, String operator,
            Collection<String> values) {
        ObjectNode requirement = resource.withObjectProperty(selector).withArrayProperty("requirements").addObject()
                .put("key", key).put("operator", operator);
        values.forEach(value -> requirement.withArrayProperty("values").add(value));
    }
}

package io.myriad.apiserver.review;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;

/** Validates SubjectAccessReviews, including the self and local variants. An instance is used once. */
final class AccessReviewRules {
    private final List<FieldError> errors = new ArrayList<>();
    private final JsonNode spec;

    private AccessReviewRules(JsonNode spec) {
        this.spec = spec;
    }

    /** Validates a SelfSubjectAccessReview. */
    static List<FieldError> ofSelf(JsonNode review) {
        AccessReviewRules rules = new AccessReviewRules(review.path("spec"));
        rules.question();
        rules.selectors();
        rules.metadata(review, "must be empty");
        return rules.errors;
    }

    /** Validates a SubjectAccessReview. */
    static List<FieldError> ofSubject(JsonNode review) {
        return ofOther(review, "must be empty").errors;
    }

    /** Validates a LocalSubjectAccessReview in the namespace of the request. */
    static List<FieldError> ofSubjectIn(String namespace, JsonNode review) {
        AccessReviewRules rules = ofOther(review, "must be empty except for namespace");
        JsonNode resource = rules.spec.path("resourceAttributes");
        String requested = resource.path("namespace").stringValue("");
        if (resource.isObject() && !requested.equals(namespace)) {
            rules.errors.add(FieldError.invalid("spec.resourceAttributes.namespace", requested,
                    "must match metadata.namespace"));
        }
        if (rules.spec.path("nonResourceAttributes").isObject()) {
            rules.errors.add(FieldError.invalid("spec.nonResourceAttributes", rules.spec.path("nonResourceAttributes"),
                    "disallowed on this kind of request"));
        }
        return rules.errors;
    }

    private static AccessReviewRules ofOther(JsonNode review, String metadata) {
        AccessReviewRules rules = new AccessReviewRules(review.path("spec"));
        rules.question();
        if (rules.spec.path("user").stringValue("").isEmpty() && rules.spec.path("groups").isEmpty()) {
            rules.errors.add(FieldError.invalid("spec.user", "", "at least one of user or group must be specified"));
        }
        rules.selectors();
        rules.metadata(review, metadata);
        return rules;
    }

    private void question() {
        if (spec.path("resourceAttributes").isObject() == spec.path("nonResourceAttributes").isObject()) {
            errors.add(FieldError.invalid("spec", spec.path("nonResourceAttributes").isObject()
                    ? spec.path("nonResourceAttributes")
                    : "null", "exactly one of nonResourceAttributes or resourceAttributes must be specified"));
        }
    }

    private void metadata(JsonNode review, String problem) {
        JsonNode metadata = review.path("metadata");
        boolean empty = metadata.properties().stream().allMatch(field -> field.getValue().isNull()
                || field.getValue().isContainer() && field.getValue().isEmpty()
                || List.of("managedFields", "namespace").contains(field.getKey()));
        if (!empty) {
            errors.add(FieldError.invalid("metadata", metadata, problem));
        }
    }

    private void selectors() {
        for (String selector : List.of("fieldSelector", "labelSelector")) {
            JsonNode requested = spec.path("resourceAttributes").path(selector);
            if (requested.isObject()) {
                selector(requested, "spec.resourceAttributes." + selector, selector.equals("labelSelector"));
            }
        }
    }

    private void selector(JsonNode selector, String at, boolean labels) {
        JsonNode requirements = selector.path("requirements");
        String text = selector.path("rawSelector").stringValue("");
        if (!text.isEmpty() && !requirements.isEmpty()) {
            errors.add(FieldError.invalid(at + ".rawSelector", text,
                    "may not specified at the same time as requirements"));
        }
        if (text.isEmpty() && requirements.isEmpty()) {
            errors.add(FieldError.required(at + ".requirements",
                    "when " + at + " is specified, requirements or rawSelector is required"));
        }
        for (int i = 0; i < requirements.size(); i++) {
            requirement(requirements.get(i), at + ".requirements[" + i + "]", labels);
        }
    }

    /** Validates a selector requirement. Unknown operators are allowed, since newer clients may send them. */
    private void requirement(JsonNode requirement, String at, boolean labels) {
        String key = requirement.path("key").stringValue("");
        JsonNode values = requirement.path("values");
        if (!labels && key.isEmpty()) {
            errors.add(FieldError.required(at + ".key", "must be specified"));
        }
        switch (requirement.path("operator").stringValue("")) {
            case "In", "NotIn" -> {
                if (values.isEmpty()) {
                    errors.add(FieldError.required(at + ".values",
                            "must be specified when `operator` is 'In' or 'NotIn'"));
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (!values.isEmpty()) {
                    errors.add(FieldError.forbidden(at + ".values",
                            "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"));
                }
            }
            default -> {
                // The values of an unknown operator cannot be validated.
            }
        }
        if (labels) {
            Names.qualifiedName(key).forEach(problem -> errors.add(FieldError.invalid(at + ".key", key, problem)));
            for (int i = 0; i < values.size(); i++) {
                String value = values.get(i).stringValue("");
                String place = at + ".values[" + i + "]";
                Names.labelValue(value).forEach(problem -> errors.add(FieldError.invalid(place, value, problem)));
            }
        }
    }
}

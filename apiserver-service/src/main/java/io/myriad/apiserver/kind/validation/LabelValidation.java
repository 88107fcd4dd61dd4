package io.myriad.apiserver.kind.validation;

import java.util.List;
import java.util.Locale;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;

/** Validates labels, annotations and label selectors. */
public final class LabelValidation {
    private static final int ANNOTATIONS_SIZE_LIMIT_BYTES = 256 * 1024;

    private LabelValidation() {}

    public static void labels(Check labels) {
        labels.entries((key, value) -> {
            Names.qualifiedName(key).forEach(message -> labels.fresh().invalidKey(key, message));
            Names.labelValue(value.text()).forEach(message -> labels.fresh().invalidKey(value.text(), message));
        });
    }

    public static void annotations(Check annotations) {
        annotations.entries((key, value) -> Names.qualifiedName(key.toLowerCase(Locale.ROOT))
                .forEach(message -> annotations.fresh().invalidKey(key, message)));
        size(annotations);
    }

    /** Validates the annotations for the signer of a pod certificate, whose keys need a domain. */
    public static void userAnnotations(Check annotations) {
        annotations.entries((key, value) -> domainPrefixedKey(annotations.fresh(), key.toLowerCase(Locale.ROOT)));
        size(annotations);
    }

    private static void domainPrefixedKey(Check annotations, String key) {
        List<String> problems = Names.qualifiedName(key);
        if (key.isEmpty()) {
            annotations.add(FieldError.required(annotations.path(), ""));
        } else if (!problems.isEmpty()) {
            problems.forEach(problem -> annotations.fresh().invalidKey(key, problem));
        } else if (key.indexOf('/') < 0) {
            annotations.invalidKey(key, "must be a domain-prefixed key (such as \"acme.io/foo\")");
        }
    }

    private static void size(Check annotations) {
        long size = 0;
        for (Map.Entry<String, JsonNode> annotation : annotations.value().properties()) {
            size += annotation.getKey().length() + (long) annotation.getValue().stringValue("").length();
        }
        if (size > ANNOTATIONS_SIZE_LIMIT_BYTES) {
            annotations.add(FieldError.tooLong(annotations.path(), ANNOTATIONS_SIZE_LIMIT_BYTES));
        }
    }

    /** Validates the metadata of a claim template, which may only have labels and annotations. */
    public static void claimTemplate(Check metadata) {
        labels(metadata.at("labels"));
        annotations(metadata.at("annotations"));
        for (String field : metadata.value().propertyNames()) {
            boolean unset = metadata.at(field).zero() && !field.equals("deletionGracePeriodSeconds");
            if (!field.equals("labels") && !field.equals("annotations") && !unset) {
                metadata.at(field.equals("uid") ? "uID" : field)
                        .forbidden("cannot be set for the claims of a template");
            }
        }
    }

    /** Validates a {@code metav1.LabelSelector}. */
    public static void selector(Check selector) {
        labels(selector.at("matchLabels"));
        selector.at("matchExpressions").items(expression -> {
            boolean values = !expression.at("values").empty();
            switch (expression.at("operator").text()) {
                case "In", "NotIn" -> {
                    if (!values) {
                        expression.at("values").required("must be specified when `operator` is 'In' or 'NotIn'");
                    }
                }
                case "Exists", "DoesNotExist" -> {
                    if (values) {
                        expression.at("values")
                                .forbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                    }
                }
                default -> expression.at("operator").invalid("not a valid selector operator");
            }
            expression.at("key").plain().matches(Names::qualifiedName);
            expression.at("values").items(value -> value.matches(Names::labelValue));
        });
    }
}

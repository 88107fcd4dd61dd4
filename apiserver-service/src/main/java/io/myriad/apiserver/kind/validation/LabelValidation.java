package io.myriad.apiserver.kind.validation;

import java.util.Locale;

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
        long[] size = {0};
        annotations.entries((key, value) -> {
            Names.qualifiedName(key.toLowerCase(Locale.ROOT))
                    .forEach(message -> annotations.fresh().invalidKey(key, message));
            size[0] += key.length() + (long) value.text().length();
        });
        if (size[0] > ANNOTATIONS_SIZE_LIMIT_BYTES) {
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

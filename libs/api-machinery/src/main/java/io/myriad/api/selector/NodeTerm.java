package io.myriad.api.selector;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A {@code NodeSelectorTerm}: requirements on a node's labels and fields that must all match.
 *
 * @param labels the {@code matchExpressions}
 * @param fields the {@code matchFields}; only {@code metadata.name} is supported
 * @param valid false if the term could not be parsed; it then matches nothing
 */
public record NodeTerm(LabelSelector labels, List<FieldSelector.Requirement> fields, boolean valid) {
    /** The only field supported in {@code matchFields}. */
    public static final String NAME_FIELD = "metadata.name";

    public NodeTerm {
        fields = List.copyOf(fields);
    }

    /** Whether a node with this name and these labels matches all requirements. */
    public boolean matches(String name, Map<String, String> nodeLabels) {
        if (!valid || !labels.matches(nodeLabels)) {
            return false;
        }
        for (int i = 0; i < fields.size(); i++) {
            FieldSelector.Requirement field = fields.get(i);
            if (!field.matches(field.field().equals(NAME_FIELD) ? name : "")) {
                return false;
            }
        }
        return true;
    }

    /** Whether a term has no requirements. Such terms are ignored. */
    public static boolean isEmpty(JsonNode term) {
        return term.path("matchExpressions").isEmpty() && term.path("matchFields").isEmpty();
    }

    /** Parses a {@code NodeSelectorTerm}. */
    public static NodeTerm of(JsonNode term) {
        List<Requirement> labels = new ArrayList<>();
        List<FieldSelector.Requirement> fields = new ArrayList<>(0);
        boolean valid = true;
        for (JsonNode expression : term.path("matchExpressions")) {
            Requirement requirement = requirement(expression);
            valid &= requirement != null;
            if (requirement != null) {
                labels.add(requirement);
            }
        }
        for (JsonNode field : term.path("matchFields")) {
            String operator = field.path("operator").asString("");
            boolean equal = operator.equals("In");
            valid &= (equal || operator.equals("NotIn")) && field.path("values").size() == 1;
            fields.add(new FieldSelector.Requirement(field.path("key").asString(""), equal,
                    field.path("values").path(0).asString("")));
        }
        return new NodeTerm(LabelSelector.of(labels), fields, valid);
    }

    private static @Nullable Requirement requirement(JsonNode expression) {
        Set<String> values = new TreeSet<>();
        expression.path("values").forEach(value -> values.add(value.asString("")));
        Requirement.Operator operator = switch (expression.path("operator").asString("")) {
            case "In" -> Requirement.Operator.IN;
            case "NotIn" -> Requirement.Operator.NOT_IN;
            case "Exists" -> Requirement.Operator.EXISTS;
            case "DoesNotExist" -> Requirement.Operator.DOES_NOT_EXIST;
            case "Gt" -> Requirement.Operator.GREATER_THAN;
            case "Lt" -> Requirement.Operator.LESS_THAN;
            default -> null;
        };
        if (operator == null) {
            return null;
        }
        boolean counted = switch (operator) {
            case IN, NOT_IN -> !values.isEmpty();
            case EXISTS, DOES_NOT_EXIST -> values.isEmpty();
            case GREATER_THAN, LESS_THAN -> values.size() == 1;
            case EQUALS, NOT_EQUALS -> false;
        };
        return counted ? new Requirement(expression.path("key").asString(""), operator, values) : null;
    }
}

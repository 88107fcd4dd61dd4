package io.myriad.api.selector;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.selector.Requirement.Operator;

/**
 * A label selector: requirements, sorted by key, that must all match. It is parsed from a string (the
 * {@code labelSelector} parameter, with the grammar and errors of apimachinery's {@code labels.Parse}) or converted
 * from a {@code metav1.LabelSelector}. Immutable.
 */
public final class LabelSelector {
    private static final LabelSelector EVERYTHING = new LabelSelector(List.of(), false);
    private static final LabelSelector NOTHING = new LabelSelector(List.of(), true);

    private final List<Requirement> requirements;
    private final boolean nothing;

    private LabelSelector(List<Requirement> requirements, boolean nothing) {
        this.requirements = requirements;
        this.nothing = nothing;
    }

    /** The selector that matches every object. */
    public static LabelSelector everything() {
        return EVERYTHING;
    }

    /** The selector that matches no object. */
    public static LabelSelector nothing() {
        return NOTHING;
    }

    /**
     * Parses the {@code labelSelector} of a request.
     *
     * @param text such as {@code app=web,tier in (a,b),!canary,weight>3}; empty matches everything
     * @throws StatusException 400 when the text does not follow the grammar or has an invalid key or value
     */
    public static LabelSelector parse(String text) {
        return of(new LabelSelectorParser(text).parse());
    }

    /** Returns a selector with the given requirements. */
    public static LabelSelector of(List<Requirement> requirements) {
        if (requirements.isEmpty()) {
            return EVERYTHING;
        }
        List<Requirement> sorted = new ArrayList<>(requirements);
        sorted.sort(Comparator.comparing(Requirement::key));
        return new LabelSelector(List.copyOf(sorted), false);
    }

    /** Whether {@code labels} has all the required ones. Unlike {@code entrySet().containsAll}, this does not scan them. */
    public static boolean includes(Map<String, String> labels, Map<String, String> required) {
        for (Map.Entry<String, String> label : required.entrySet()) {
            if (!label.getValue().equals(labels.get(label.getKey()))) {
                return false;
            }
        }
        return true;
    }

    /** Returns a selector for objects that have all these labels. */
    public static LabelSelector ofLabels(Map<String, String> labels) {
        List<Requirement> requirements = new ArrayList<>(labels.size());
        labels.forEach((key, value) -> requirements.add(new Requirement(key, Operator.EQUALS, Set.of(value))));
        return of(requirements);
    }

    /**
     * Converts a {@code metav1.LabelSelector}. An empty one matches everything, and an absent one nothing.
     *
     * @param selector the selector; null or JSON null if the field is absent
     * @throws StatusException 400 if a key, operator or value is invalid
     */
    public static LabelSelector of(@Nullable JsonNode selector) {
        if (selector == null || selector.isMissingNode() || selector.isNull()) {
            return NOTHING;
        }
        List<Requirement> requirements = new ArrayList<>();
        selector.path("matchLabels").forEachEntry((key, value) -> requirements
                .add(LabelSelectorRules.requirement(key, Operator.EQUALS, new TreeSet<>(Set.of(value.asString(""))))));
        for (JsonNode expression : selector.path("matchExpressions")) {
            String operator = expression.path("operator").asString("");
            TreeSet<String> values = new TreeSet<>();
            expression.path("values").forEach(value -> values.add(value.asString("")));
            requirements.add(LabelSelectorRules.requirement(expression.path("key").asString(""), switch (operator) {
                case "In" -> Operator.IN;
                case "NotIn" -> Operator.NOT_IN;
                case "Exists" -> Operator.EXISTS;
                case "DoesNotExist" -> Operator.DOES_NOT_EXIST;
                default -> throw new StatusException(
                        Status.badRequest("\"" + operator + "\" is not a valid label selector operator"));
            }, values));
        }
        return of(requirements);
    }

    /**
     * Validates a {@code metav1.LabelSelector}.
     *
     * @param selector the selector; null if the field is absent, which is valid
     * @param path its field path, such as {@code spec.selector}
     */
    public static List<FieldError> validate(@Nullable JsonNode selector, String path) {
        return LabelSelectorRules.validate(selector, path);
    }

    /** Whether an object with these labels is selected. */
    public boolean matches(Map<String, String> labels) {
        for (int i = 0; i < requirements.size(); i++) {
            Requirement requirement = requirements.get(i);
            if (!requirement.matches(labels.get(requirement.key()))) {
                return false;
            }
        }
        return !nothing;
    }

    /** Returns the requirements, sorted by key. Empty for {@link #everything()} and for {@link #nothing()}. */
    public List<Requirement> requirements() {
        return requirements;
    }

    /** Whether this selector matches every object. */
    public boolean isEverything() {
        return requirements.isEmpty() && !nothing;
    }

    /** Whether this is the selector that matches nothing. Contradictory requirements are not detected. */
    public boolean isNothing() {
        return nothing;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LabelSelector selector && selector.nothing == nothing
                && selector.requirements.equals(requirements);
    }

    @Override
    public int hashCode() {
        return requirements.hashCode() * 31 + Boolean.hashCode(nothing);
    }

    /** Returns the selector's string form with sorted keys and values, as in a Scale's {@code status.selector}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Requirement requirement : requirements) {
            text.append(text.isEmpty() ? "" : ",").append(requirement);
        }
        return text.toString();
    }
}

package io.myriad.api.selector;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The nodes a pod may run on: its node selector and its required node affinity.
 *
 * @param labels the node selector
 * @param terms the required affinity, of which one term must match; null when the pod has none, so that an empty list
 *            matches no node
 * @param names the only nodes that can match, as every term names its own; null when that is not so. Finding a
 *            DaemonSet's node then takes no search.
 */
public record NodeRequirement(LabelSelector labels, @Nullable List<NodeTerm> terms, @Nullable Set<String> names) {
    /** Every node. */
    public static final NodeRequirement NONE = new NodeRequirement(LabelSelector.everything(), null, null);

    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    public NodeRequirement {
        terms = terms == null ? null : List.copyOf(terms);
        names = names == null ? null : Set.copyOf(names);
    }

    public boolean isNone() { return terms == null && labels.isEverything(); }

    /** Whether a node of this name and with these labels will do. */
    public boolean matches(String name, Map<String, String> nodeLabels) {
        if (!labels.matches(nodeLabels)) {
            return false;
        }
        if (terms == null) {
            return true;
        }
        for (int i = 0; i < terms.size(); i++) {
            if (terms.get(i).matches(name, nodeLabels)) {
                return true;
            }
        }
        return false;
    }

    /** Reads it from the spec of a pod. */
    public static NodeRequirement of(JsonNode spec) {
        JsonNode required = spec.path("affinity").path("nodeAffinity").path(REQUIRED);
        JsonNode selector = spec.path("nodeSelector");
        if (required.isMissingNode() && selector.isEmpty()) {
            return NodeRequirement.NONE;
        }
        Map<String, String> wanted = new LinkedHashMap<>();
        selector.forEachEntry((key, value) -> wanted.put(key, value.asString("")));
        LabelSelector labels = LabelSelector.ofLabels(wanted);
        if (required.isMissingNode()) {
            return new NodeRequirement(labels, null, null);
        }
        return of(labels, required);
    }

    /** Nodes with these labels that one term of a node selector matches. */
    public static NodeRequirement of(LabelSelector labels, JsonNode required) {
        JsonNode terms = required.path("nodeSelectorTerms");
        List<NodeTerm> read = new ArrayList<>();
        for (JsonNode term : terms) {
            if (!NodeTerm.isEmpty(term)) {
                read.add(NodeTerm.of(term));
            }
        }
        return new NodeRequirement(labels, read, names(terms));
    }

    /** The only nodes that the terms can match, or null when a term does not name its nodes. */
    private static @Nullable Set<String> names(JsonNode terms) {
        if (terms.isEmpty()) {
            return null;
        }
        Set<String> names = new HashSet<>();
        for (JsonNode term : terms) {
            Set<String> ofTerm = null;
            for (JsonNode field : term.path("matchFields")) {
                if (field.path("key").asString("").equals(NodeTerm.NAME_FIELD)
                        && field.path("operator").asString("").equals("In")) {
                    Set<String> values = new HashSet<>();
                    field.path("values").forEach(value -> values.add(value.asString("")));
                    if (ofTerm == null) {
                        ofTerm = values;
                    } else {
                        ofTerm.retainAll(values);
                    }
                }
            }
            if (ofTerm == null) {
                return null;
            }
            names.addAll(ofTerm);
        }
        return names;
    }
}

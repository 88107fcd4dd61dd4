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
 * A pod's node selector and required node affinity.
 *
 * @param labels the node selector
 * @param terms the required node selector terms, one of which must match; null if the pod has none. An empty list
 *         matches no node
 * @param names the only nodes that can match, if every term selects nodes by name; otherwise null. It avoids a search
 *         for the node of a DaemonSet pod
 */
public record NodeRequirement(LabelSelector labels, @Nullable List<NodeTerm> terms, @Nullable Set<String> names) {
    /** Matches every node. */
    public static final NodeRequirement NONE = new NodeRequirement(LabelSelector.everything(), null, null);

    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    public NodeRequirement {
        terms = terms == null ? null : List.copyOf(terms);
        names = names == null ? null : Set.copyOf(names);
    }

    public boolean isNone() { return terms == null && labels.isEverything(); }

    /** Whether a node with this name and these labels matches. */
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

    /** Reads the node selector and required node affinity from a pod's spec. */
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

    /** Combines a label selector with a {@code NodeSelector}, one of whose terms must match. */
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

    /** Returns the only node names that the terms can match, or null if a term does not select by name. */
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

package io.myriad.local.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.terminal.UserError;

/** Resolves the arguments that select nodes. Each is the name of a node, or else a label selector. */
public final class NodeSelectors {
    private NodeSelectors() {}

    /**
     * Returns the nodes that match any selector, sorted by name.
     *
     * @param hint where the user finds the labels
     * @throws UserError if a selector is invalid or matches no node
     */
    public static <T> List<T> select(List<String> selectors, Map<String, T> byName,
            Function<T, Map<String, String>> labels, String hint) {
        Map<String, T> selected = new TreeMap<>();
        for (String text : selectors) {
            Map<String, T> matches = new HashMap<>(byName);
            if (byName.containsKey(text)) {
                matches.keySet().retainAll(Set.of(text));
            } else {
                LabelSelector selector = parse(text);
                matches.values().removeIf(node -> !selector.matches(labels.apply(node)));
            }
            if (matches.isEmpty()) {
                throw new UserError("no node has the name or the labels '" + text + "' (" + hint + ")");
            }
            selected.putAll(matches);
        }
        return List.copyOf(selected.values());
    }

    private static LabelSelector parse(String text) {
        if (text.isBlank()) {
            throw new UserError("the selector is empty; " + SimulatedNodes.LABEL + "=true selects all simulated nodes");
        }
        try {
            return LabelSelector.parse(text);
        } catch (IllegalArgumentException | StatusException e) {
            throw new UserError("'" + text + "' is neither the name of a node nor a label selector: " + e.getMessage());
        }
    }
}

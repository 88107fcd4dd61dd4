package io.myriad.testserver;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.client.NodeOutages;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.throwaway.Undo;

/** Makes nodes fail. Of the faults that have selected a node, the latest applies. */
final class NodeFailures {
    private static final ApiPath NODES = ApiPath.of(Resources.NODES);

    /** The open faults, oldest first. Each has its own key, since two may be equal. */
    private final SequencedMap<Object, Failure> failures = new LinkedHashMap<>();

    private record Failure(Set<String> nodes, NodeOutage outage) {}

    synchronized Undo fail(ApiClient client, List<String> selectors, NodeOutage outage) throws InterruptedException {
        // Listed first, for the annotations that the outage replaces.
        List<ApiObject> before = list(client);
        Set<String> failed = Set.copyOf(new NodeOutages(client).fail(selectors, outage, null));
        Object key = new Object();
        failures.put(key, new Failure(failed, outage));
        annotate(client, before, failed);
        return () -> recover(client, key, failed);
    }

    private synchronized void recover(ApiClient client, Object key, Set<String> failed) {
        failures.remove(key);
        annotate(client, list(client), failed);
    }

    private void annotate(ApiClient client, List<ApiObject> nodes, Set<String> affected) {
        nodes.stream().filter(node -> affected.contains(node.name()))
                .forEach(node -> FaultAnnotations.apply(client, NODES, node, annotations(node.name())));
    }

    private Map<String, String> annotations(String node) {
        return failures.reversed().values().stream().filter(failure -> failure.nodes.contains(node)).findFirst()
                .map(failure -> Map.of(NodeOutage.ANNOTATION, failure.outage.text())).orElse(Map.of());
    }

    private static List<ApiObject> list(ApiClient client) {
        return client.list(NODES, Selection.METADATA, 0, "").items();
    }
}

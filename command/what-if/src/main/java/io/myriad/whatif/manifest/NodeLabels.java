package io.myriad.whatif.manifest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;

import io.myriad.api.schema.Schema;
import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.source.PodSpecs;

/** Finds the labels that manifests require of nodes. */
public final class NodeLabels {
    /** The most kinds of nodes that are assumed. The pods that need further ones are unknowns. */
    private static final int KINDS_MAX = 10;

    private NodeLabels() {}

    /** Returns labels that satisfy the node selector and the first required term of a workload or a volume. */
    public static SortedMap<String, String> requiredBy(JsonNode object) {
        JsonNode pod = PodSpecs.pod(object).path("spec");
        JsonNode required = Key.of(object).kind().equals(Key.VOLUME)
                ? object.path("spec").path("nodeAffinity").path("required")
                : pod.path("affinity").path("nodeAffinity").path("requiredDuringSchedulingIgnoredDuringExecution");
        SortedMap<String, String> labels = new TreeMap<>();
        for (JsonNode expression : required.path("nodeSelectorTerms").path(0).path("matchExpressions")) {
            if (Set.of("In", "Exists").contains(expression.path("operator").stringValue(""))) {
                labels.put(expression.path("key").stringValue(""), expression.path("values").path(0).stringValue(""));
            }
        }
        pod.path("nodeSelector").forEachEntry((key, value) -> labels.put(key, value.stringValue("")));
        return labels;
    }

    /**
     * Returns the labels of the kinds of nodes that manifests need. Labels that do not contradict each other share one.
     *
     * @param existing the labels of each node that there is
     */
    public static List<SortedMap<String, String>> lacking(List<Manifest> manifests,
            List<Map<String, String>> existing) {
        List<SortedMap<String, String>> kinds = new ArrayList<>();
        manifests.stream().filter(manifest -> Schema.builtin().kind(manifest.type()) != null)
                .map(manifest -> requiredBy(manifest.object())).distinct()
                .filter(labels -> existing.stream().noneMatch(node -> node.entrySet().containsAll(labels.entrySet())))
                .forEach(labels -> kinds.stream()
                        .filter(kind -> labels.entrySet().stream().allMatch(
                                label -> kind.getOrDefault(label.getKey(), label.getValue()).equals(label.getValue())))
                        .findFirst().ifPresentOrElse(kind -> kind.putAll(labels), () -> kinds.add(labels)));
        return kinds.stream().limit(KINDS_MAX).toList();
    }
}

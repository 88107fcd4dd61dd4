package io.myriad.whatif.node;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.Views;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.source.Source;

/** The node labels by which volumes are tied to a place. CSI drivers put them on every node that they run on. */
final class VolumeTopology {
    private final Collection<NodeInfo> nodes;
    private final Set<String> keys = new TreeSet<>();
    private final Set<String> perNodeKeys = new TreeSet<>();

    VolumeTopology(Source source) {
        this.nodes = source.snapshot().nodes().values();
        source.objects(NodeModels.CSI_NODE).forEach(drivers -> Views.of(drivers).at("spec").at("drivers")
                .forEach(driver -> driver.at("topologyKeys").forEach(key -> keys.add(key.text()))));
        source.objects(Key.VOLUME).map(volume -> Views.of(volume).at("spec"))
                .filter(spec -> !spec.at("local").isPresent() && !spec.at("hostPath").isPresent())
                .forEach(spec -> spec.at("nodeAffinity").at("required").at("nodeSelectorTerms")
                        .forEach(term -> term.at("matchExpressions").forEach(one -> keys.add(one.at("key").text()))));
        keys.stream().filter(this::differsPerNode).forEach(perNodeKeys::add);
    }

    /** Whether no two nodes share a value, although some share a zone. */
    private boolean differsPerNode(String key) {
        List<NodeInfo> labelled = nodes.stream().filter(node -> node.labels().containsKey(key)).toList();
        return labelled.stream().map(node -> node.labels().get(key)).distinct().count() == labelled.size()
                && labelled.stream().map(NodeInfo::zone).distinct().count() < labelled.size();
    }

    Set<String> perNodeKeys() {
        return perNodeKeys;
    }

    /** Returns the labels that a new node in a zone gets, except those that name it. */
    Map<String, String> labelsIn(String zone, Set<String> naming) {
        Map<String, String> labels = new TreeMap<>();
        for (String key : keys) {
            List<NodeInfo> labelled = nodes.stream().filter(node -> node.labels().containsKey(key)).toList();
            if (!naming.contains(key)) {
                labelled.stream().filter(node -> node.zone().equals(zone)).map(node -> node.labels().get(key))
                        .findFirst()
                        .or(() -> labelled.stream().filter(node -> node.zone().equals(node.labels().get(key)))
                                .map(node -> zone).findFirst())
                        .ifPresent(value -> labels.put(key, value));
            }
        }
        return labels;
    }
}

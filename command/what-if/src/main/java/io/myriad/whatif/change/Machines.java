package io.myriad.whatif.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.whatif.node.NodeModel;
import io.myriad.whatif.source.Remnants;

/** Adds nodes to a copy and takes them away, as a cloud provider would. */
final class Machines {
    private final Simulator copy;
    private final Remnants remnants;
    private final Availability availability;
    private final Map<String, NodeModel> added = new LinkedHashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private int lastNumber;

    Machines(Simulator copy, Remnants remnants, Availability availability) {
        this.copy = copy;
        this.remnants = remnants;
        this.availability = availability;
    }

    /** Returns the names of the new nodes, which are ready and run their DaemonSets. */
    List<String> add(List<NodeModel> models) throws InterruptedException {
        if (models.isEmpty()) {
            return List.of();
        }
        Set<String> taken = copy.snapshot().nodes().keySet();
        List<NodeModel.NewNode> nodes = new ArrayList<>();
        for (NodeModel model : models) {
            do {
                lastNumber++;
            } while (taken.contains("what-if-" + lastNumber));
            nodes.add(model.named("what-if-" + lastNumber));
            added.put(nodes.getLast().name(), model);
        }
        List<String> names = nodes.stream().map(NodeModel.NewNode::name).toList();
        copy.add(nodes);
        boolean wanted = copy.recover(() -> true).pods().stream().anyMatch(PodInfo::needsNode);
        copy.cordon(names, false);
        copy.recover(() -> !wanted);
        return names;
    }

    /** Returns the models of all nodes that were added, by their names. */
    Map<String, NodeModel> added() {
        return added;
    }

    /** Makes some nodes unreachable, and deletes others. */
    void stop(Set<String> unreachable, Set<String> removed) throws InterruptedException {
        if (!unreachable.isEmpty() || !removed.isEmpty()) {
            ClusterSnapshot cluster = copy.snapshot();
            Outage outage = Outage.of(cluster, unreachable, removed, remnants);
            warnings.addAll(outage.warnings());
            availability.observe(cluster, outage.pods());
            copy.inflict(outage);
        }
    }

    Set<String> warnings() {
        return warnings;
    }
}

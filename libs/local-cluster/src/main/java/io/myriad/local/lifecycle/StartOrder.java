package io.myriad.local.lifecycle;

import java.nio.file.Files;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.cluster.ServiceKind;

/**
 * The order in which services start. In a large cluster every process loads all objects, so standbys would take the CPU
 * from those that make the cluster usable. A small or new cluster is ready soonest if all start at once.
 */
final class StartOrder {
    /** Nodes precede the controllers, which then find their Leases renewed. */
    private enum Stage {
        API, NODES, LEADERS, STANDBYS
    }

    private StartOrder() {}

    /** Returns the groups of services that start together. The first has the stores and at least one API server. */
    static List<List<Component>> of(Cluster cluster) {
        List<Component> all = cluster.components().toList();
        boolean isNew = cluster.components(ServiceKind.STORE)
                .noneMatch(store -> Files.exists(cluster.directory().data().resolve(store.name())))
                && !Files.exists(cluster.directory().initialSnapshot());
        return isNew || cluster.size().inOneProcess()
                ? List.of(all)
                : of(all, cluster.size().nodes() + cluster.directory().importedNodes());
    }

    static List<List<Component>> of(List<Component> components, int nodes) {
        return nodes <= JavaCommand.SMALL_CLUSTER_NODES
                ? List.of(components)
                : List.copyOf(components.stream()
                        .collect(Collectors.groupingBy(StartOrder::stage, TreeMap::new, Collectors.toList())).values());
    }

    private static Stage stage(Component component) {
        return switch (component.kind()) {
            case STORE -> Stage.API;
            case APISERVER -> component.number() == 1 ? Stage.API : Stage.STANDBYS;
            case HOLLOW_NODES -> Stage.NODES;
            case CONTROLLER, SCHEDULER -> component.number() == 1 ? Stage.LEADERS : Stage.STANDBYS;
        };
    }
}

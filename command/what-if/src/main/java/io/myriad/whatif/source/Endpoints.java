package io.myriad.whatif.source;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;

/** Finds the ready endpoints of Services in one state of a cluster. */
public final class Endpoints {
    /** The serving pods by namespace, label key and value. */
    private final Map<List<String>, List<PodInfo>> byLabel = new HashMap<>();

    public Endpoints(ClusterSnapshot cluster, Collection<ServiceInfo> services) {
        Set<String> keys = services.stream().flatMap(service -> service.selector().keySet().stream())
                .collect(Collectors.toSet());
        cluster.pods().stream().filter(cluster::isServing).forEach(pod -> pod.labels().forEach((key, value) -> {
            if (keys.contains(key)) {
                byLabel.computeIfAbsent(List.of(pod.key().namespace(), key, value), first -> new ArrayList<>())
                        .add(pod);
            }
        }));
    }

    /** Returns the serving pods of one of the Services. */
    public List<PodInfo> of(ServiceInfo service) {
        return service.selector().entrySet().stream()
                .map(label -> byLabel.getOrDefault(List.of(service.key().namespace(), label.getKey(), label.getValue()),
                        List.of()))
                .min(Comparator.comparingInt(List::size)).orElse(List.of()).stream().filter(service::selects).toList();
    }
}

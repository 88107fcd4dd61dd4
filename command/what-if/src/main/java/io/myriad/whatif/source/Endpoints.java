package io.myriad.whatif.source;

import java.util.List;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.api.selector.LabelIndex;

/** Finds the ready endpoints of Services in one state of a cluster. Thread-safe. */
public final class Endpoints {
    private final List<PodInfo> serving;
    /** Holds positions in the list, so that results have its order. */
    private final LabelIndex<Integer> index = new LabelIndex<>();

    public Endpoints(ClusterSnapshot cluster) {
        serving = cluster.pods().stream().filter(cluster::isServing).toList();
        for (int i = 0; i < serving.size(); i++) {
            index.add(serving.get(i).key().namespace(), serving.get(i).labels(), i);
        }
    }

    /** Returns the serving pods of a Service. */
    public synchronized List<PodInfo> of(ServiceInfo service) {
        return index.selectedBy(service.key().namespace(), service.selector()).stream().sorted().map(serving::get)
                .toList();
    }
}

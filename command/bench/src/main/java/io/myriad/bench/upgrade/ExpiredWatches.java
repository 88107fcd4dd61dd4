package io.myriad.bench.upgrade;

import java.io.IOException;
import java.util.OptionalLong;

import io.myriad.bench.ServerUsage;
import io.myriad.bench.local.LocalCluster;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;

/** Counts the watches that the API servers of a local cluster have ended with 410 Gone, across their restarts. */
final class ExpiredWatches {
    private static final String METRIC = "myriad_cache_expired_watches_total";

    private final Cluster cluster;
    private OptionalLong ofStoppedServers = OptionalLong.of(0);

    ExpiredWatches(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Saves the count of a process that is about to stop. */
    void stopping(Component component) {
        if (component.kind() == ServiceKind.APISERVER) {
            ofStoppedServers = sum(ofStoppedServers, read(component));
        }
    }

    /** Returns the total; empty if a server did not respond, or is of a version without the metric. */
    OptionalLong total() {
        return cluster.components(ServiceKind.APISERVER).map(this::read).reduce(ofStoppedServers, ExpiredWatches::sum);
    }

    private OptionalLong read(Component server) {
        try {
            String metrics = new LocalCluster(cluster).metrics(server);
            return metrics.contains(METRIC)
                    ? OptionalLong.of((long) ServerUsage.sum(metrics, METRIC))
                    : OptionalLong.empty();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    private static OptionalLong sum(OptionalLong first, OptionalLong second) {
        return first.isPresent() && second.isPresent()
                ? OptionalLong.of(first.getAsLong() + second.getAsLong())
                : OptionalLong.empty();
    }
}

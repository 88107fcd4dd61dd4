package io.myriad.test;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** The clusters that the JUnit tests of this JVM share, one for each configuration. They end with the JVM. */
final class SharedClusters {
    /** Beyond this number, the least recently used clusters without a running test are closed. */
    private static final int MAX_IDLE = 3;
    private static final Map<Request, Shared> CLUSTERS = new LinkedHashMap<>(16, 0.75f, true);

    private SharedClusters() {}

    private static final class Shared {
        /** Guarded by the lock of {@link SharedClusters}. */
        int users;
        private @Nullable MyriadCluster cluster;

        synchronized MyriadCluster running(MyriadCluster.Builder builder) {
            if (cluster == null || !cluster.server.isRunning()) {
                close();
                cluster = builder.start();
            }
            return cluster;
        }

        synchronized void close() {
            if (cluster != null) {
                cluster.close();
            }
        }
    }

    /** Returns a cluster with the test's manifests, which is in use until the cleanup runs. */
    static MyriadCluster acquire(MyriadTest test, Cleanup cleanup) {
        MyriadCluster.Builder builder = MyriadCluster.builder().serverOf(test);
        Shared shared = use(builder.startRequest());
        cleanup.add(() -> release(shared));
        MyriadCluster cluster = shared.running(builder);
        cluster.apply(test.manifests());
        return cluster;
    }

    private static synchronized Shared use(Request key) {
        Shared shared = CLUSTERS.computeIfAbsent(key, absent -> new Shared());
        shared.users++;
        return shared;
    }

    private static synchronized void release(Shared shared) {
        shared.users--;
        List<Shared> idle = CLUSTERS.values().stream().filter(each -> each.users == 0).toList();
        if (idle.size() > MAX_IDLE) {
            CLUSTERS.values().remove(idle.get(0));
            idle.get(0).close();
        }
    }
}

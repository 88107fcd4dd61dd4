package io.myriad.test;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** The system property from which fabric8 configures new clients. Of the clusters in use, the latest one has it. */
final class KubeconfigProperty {
    private static final String NAME = "kubeconfig";
    private static final Map<Object, String> VALUES = new LinkedHashMap<>();
    private static @Nullable String original;

    private KubeconfigProperty() {}

    /** Code that may create clients. */
    interface Action<T, E extends Throwable> {
        T run() throws E;
    }

    /** Points the property at a cluster until the cleanup runs. */
    static synchronized void set(MyriadCluster cluster, Cleanup cleanup) {
        String file = cluster.kubeconfigFile().toString();
        String previous = System.setProperty(NAME, file);
        if (VALUES.isEmpty()) {
            original = previous;
        }
        Object key = new Object();
        VALUES.put(key, file);
        cleanup.add(() -> unset(key));
    }

    /** Runs an action while no parallel test can point the property at another cluster. */
    static synchronized <T, E extends Throwable> T during(MyriadCluster cluster, Action<T, E> action) throws E {
        Cleanup cleanup = new Cleanup();
        set(cluster, cleanup);
        try {
            return action.run();
        } finally {
            cleanup.run();
        }
    }

    private static synchronized void unset(Object key) {
        VALUES.remove(key);
        String value = VALUES.values().stream().reduce((earlier, later) -> later).orElse(original);
        if (value == null) {
            System.clearProperty(NAME);
        } else {
            System.setProperty(NAME, value);
        }
    }
}

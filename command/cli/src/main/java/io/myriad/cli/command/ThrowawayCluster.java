package io.myriad.cli.command;

import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

/** The directory of a cluster that exists only while a command runs. It never enters the user's kubeconfig. */
public final class ThrowawayCluster {
    private ThrowawayCluster() {}

    /** What a command does with the cluster. */
    public interface Work<T> {
        T run(Cluster cluster, ClusterSettings settings) throws IOException, InterruptedException;
    }

    /**
     * Creates the directory without starting anything, and deletes it however the work ends.
     *
     * @param prefix the start of its name
     */
    public static <T> T use(String prefix, Map<Setting, String> values, Session session, Work<T> work)
            throws IOException, InterruptedException {
        Map<Setting, String> named = new HashMap<>(values);
        named.put(Setting.NAME, prefix + HexFormat.of().toHexDigits(session.random().nextInt()));
        ClusterSettings settings = ClusterSettings.resolve(named, Map.of(), Optional.empty());
        Clusters clusters = session.clusters();
        discardAbandoned(clusters, prefix);
        try (Clusters.Lock _ = clusters.lock(settings.name()); Undo undo = new Undo()) {
            undo.add(() -> clusters.deleteLockFile(settings.name()));
            clusters.requireSpace();
            // It is never marked as finished.
            Cluster cluster = clusters
                    .create(settings, clusters.directory(settings.name()).root().resolve("kubeconfig"),
                            session.random())
                    .cluster();
            undo.add(() -> clusters.delete(settings.name()));
            return work.run(cluster, settings);
        }
    }

    /** Deletes the clusters of commands that were killed. */
    private static void discardAbandoned(Clusters clusters, String prefix) throws IOException {
        for (String name : clusters.namesWithRemnants()) {
            if (name.startsWith(prefix)) {
                try (Clusters.Lock _ = clusters.lock(name)) {
                    if (clusters.directory(name).isRemnant()) {
                        clusters.discard(name);
                        clusters.deleteLockFile(name);
                    }
                } catch (UserError e) {
                    // Its command is still running.
                }
            }
        }
    }
}

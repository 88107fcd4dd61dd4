package io.myriad.cli.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.Map;

import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Turns a snapshot into the settings and files of a new local cluster. */
public record Clone(SnapshotFile snapshot) {
    /** Leaves room for a suffix within the length limit of a name. */
    private static final int NAME_LENGTH_MAX = 40;

    /** Returns the snapshot's settings, with a name that no cluster has: the original's, or one derived from it. */
    public ConfigFile settings(Clusters clusters) {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.putAll(snapshot.settings().settings());
        String original = settings.getOrDefault(Setting.NAME, Setting.NAME.defaultValue());
        String stem = original.substring(0, Math.min(original.length(), NAME_LENGTH_MAX)) + "-clone";
        String name = original;
        for (int number = 1; clusters.exists(name); number++) {
            name = number == 1 ? stem : stem + "-" + number;
        }
        settings.put(Setting.NAME, name);
        settings.put(Setting.KUBERNETES_VERSION, snapshot.kubernetesVersion().toString());
        return new ConfigFile(settings, snapshot.settings().extraFlags(), snapshot.settings().pools());
    }

    /** Writes the keys and the data that a new cluster with this many store members starts with. */
    public void extract(ClusterDirectory cluster, int members, Progress progress)
            throws IOException, InterruptedException {
        long needed = snapshot.dataBytes() + snapshot.compressedDataBytes() * members + Clusters.NEEDED_BYTES;
        long available = cluster.root().toFile().getUsableSpace();
        if (available < needed) {
            throw new UserError(cluster.root() + ": the clone needs " + (needed >> 20) + " MiB of disk space, but "
                    + (available >> 20) + " MiB are available; free some, or set MYRIAD_HOME to another disk");
        }
        snapshot.keys().copyKeysTo(cluster.pki());
        progress.step("Extracting " + snapshot.manifest().keys() + " keys", step -> {
            try (OutputStream out = Files.newOutputStream(cluster.initialSnapshot())) {
                snapshot.readData(step, (offset, chunk) -> out.write(chunk));
            }
            return "";
        });
    }
}

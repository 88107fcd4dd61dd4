package io.myriad.cli.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

import io.myriad.cli.installation.ClusterAccess;
import io.myriad.cli.installation.LocalInstallation;
import io.myriad.cli.keys.KeyObjects;
import io.myriad.control.client.ApiClient;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.EncryptionKeys;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Turns a snapshot into the settings and files of a new local cluster.
 *
 * @param connected whether the clone may contact the original's webhooks and nodes
 */
public record Clone(SnapshotFile snapshot, SourceOptions options, boolean connected) {
    private static final String ISOLATED = "isolated";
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
        return new ConfigFile(settings, flags(), snapshot.settings().pools());
    }

    private ExtraFlags flags() {
        ExtraFlags inherited = snapshot.settings().extraFlags().without(flag -> flag.name().equals(ISOLATED));
        return connected
                ? inherited
                : inherited.without(Clone::namesWebhook).plus(ServiceKind.APISERVER.key(),
                        new ExtraFlags.Flag(ISOLATED, "true"));
    }

    private static boolean namesWebhook(ExtraFlags.Flag flag) {
        return flag.name().contains("-webhook-") || flag.name().equals("authorization-config")
                || (flag.name().equals("authorization-mode") && flag.value().contains("Webhook"));
    }

    /** Proves that a new cluster can read the data, and gives it the keys for that. */
    public void prepareDecryption(Cluster cluster, Session session) throws IOException, InterruptedException {
        Decryption decryption = new Decryption(snapshot, options, session);
        ClusterAccess access = new LocalInstallation(session, ClusterState.read(cluster.directory()));
        if (cluster.extraFlags().has(ServiceKind.APISERVER.key(), ExtraFlags.ENCRYPTION)) {
            decryption.require(Files.readAllBytes(Path.of(access.flag(ServiceKind.APISERVER, ExtraFlags.ENCRYPTION)
                    .orElseThrow(() -> new UserError("--" + ExtraFlags.ENCRYPTION + " is empty")))),
                    access.storePrefix());
            return;
        }
        EncryptionKeys keys = decryption.offeredKeys();
        decryption.require(keys, access.storePrefix());
        cluster.directory().pki().createDirectories();
        keys.write(cluster.directory().pki().encryptionConfiguration());
    }

    /** Withdraws the original's credentials from the running clone, unless it has the original's keys. */
    public void finish(Cluster cluster) throws IOException, InterruptedException {
        if (!options.credentials()) {
            try (ApiClient client = AdminClients.of(cluster)) {
                new KeyObjects(client, cluster.directory().pki()).dropFormerCredentials();
            }
        }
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
        if (options.credentials()) {
            snapshot.keys().copyKeysTo(cluster.pki());
        }
        progress.step("Extracting " + snapshot.manifest().keys() + " keys", step -> {
            try (OutputStream out = Files.newOutputStream(cluster.initialSnapshot())) {
                snapshot.readData(step, (offset, chunk) -> out.write(chunk));
            }
            return "";
        });
    }
}

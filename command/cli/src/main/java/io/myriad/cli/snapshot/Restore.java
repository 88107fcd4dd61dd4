package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.Installation.Instance;
import io.myriad.cli.installation.StoreClient;
import io.myriad.files.FileErrors;
import io.myriad.files.TextFile;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.cluster.Upgrade;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.model.pool.PoolOwnership;
import io.myriad.store.api.Revisions;
import io.myriad.store.api.StatusResponse;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Restores a snapshot into a running installation. Every store member first builds the new data beside its current
 * data, and nothing is replaced until all have succeeded.
 *
 * @param clusterId the ID of the restored store, which keeps members with old and with new data apart; random, not 0
 * @param limit how long to wait for each restart
 * @param replacedKeys the directory below which the installation's keys are saved if the snapshot has others
 */
public record Restore(Installation installation, SnapshotFile snapshot, Progress progress, long clusterId,
        Duration limit, Path replacedKeys) {
    /** The first key of an EncryptionConfiguration, with which objects are written. */
    private static final Pattern ENCRYPTION_KEY = Pattern.compile("\\bsecret\"?\\s*:\\s*[\"']?([\\w+/=]+)");

    /** Restores the data and, if they differ, the keys. Returns whether the keys were replaced. */
    public boolean run() throws IOException, InterruptedException {
        Upgrade.require("the snapshot", snapshot.kubernetesVersion(), installation.kubernetesVersion());
        List<Instance> members = StoreClient.members(installation);
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            Pki pki = installation.pki(scratch.directory("before"));
            checkEncryption();
            boolean otherKeys = !pki.hasKeysOf(snapshot.keys());
            if (otherKeys) {
                Pki saved = new Pki(replacedKeys.resolve(Long.toHexString(clusterId)));
                pki.copyKeysTo(saved);
                progress.line("The snapshot has other keys. The current ones are saved in " + saved.directory());
            }
            restoreData(members, pki);
            if (otherKeys) {
                installation.replaceKeys(snapshot.keys(), progress, limit);
                if (!installation.hasPersistentData()) {
                    awaitReady();
                    restoreData(members, installation.pki(scratch.directory("after")));
                }
            }
            awaitReady();
            return otherKeys;
        }
    }

    private void checkEncryption() throws IOException, InterruptedException {
        for (ExtraFlags.Flag flag : snapshot.settings().extraFlags().of(ServiceKind.APISERVER.key())) {
            if (flag.name().equals(ExtraFlags.ENCRYPTION) && flag.namesInput()) {
                Matcher key = ENCRYPTION_KEY.matcher(TextFile.readAscii(Path.of(flag.value())));
                requireEncryptionKey(key.find() ? key.group(1) : "");
            }
        }
    }

    private void requireEncryptionKey(String key) throws IOException, InterruptedException {
        for (Instance server : installation.instances(ServiceKind.APISERVER)) {
            Optional<String> file = server.flag(ExtraFlags.ENCRYPTION);
            // Without its NUL characters, a file in UTF-16 is ASCII.
            if (file.isEmpty()
                    || !new String(installation.readFile(server, file.get()), UTF_8).replace("\0", "").contains(key)) {
                throw new UserError("the snapshot is encrypted with a key that " + server.name() + " does not have; add"
                        + " the keys of the snapshot's encryption configuration to its --" + ExtraFlags.ENCRYPTION
                        + ", or use 'myriad create cluster --from-snapshot'");
            }
        }
    }

    private void restoreData(List<Instance> members, Pki pki) throws IOException, InterruptedException {
        List<StoreClient> clients = new ArrayList<>();
        try {
            long revision = snapshot.manifest().revision();
            for (Instance member : members) {
                try {
                    clients.add(StoreClient.connect(installation, member, pki));
                    revision = Math.max(revision, clients.getLast().status().getHeader().getRevision());
                } catch (IOException e) {
                    throw refused(member.name(), e);
                }
            }
            // One at a time: a member that runs out of memory then leaves the quorum intact.
            for (StoreClient client : clients) {
                prepare(client, revision + Revisions.GAP, clients.size());
            }
            installation.expectStoreRestarts(members, "restore requested");
            clients.forEach(this::commit);
        } catch (IOException | RuntimeException | InterruptedException e) {
            abort(clients);
            throw e;
        } finally {
            clients.forEach(StoreClient::close);
        }
        progress.step("Waiting for the store to restart", step -> {
            for (Instance member : members) {
                Polling.until(member.name() + " does not serve the restored data", limit, () -> {
                    try (StoreClient client = StoreClient.connect(installation, member, pki)) {
                        StatusResponse status = client.status();
                        return status.getHeader().getClusterId() == clusterId && status.getLeader() != 0;
                    }
                });
            }
            retainNodes(members.getFirst(), pki);
            return "";
        });
    }

    /** Keeps the simulator from deleting the restored Nodes that the installation's pools do not have. */
    private void retainNodes(Instance member, Pki pki) throws InterruptedException {
        String prefix = installation.instances(ServiceKind.APISERVER).stream()
                .flatMap(server -> server.flag("etcd-prefix").stream()).findFirst().orElse("/registry");
        String key = String.join("/", "", prefix, "configmaps", PoolOwnership.NAMESPACE, PoolOwnership.NAME)
                .replaceAll("/+", "/");
        Polling.until(member.name() + " does not accept writes", limit, () -> {
            try (StoreClient client = StoreClient.connect(installation, member, pki)) {
                client.delete(key);
                return true;
            }
        });
    }

    private void prepare(StoreClient member, long revision, int members) throws IOException, InterruptedException {
        progress.step("Loading the snapshot into " + member.name(), step -> {
            try {
                snapshot.readData(step,
                        (offset, chunk) -> member.upload(clusterId, snapshot.dataBytes(), offset, chunk));
                step.detail("(importing)");
                member.prepare(clusterId, revision, members);
                return "";
            } catch (IOException e) {
                throw refused(member.name(), e);
            }
        });
    }

    private static UserError refused(String member, IOException cause) {
        return new UserError("nothing was restored, because " + member + " cannot take the snapshot ("
                + FileErrors.describe(cause) + "); " + StoreClient.remedy(cause), cause);
    }

    /** A member restarts right after a commit, so its response may be lost: the wait that follows decides. */
    private void commit(StoreClient member) {
        boolean interrupted = Thread.interrupted(); // An interrupt must not leave only some members restored.
        try {
            member.commit(clusterId);
        } catch (IOException e) {
            progress.line(member.name() + " did not confirm the restore (" + e.getMessage()
                    + "); repeat the command if it keeps its old data.");
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void abort(List<StoreClient> members) {
        boolean interrupted = Thread.interrupted(); // An interrupt would cancel these calls too.
        for (StoreClient member : members) {
            try {
                member.abort(clusterId);
            } catch (IOException e) {
                // The member deletes the files at its next start or restore.
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitReady() throws IOException, InterruptedException {
        installation.awaitReady("the snapshot is restored", progress, limit);
    }
}

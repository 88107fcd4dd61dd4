package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;

import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.Installation.Instance;
import io.myriad.cli.installation.StoreClient;
import io.myriad.cli.keys.Administrator;
import io.myriad.cli.keys.EncryptionRollout;
import io.myriad.cli.keys.KeyObjects;
import io.myriad.control.client.ApiClient;
import io.myriad.files.FileErrors;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.CaRotation;
import io.myriad.local.cluster.EncryptionKeys;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.cluster.Upgrade;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.model.pool.PoolOwnership;
import io.myriad.store.api.Revisions;
import io.myriad.store.api.StatusResponse;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Restores a snapshot into a running installation. Every store member first builds the new data beside its current
 * data, and nothing is replaced until all have succeeded.
 *
 * @param clusterId the ID of the restored store, which keeps members with old and with new data apart; random, not 0
 * @param limit how long to wait for each restart
 */
public record Restore(Installation installation, SnapshotFile snapshot, SourceOptions options, Session session,
        long clusterId, Duration limit) {
    /** A member may be restarting, as after an interrupted restore. */
    private static final Duration RESPONSE_LIMIT = Duration.ofMinutes(1);

    /** Restores the data and, on request, the keys. Returns a sentence about the keys, or nothing if they are the same. */
    public String run() throws IOException, InterruptedException {
        Upgrade.require("the snapshot", snapshot.kubernetesVersion(), installation.kubernetesVersion());
        List<Instance> members = StoreClient.members(installation);
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            Pki pki = installation.pki(scratch.directory("pki"));
            boolean otherKeys = !pki.hasKeysOf(snapshot.keys());
            boolean replacesKeys = otherKeys && options.credentials();
            if (replacesKeys && CaRotation.read(pki).isPresent()) {
                throw new UserError("the CAs are being rotated; finish that before " + SourceOptions.CREDENTIALS);
            }
            prepareDecryption(pki);
            if (replacesKeys) {
                Pki saved = new Pki(
                        session.clusters().home().resolve("replaced-keys").resolve(Long.toHexString(clusterId)));
                pki.copyKeysTo(saved);
                progress().line("The snapshot has other keys. The current ones are saved in " + saved.directory());
            }
            restoreData(members, pki);
            if (replacesKeys) {
                installation.replaceKeys(snapshot.keys(), limit);
                installation.pki(pki.directory());
                if (!installation.hasPersistentData()) {
                    awaitReady();
                    restoreData(members, pki);
                }
            }
            awaitReady();
            repairCredentials(pki, otherKeys && !replacesKeys);
            return replacesKeys
                    ? " It now has the snapshot's keys, so copies of its kubeconfig need renewing."
                    : otherKeys
                            ? " It keeps its own keys: the kubeconfigs, nodes and tokens of the snapshot's time are not valid."
                                    + " To reinstate them, repeat the command with " + SourceOptions.CREDENTIALS + "."
                            : "";
        }
    }

    private Progress progress() {
        return session.progress();
    }

    /** Proves that the API servers will be able to read the data, and only then gives them the keys that they lack. */
    private void prepareDecryption(Pki pki) throws IOException, InterruptedException {
        Decryption decryption = new Decryption(snapshot, options, session);
        if (!installation.managesEncryption() || Files.notExists(pki.encryptionConfiguration())) {
            requireOwnConfigurations(decryption);
            return;
        }
        EncryptionRollout rollout = new EncryptionRollout(installation, pki, progress(), limit);
        EncryptionKeys own = rollout.current();
        EncryptionKeys offered = decryption.offeredKeys();
        EncryptionKeys all = own.decryptingWith(offered.keys());
        decryption.require(all, installation.storePrefix());
        if (!all.equals(own)) {
            rollout.apply("Adding the snapshot's encryption keys", all);
        }
        if (!own.encrypts() && offered.encrypts()) {
            rollout.apply("Enabling encryption at rest", all.encryptingWith(offered.keys().getFirst()));
        }
    }

    private void requireOwnConfigurations(Decryption decryption) throws IOException, InterruptedException {
        Set<Optional<ByteString>> configurations = new HashSet<>();
        for (Instance server : installation.instances(ServiceKind.APISERVER)) {
            Optional<String> file = server.flag(ExtraFlags.ENCRYPTION);
            configurations.add(file.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ByteString.copyFrom(installation.readFile(server, file.get()))));
        }
        for (Optional<ByteString> configuration : configurations) {
            if (configuration.isPresent()) {
                decryption.require(configuration.get().toByteArray(), installation.storePrefix());
            } else {
                decryption.require(EncryptionKeys.NONE, installation.storePrefix());
            }
        }
    }

    /** Whether the snapshot binds another administrator than the installation's, who may have been revoked. */
    private boolean hasOtherAdministrator(Pki pki) throws IOException {
        return Files.exists(pki.adminGroupFile()) && (Files.notExists(snapshot.keys().adminGroupFile())
                || !snapshot.keys().adminGroup().equals(pki.adminGroup()));
    }

    private void repairCredentials(Pki pki, boolean foreign) throws IOException, InterruptedException {
        if (Files.exists(pki.adminGroupFile())) {
            Administrator.await(installation, pki, limit);
        }
        if (foreign) {
            progress().step("Withdrawing the snapshot's credentials", _ -> {
                try (ApiClient client = installation.client(pki)) {
                    new KeyObjects(client, pki).dropFormerCredentials();
                }
                return "";
            });
        }
    }

    private void restoreData(List<Instance> members, Pki pki) throws IOException, InterruptedException {
        List<StoreClient> clients = new ArrayList<>();
        try {
            long revision = snapshot.manifest().revision();
            for (Instance member : members) {
                try {
                    awaitResponse(member, pki);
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
        progress().step("Waiting for the store to restart", step -> {
            for (Instance member : members) {
                Polling.until(member.name() + " does not serve the restored data", limit, () -> {
                    try (StoreClient client = StoreClient.connect(installation, member, pki)) {
                        StatusResponse status = client.status();
                        return status.getHeader().getClusterId() == clusterId && status.getLeader() != 0;
                    }
                });
            }
            // Without this record, the simulator retains the restored Nodes that the installation's pools do not have.
            delete(members.getFirst(), pki, "/configmaps/" + PoolOwnership.NAMESPACE + "/" + PoolOwnership.NAME);
            if (hasOtherAdministrator(pki)) {
                delete(members.getFirst(), pki, "/clusterrolebindings/" + Administrator.BINDING);
            }
            return "";
        });
    }

    private void awaitResponse(Instance member, Pki pki) throws InterruptedException {
        Polling.until("nothing was restored, because " + member.name() + " does not respond",
                Comparators.min(limit, RESPONSE_LIMIT), () -> {
                    try (StoreClient client = StoreClient.connect(installation, member, pki)) {
                        return client.status().hasHeader();
                    }
                });
    }

    private void delete(Instance member, Pki pki, String object) throws InterruptedException {
        String key = installation.storePrefix() + object;
        Polling.until(member.name() + " does not accept writes", limit, () -> {
            try (StoreClient client = StoreClient.connect(installation, member, pki)) {
                client.delete(key);
                return true;
            }
        });
    }

    private void prepare(StoreClient member, long revision, int members) throws IOException, InterruptedException {
        progress().step("Loading the snapshot into " + member.name(), step -> {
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
            progress().line(member.name() + " did not confirm the restore (" + e.getMessage()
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
        installation.awaitReady("the snapshot is restored", progress(), limit);
    }
}

package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

import com.google.common.collect.Comparators;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.cli.command.Version;
import io.myriad.cli.installation.ClusterAccess;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.files.FileErrors;
import io.myriad.local.lifecycle.Session;

/**
 * Saves a snapshot whenever the newest one is older than an interval, and records its time in the Lease
 * {@code kube-system/myriad-backup}, from which the API servers' metrics come.
 *
 * @param keep the number of backups to keep
 */
record BackupSchedule(BackupDirectory backups, Duration interval, int keep, List<String> recipients, Session session) {
    private static final Duration FIRST_RETRY = Duration.ofSeconds(10);
    /** The Lease is written this often, since a restore replaces it with an older one. */
    private static final Duration RECORD_INTERVAL = Duration.ofMinutes(5);
    private static final ApiPath LEASE = ApiPath.of(Resources.LEASES).in("kube-system").named("myriad-backup");

    /** Opens the cluster again for each attempt, since its members and keys may have changed. */
    interface Source {
        ClusterAccess open() throws IOException;
    }

    /** Runs until it is interrupted. After a failure it tries again, less and less often. */
    void run(Source source) throws InterruptedException {
        Duration retry = FIRST_RETRY;
        while (true) {
            Duration pause;
            try {
                pause = Comparators.min(attempt(source.open()), RECORD_INTERVAL);
                retry = FIRST_RETRY;
            } catch (IOException | RuntimeException e) {
                pause = Comparators.min(retry, interval);
                retry = Comparators.min(retry.multipliedBy(2), Duration.ofHours(1));
                log("ERROR", (e instanceof IOException io ? FileErrors.describe(io) : e.getMessage())
                        + "; trying again in " + pause.toSeconds() + " s");
            }
            Thread.sleep(pause);
        }
    }

    /** Saves a backup if one is due, and returns the time until the next. */
    private Duration attempt(ClusterAccess cluster) throws IOException, InterruptedException {
        Files.createDirectories(backups.directory());
        Instant now = session.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        Instant newest = backups.list(now).isEmpty() ? Instant.EPOCH : backups.list(now).lastKey();
        if (!newest.plus(interval).isAfter(now)) {
            Path file = backups.file(now, !recipients.isEmpty());
            SnapshotManifest saved = new Backup(cluster, new Backup.Options(recipients, false, true),
                    session.progress(),
                    Version.number(), session.clock()).save(file);
            backups.complete(file, keep, now);
            log("INFO", "Saved revision " + saved.revision() + " as " + file);
            newest = now;
        }
        record(cluster, newest);
        return Duration.between(session.clock().instant(), newest.plus(interval));
    }

    private void record(ClusterAccess cluster, Instant saved) throws IOException, InterruptedException {
        ObjectNode lease = JsonNodes.FACTORY.objectNode().put("apiVersion", "coordination.k8s.io/v1").put("kind",
                "Lease");
        lease.putObject("metadata").put("name", LEASE.name());
        lease.putObject("spec").put("leaseDurationSeconds", interval.toSeconds()).put("renewTime",
                saved.toString().replace("Z", ".000000Z"));
        try (ScratchDirectory scratch = ScratchDirectory.create();
                ApiClient client = cluster.client(cluster.pki(scratch.path()))) {
            client.apply(LEASE, "myriad", true, lease);
        }
    }

    /** Removes the record of a schedule that has ended. */
    static void forget(ApiClient client) {
        if (client.find(LEASE) != null) {
            client.delete(LEASE, DeleteOptions.DEFAULT);
        }
    }

    private void log(String level, String message) {
        session.progress()
                .line(session.clock().instant().truncatedTo(ChronoUnit.MILLIS) + " " + level + " backup " + message);
    }
}

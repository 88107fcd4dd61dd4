package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.cli.archive.ZipArchive;
import io.myriad.cli.installation.ClusterAccess;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.StoreClient;
import io.myriad.files.FileErrors;
import io.myriad.files.TextFile;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.EncryptionKeys;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.store.api.RangeResponse;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Saves a snapshot of a running installation.
 *
 * @param version the version of this command
 */
public record Backup(ClusterAccess installation, Options options, Progress progress, String version,
        InstantSource clock) {
    /**
     * The protection and the contents of an archive.
     *
     * @param recipients the public keys for which it is encrypted; none for a plain archive
     * @param encryptionKeys whether a plain archive has the keys for encryption at rest, as an encrypted one always does
     * @param needsQuorum whether it must have the latest writes
     */
    public record Options(List<String> recipients, boolean encryptionKeys, boolean needsQuorum) {
        boolean includesKeys() {
            return encryptionKeys || !recipients.isEmpty();
        }
    }

    /** A connected member, and the keys that it had then. */
    private record Source(StoreClient member, RangeResponse count) {}

    /** Writes the file, which includes every write that was acknowledged before this call. */
    public SnapshotManifest save(Path file) throws IOException, InterruptedException {
        List<Installation.Instance> members = StoreClient.members(installation);
        try (ZipArchive archive = ZipArchive.create(file, options.recipients);
                ScratchDirectory scratch = ScratchDirectory.create()) {
            Pki pki = installation.pki(scratch.directory("pki"));
            Source source = choose(members, pki);
            try (StoreClient member = source.member()) {
                SnapshotManifest manifest = new SnapshotManifest(version,
                        clock.instant().truncatedTo(ChronoUnit.SECONDS), installation.description(),
                        source.count().getHeader().getRevision(), source.count().getCount());
                archive.add(SnapshotFile.MANIFEST, manifest.toJson());
                addKeysAndSettings(archive, pki, new ClusterDirectory(scratch.directory("cluster")));
                progress.replacing(file);
                progress.step("Saving " + manifest.keys() + " keys of " + installation.description(), step -> {
                    addData(archive, member, step);
                    archive.finish();
                    return "";
                });
                return manifest;
            }
        }
    }

    /** Prefers a member that has a quorum, but the data of a cluster that has lost it is worth saving too. */
    private Source choose(List<Installation.Instance> members, Pki pki) throws InterruptedException {
        String failure = "";
        for (boolean linearizable : options.needsQuorum ? List.of(true) : List.of(true, false)) {
            for (Installation.Instance instance : members) {
                StoreClient member = null;
                try {
                    member = StoreClient.connect(installation, instance, pki);
                    Source source = new Source(member, member.count(linearizable));
                    if (!linearizable) {
                        progress.line("The store has no quorum, so the snapshot may lack the latest writes.");
                    }
                    return source;
                } catch (IOException e) {
                    failure = instance.name() + ": " + FileErrors.describe(e);
                    if (member != null) {
                        member.close();
                    }
                }
            }
        }
        throw new UserError("no store member of " + installation.description() + " can be reached (" + failure
                + "); start one, and repeat the command");
    }

    private void addKeysAndSettings(ZipArchive archive, Pki pki, ClusterDirectory files)
            throws IOException, InterruptedException {
        pki.copyKeysTo(files.pki());
        ConfigFile settings = installation.exportSettings(files);
        List<ExtraFlags.Flag> own = settings.extraFlags().of(ServiceKind.APISERVER.key()).stream()
                .filter(flag -> flag.name().equals(ExtraFlags.ENCRYPTION) && flag.namesInput()).toList();
        boolean managed = Files.exists(pki.encryptionConfiguration())
                && !TextFile.read(pki.encryptionConfiguration()).equals(EncryptionKeys.NONE.text());
        if (options.includesKeys() && managed) {
            Files.copy(pki.encryptionConfiguration(), files.pki().encryptionConfiguration());
        } else if (!options.includesKeys() && (managed || !own.isEmpty())) {
            for (ExtraFlags.Flag flag : own) {
                Files.delete(files.root().resolve(flag.value()));
            }
            settings = new ConfigFile(settings.settings(),
                    settings.extraFlags().without(flag -> flag.name().startsWith(ExtraFlags.ENCRYPTION)),
                    settings.pools());
            progress.line("The archive lacks the keys for encryption at rest. Keep them elsewhere for a restore.");
        }
        Files.writeString(files.state(), settings.text());
        try (Stream<Path> all = Files.walk(files.root())) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                archive.add(files.relative(file), Files.readAllBytes(file));
            }
        }
    }

    private static void addData(ZipArchive archive, StoreClient member, Progress.Step step) {
        archive.begin(SnapshotFile.DATA);
        AtomicLong received = new AtomicLong();
        TrailerCheck check = new TrailerCheck();
        try {
            member.download((part, remainingBytes) -> {
                archive.append(part);
                check.add(part);
                step.bytes(received.addAndGet(part.length), received.get() + remainingBytes);
            });
            if (!check.matches()) {
                throw new IOException("its SHA-256 does not match");
            }
        } catch (IOException e) {
            throw new UserError(member.name() + " cannot send a snapshot (" + e.getMessage()
                    + "); " + StoreClient.remedy(e), e);
        }
    }
}

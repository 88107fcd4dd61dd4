package io.myriad.cli.snapshot;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

import org.jspecify.annotations.Nullable;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.archive.Age;
import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * An open snapshot: a ZIP file with {@value #MANIFEST}, the store's data as the etcd snapshot {@value #DATA}, the keys
 * in {@code pki/}, and the settings of a clone in {@code cluster.yaml} with the files that they name. Everything but
 * the data is extracted to a scratch directory.
 */
public final class SnapshotFile implements AutoCloseable {
    static final String MANIFEST = "snapshot.json";
    static final String DATA = "store.db";
    private static final int FILES_MAX = 1_000;
    /** The limit for all files but the data, together. */
    private static final int SMALL_BYTES_MAX = 64 << 20;
    /** A size that is below the store's default limit for a request. */
    private static final int CHUNK_BYTES = 256 << 10;
    private static final byte[] ZIP_MAGIC = {'P', 'K', 3, 4};
    private static final byte[] BOLT_MAGIC = {(byte) 0xed, (byte) 0xda, 0x0c, (byte) 0xed};
    private static final int BOLT_MAGIC_OFFSET = 16;

    private final Path file;
    private final ZipFile zip;
    private final ScratchDirectory scratch;
    private final SnapshotManifest manifest;
    private final ZipEntry data;
    private final ConfigFile settings;

    /** Receives the data in order. */
    public interface Sink {
        void accept(long offset, byte[] chunk) throws IOException;
    }

    private SnapshotFile(Path file, ZipFile zip, ScratchDirectory scratch, String ownVersion) throws IOException {
        this.file = file;
        this.zip = zip;
        this.scratch = scratch;
        ZipEntry description = zip.getEntry(MANIFEST);
        if (description == null) {
            throw notASnapshot(file);
        }
        try {
            manifest = SnapshotManifest.parse(read(description, SMALL_BYTES_MAX), file, ownVersion);
        } catch (IOException e) {
            throw damaged(file, e.getMessage());
        }
        data = Optional.ofNullable(zip.getEntry(DATA)).orElseThrow(() -> damaged(file, "no " + DATA));
        extract();
        settings = readSettings();
        checkKeys();
    }

    /**
     * Opens a snapshot, and checks everything but its data.
     *
     * @param ownVersion the version of this command
     * @throws UserError if the file is not a snapshot that this version can use
     */
    public static SnapshotFile open(Path file, String ownVersion) throws IOException {
        return open(file, Optional.empty(), ownVersion);
    }

    /** Opens a snapshot that may be encrypted, given the file with the private key for that case. */
    public static SnapshotFile open(Path file, Optional<Path> identity, String ownVersion) throws IOException {
        if (!Files.isRegularFile(file) || !Age.isEncrypted(file)) {
            return open(file, openZip(file, file), ownVersion);
        }
        // An open file stays readable after its deletion.
        try (ScratchDirectory plain = ScratchDirectory.create()) {
            Path decrypted = plain.path().resolve("snapshot.zip");
            Age.decrypt(file, identity.orElseThrow(() -> new UserError(
                    file + " is encrypted; name the file with its private key with " + SourceOptions.IDENTITY)),
                    decrypted);
            return open(file, openZip(decrypted, file), ownVersion);
        }
    }

    private static SnapshotFile open(Path file, ZipFile zip, String ownVersion) throws IOException {
        ScratchDirectory scratch = null;
        try {
            scratch = ScratchDirectory.create();
            return new SnapshotFile(file, zip, scratch, ownVersion);
        } catch (IOException | RuntimeException e) {
            try (ZipFile _ = zip; ScratchDirectory _ = scratch) {
                throw e;
            }
        }
    }

    private static ZipFile openZip(Path plain, Path file) throws IOException {
        if (Files.exists(plain) && !Files.isRegularFile(plain)) {
            throw notASnapshot(file);
        }
        byte[] start;
        try (InputStream in = Files.newInputStream(plain)) {
            start = Arrays.copyOf(in.readNBytes(BOLT_MAGIC_OFFSET + BOLT_MAGIC.length),
                    BOLT_MAGIC_OFFSET + BOLT_MAGIC.length);
        }
        if (Arrays.equals(start, BOLT_MAGIC_OFFSET, start.length, BOLT_MAGIC, 0, BOLT_MAGIC.length)) {
            throw new UserError(file + " is a bare etcd snapshot, which has no keys and may be a live cluster's whose"
                    + " nodes and webhooks Myriad would contact; make a safe copy with"
                    + " 'myriad create cluster --from " + file + "'");
        }
        if (!Arrays.equals(start, 0, ZIP_MAGIC.length, ZIP_MAGIC, 0, ZIP_MAGIC.length)) {
            throw notASnapshot(file);
        }
        try {
            return new ZipFile(plain.toFile());
        } catch (ZipException | EOFException e) {
            throw new UserError(file + " is truncated or damaged; copy it again, or use another snapshot", e);
        }
    }

    private static UserError notASnapshot(Path file) {
        return new UserError(file + " is not a snapshot; use a file that 'myriad snapshot save' has written");
    }

    private static UserError damaged(Path file, @Nullable String cause) {
        return new UserError(file + " is damaged (" + cause + "); copy it again, or use another snapshot");
    }

    private byte[] read(ZipEntry entry, int limit) {
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            byte[] content = in.readNBytes(limit + 1);
            if (content.length > limit) {
                throw new IOException(entry.getName() + " is too large");
            }
            check(entry, in);
            return content;
        } catch (IOException e) {
            throw damaged(file, e.getMessage());
        }
    }

    /** {@link ZipFile} does not verify checksums. */
    private static void check(ZipEntry entry, CheckedInputStream read) throws ZipException {
        if (read.getChecksum().getValue() != entry.getCrc()) {
            throw new ZipException("checksum mismatch in " + entry.getName());
        }
    }

    private void extract() throws IOException {
        if (zip.size() > FILES_MAX) {
            throw damaged(file, "more than " + FILES_MAX + " files");
        }
        int left = SMALL_BYTES_MAX;
        for (ZipEntry entry : Collections.list(zip.entries())) {
            if (!entry.isDirectory() && !entry.getName().equals(DATA)) {
                Path target = inside(entry.getName());
                byte[] content = read(entry, left);
                left -= content.length;
                Files.createDirectories(target.resolveSibling(""));
                Files.write(target, content);
            }
        }
    }

    /** Resolves a path of the snapshot, which must not lead to other files of this machine. */
    private Path inside(String name) {
        Path path = name.indexOf(0) < 0 ? scratch.path().resolve(name).normalize() : scratch.path();
        if (!path.startsWith(scratch.path()) || path.equals(scratch.path())) {
            throw damaged(file, "the path " + name + " leads outside");
        }
        return path;
    }

    private ConfigFile readSettings() {
        ConfigFile config;
        try {
            config = ConfigFile.read(directory().state());
        } catch (UserError e) {
            throw damaged(file, withoutScratch(e));
        }
        config.settings().forEach((setting, value) -> {
            if (setting.isFile() && !value.isEmpty()) {
                inside(value);
            }
        });
        ExtraFlags.SERVICES.stream().flatMap(service -> config.extraFlags().of(service).stream())
                .filter(flag -> flag.namesInput() || flag.namesOutput()).forEach(flag -> inside(flag.value()));
        return config;
    }

    private void checkKeys() {
        try {
            keys().checkKeys();
        } catch (IOException e) {
            throw damaged(file, withoutScratch(e));
        }
    }

    private String withoutScratch(Exception failure) {
        return String.valueOf(failure.getMessage()).replace(scratch.path() + "/", "");
    }

    private ClusterDirectory directory() {
        return new ClusterDirectory(scratch.path());
    }

    public SnapshotManifest manifest() {
        return manifest;
    }

    /** Returns the CAs and the service account key. */
    public Pki keys() {
        return directory().pki();
    }

    /** Returns the settings of a clone. Their files exist until this snapshot is closed. */
    public ConfigFile settings() {
        return settings;
    }

    /** Returns the size of the store's data. */
    public long dataBytes() {
        return data.getSize();
    }

    /** Returns the compressed size of the store's data, as an estimate of the space that a member needs for it. */
    long compressedDataBytes() {
        return data.getCompressedSize();
    }

    /**
     * Reads the store's data, and shows the progress. It is valid only if this returns normally.
     *
     * @throws UserError if it is damaged
     */
    public void readData(Progress.Step step, Sink sink) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(data), new CRC32())) {
            long offset = 0;
            for (byte[] chunk = in.readNBytes(CHUNK_BYTES); chunk.length > 0; chunk = in.readNBytes(CHUNK_BYTES)) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException();
                }
                if (offset + chunk.length > data.getSize()) {
                    throw new ZipException("size mismatch in " + DATA);
                }
                sink.accept(offset, chunk);
                offset += chunk.length;
                step.bytes(offset, data.getSize());
            }
            check(data, in);
        } catch (ZipException | EOFException e) {
            throw damaged(file, e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        try (ZipFile _ = zip) {
            scratch.close();
        }
    }

    /** Returns the version of Kubernetes that has written the data. */
    public KubernetesVersion kubernetesVersion() {
        return KubernetesVersion.find(settings().settings().getOrDefault(Setting.KUBERNETES_VERSION, ""))
                .orElse(Cluster.UNRECORDED_VERSION);
    }
}

package io.myriad.cli.snapshot;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.cli.archive.ZipArchive;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.Pki;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class SnapshotFileTest {
    private static final SourceOptions NO_OPTIONS = new SourceOptions(Optional.empty(), false, Optional.empty(), false);
    private static final String VERSION = "0.3.0";
    private static final String CONFIG = "apiVersion: config.myriad.io/v1alpha1\nkind: Cluster\n";
    private static final Map<String, byte[]> KEYS = new TreeMap<>();

    @TempDir
    Path directory;
    private final Map<String, byte[]> entries = new LinkedHashMap<>();
    private final byte[] data = new byte[600_000];

    @BeforeAll
    static void generateKeys(@TempDir Path keys) throws IOException {
        Pki pki = new Pki(keys);
        pki.ensureServices(new Pki.Request(List.of(), List.of(), "https://localhost", "test"), InstantSource.system());
        for (Path file : pki.keyFiles()) {
            KEYS.put("pki/" + keys.relativize(file), Files.readAllBytes(file));
        }
    }

    @BeforeEach
    void describeAValidSnapshot() {
        new Random(1).nextBytes(data);
        entries.put(SnapshotFile.MANIFEST, manifest(VERSION));
        entries.put("cluster.yaml", (CONFIG + "name: big\nnodes: 7\n").getBytes(UTF_8));
        entries.putAll(KEYS);
        entries.put(SnapshotFile.DATA, data);
    }

    @Test
    void readsWhatWasWrittenAndLeavesNoKeysBehind() throws Exception {
        Path file = write();
        Path keys;
        try (SnapshotFile snapshot = SnapshotFile.open(file, "0.10.0")) {
            keys = snapshot.keys().directory();
            assertThat(snapshot.manifest().revision()).isEqualTo(42);
            assertThat(snapshot.settings().settings()).containsEntry(Setting.NODES, "7");
            assertThat(read(snapshot)).isEqualTo(data);
        }
        assertThat(keys).doesNotExist();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }

    @Test
    void aCloneGetsANameThatIsFree() throws IOException {
        Clusters clusters = Clusters.of(Map.of("MYRIAD_HOME", directory.toString()));
        try (SnapshotFile snapshot = SnapshotFile.open(write(), VERSION)) {
            for (String expected : List.of("big", "big-clone", "big-clone-2")) {
                assertThat(new Clone(snapshot, NO_OPTIONS, false).settings(clusters).settings())
                        .containsEntry(Setting.NAME, expected);
                Files.createDirectories(clusters.directory(expected).root());
            }
        }
    }

    @Test
    void rejectsAFileThatIsTruncatedAnywhere() throws IOException {
        byte[] whole = Files.readAllBytes(write());
        for (int length : new int[]{4, 30, 1_000, whole.length / 2, whole.length - 1}) {
            assertRejected(Files.write(directory.resolve("cut.zip"), Arrays.copyOf(whole, length)),
                    "is truncated or damaged; copy it again");
        }
    }

    @Test
    void noticesAnyChangedByte() throws IOException {
        byte[] whole = Files.readAllBytes(write());
        Random random = new Random(2);
        for (int i = 0; i < 200; i++) {
            byte[] changed = whole.clone();
            // Mostly the small files and the central directory, which have all the structure.
            int at = switch (i % 3) {
                case 0 -> random.nextInt(3_000);
                case 1 -> whole.length - 1 - random.nextInt(800);
                default -> random.nextInt(whole.length);
            };
            changed[at] ^= (byte) (1 + random.nextInt(255));
            try (SnapshotFile snapshot = SnapshotFile.open(Files.write(directory.resolve("changed.zip"), changed),
                    VERSION)) {
                assertThat(read(snapshot)).as("byte %d is not part of any content", at).isEqualTo(data);
                assertThat(snapshot.manifest().revision()).isEqualTo(42);
            } catch (UserError e) {
                assertThat(e.getMessage()).as("byte %d", at).contains("changed.zip is ");
            }
        }
    }

    @Test
    void saysWhatOtherFilesAre() throws IOException {
        byte[] etcd = new byte[4096];
        ByteBuffer.wrap(etcd).order(ByteOrder.LITTLE_ENDIAN).putInt(16, 0xED0CDAED);
        assertRejected(Files.write(directory.resolve("etcd.db"), etcd), "is a bare etcd snapshot");
        assertRejected(Files.writeString(directory.resolve("text"), "kind: Pod"), "is not a snapshot");
        assertRejected(Files.createFile(directory.resolve("empty")), "is not a snapshot");
        assertRejected(directory, "is not a snapshot");
        entries.remove(SnapshotFile.MANIFEST);
        assertRejected(write(), "is not a snapshot");
    }

    @Test
    void rejectsASnapshotOfANewerVersionOrFormat() {
        entries.put(SnapshotFile.MANIFEST, manifest("0.10.0"));
        assertRejected(write(), "was saved by Myriad 0.10.0, and this is 0.3.0; use that version or a later one");
        entries.put(SnapshotFile.MANIFEST, new String(manifest(VERSION), UTF_8).replace("/v1", "/v2").getBytes(UTF_8));
        assertRejected(write(), "use that version or a later one");
    }

    @Test
    void namesNoOtherFilesOfThisMachine() {
        for (String setting : List.of("behavior: /etc/hostname", "scheduling: ../other.yaml",
                "extraFlags: {apiserver: [--audit-log-path=~/.profile]}")) {
            entries.put("cluster.yaml", (CONFIG + setting).getBytes(UTF_8));
            assertRejected(write(), "leads outside");
        }
        entries.put("cluster.yaml", CONFIG.getBytes(UTF_8));
        entries.put("../escaped", new byte[1]);
        assertRejected(write(), "the path ../escaped leads outside");
    }

    @Test
    void needsAllKeys() {
        entries.remove("pki/etcd/ca.key");
        assertRejected(write(), "is damaged (pki/etcd/ca.key");
    }

    @Test
    void anArchiveThatIsNotFinishedLeavesTheEarlierOne() throws IOException {
        Path file = Files.writeString(directory.resolve("backup.zip"), "earlier");
        try (ZipArchive archive = ZipArchive.create(file)) {
            archive.add("part", data);
        }
        assertThat(file).hasContent("earlier");
        assertThat(directory.toFile().list()).containsExactly("backup.zip");
        assertThatThrownBy(() -> ZipArchive.create(directory.resolve("missing/backup.zip")))
                .hasMessage("cannot write to " + directory.resolve("missing")
                        + ": no such file or directory; name a file in another directory");
    }

    private static byte[] manifest(String version) {
        return new SnapshotManifest(version, Instant.EPOCH, "cluster 'big'", 42, 3).toJson();
    }

    private Path write() {
        Path file = directory.resolve("backup.zip");
        try (ZipArchive archive = ZipArchive.create(file)) {
            entries.forEach(archive::add);
            archive.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }

    private static byte[] read(SnapshotFile snapshot) throws IOException {
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream());
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        try {
            return new Progress(new Terminal(silent, silent, false, false)).step("Reading", step -> {
                snapshot.readData(step, (offset, chunk) -> read.write(chunk));
                return read.toByteArray();
            });
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void assertRejected(Path file, String message) {
        assertThatThrownBy(() -> SnapshotFile.open(file, VERSION).close()).isInstanceOf(UserError.class)
                .hasMessageStartingWith(file + " ").hasMessageContaining(message).message().hasLineCount(1);
    }
}

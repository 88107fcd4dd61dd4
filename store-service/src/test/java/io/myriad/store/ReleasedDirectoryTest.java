package io.myriad.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.api.DefragmentRequest;
import io.myriad.store.api.HashKVRequest;
import io.myriad.store.api.LeaseLeasesRequest;
import io.myriad.store.api.LeaseTimeToLiveRequest;
import io.myriad.store.api.upgrade.UpgradeGrpc;
import io.myriad.store.api.upgrade.UpgradeRequest;
import io.myriad.store.api.upgrade.UpgradeStatus;
import io.myriad.store.disk.DurableFile;

import static io.myriad.store.Requests.bytes;
import static io.myriad.store.Requests.get;
import static io.myriad.store.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A data directory that commit e4371860 wrote opens whole. It has a checkpoint, a log that goes on after it, a compaction, a
 * lease, and a user with a role; the checksum over the keys' history is the one that version gave.
 */
final class ReleasedDirectoryTest {
    private static final long REVISION = 188;
    private static final int CHECKSUM = (int) 2860211216L;

    @TempDir
    Path directory = Path.of("");

    @Test
    void whatThatVersionStoredIsAllThere() throws IOException {
        unpack("/released/data-directory.zip", directory);
        for (int start = 0; start < 2; start++) {
            try (TestStore store = TestStore.start(directory)) {
                var checksum = store.maintenance().hashKV(HashKVRequest.newBuilder().setRevision(REVISION).build());
                assertThat(checksum.getCompactRevision()).isEqualTo(15);
                assertThat(checksum.getHash()).isEqualTo(CHECKSUM);
                long lease = store.lease().leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeases(0).getID();
                assertThat(store.lease()
                        .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build())
                        .getKeysList()).containsExactly(bytes("leased"));
                assertThat(store.kv().put(put("next", "1")).getHeader().getRevision()).isEqualTo(REVISION + 1 + start);
                assertThat(store.kv().range(get("changed")).getKvs(0).getVersion()).isEqualTo(3);
            }
        }
    }

    @Test
    void theFormatChangesOnlyWhenTheUpgradeIsFinalized() throws IOException {
        unpack("/released/data-directory.zip", directory);
        Path identity = directory.resolve("member.properties");
        List<String> ids = Files.readAllLines(identity).stream().filter(line -> line.contains("-id=")).toList();
        Files.writeString(DurableFile.temporaryPath(identity), "format=4\ncluster-");

        try (TestStore store = TestStore.start(directory)) {
            var upgrade = UpgradeGrpc.newBlockingStub(store.channel());
            assertThat(pagesAfterWriting(store, "old-format ")).contains("old-format ".repeat(100));
            assertThat(upgrade.status(UpgradeRequest.getDefaultInstance()))
                    .isEqualTo(UpgradeStatus.newBuilder().setFormat(3).setLatestFormat(5).build());
            assertThat(Files.readAllLines(identity)).contains("format=3").containsAll(ids);

            assertThat(upgrade.finalize(UpgradeRequest.getDefaultInstance()).getFormat()).isEqualTo(5);

            assertThat(Files.readAllLines(identity)).contains("format=5").containsAll(ids);
            assertThat(pagesAfterWriting(store, "new-format ")).doesNotContain("new-format ".repeat(100));
        }
        try (TestStore store = TestStore.start(directory)) {
            assertThat(store.maintenance().hashKV(HashKVRequest.newBuilder().setRevision(REVISION).build()).getHash())
                    .isEqualTo(CHECKSUM);
        }
    }

    private String pagesAfterWriting(TestStore store, String word) throws IOException {
        store.kv().put(put(word, word.repeat(9000)));
        store.maintenance().defragment(DefragmentRequest.getDefaultInstance());
        return Files.readString(directory.resolve("raft/state.pages"), StandardCharsets.ISO_8859_1);
    }

    /** The directory is the one above, in which a large value was then written and saved in a checkpoint. */
    @Test
    void aDirectoryWithCompressedValuesOpensWhole() throws IOException {
        unpack("/released/data-directory-4.zip", directory);
        try (TestStore store = TestStore.start(directory)) {
            assertThat(store.maintenance().hashKV(HashKVRequest.newBuilder().setRevision(REVISION).build()).getHash())
                    .isEqualTo(CHECKSUM);
            assertThat(store.kv().range(get("large")).getKvs(0).getValue()).isEqualTo(bytes("0123456789".repeat(9000)));
        }
    }

    /** The directory is the one above, after further writes and a compaction. */
    @Test
    void aDirectoryWithAnIndexOpensWhole() throws IOException {
        unpack("/released/data-directory-5.zip", directory);
        try (TestStore store = TestStore.start(directory)) {
            assertThat(store.maintenance().hashKV(HashKVRequest.newBuilder().setRevision(233).build()).getHash())
                    .isEqualTo(-1290468181);
            assertThat(store.kv().range(get("large")).getKvs(0).getValue()).isEqualTo(bytes("0123456789".repeat(9000)));
        }
    }

    private static void unpack(String resource, Path directory) throws IOException {
        try (InputStream file = Objects.requireNonNull(ReleasedDirectoryTest.class.getResourceAsStream(resource));
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(zip, target);
                }
            }
        }
    }
}

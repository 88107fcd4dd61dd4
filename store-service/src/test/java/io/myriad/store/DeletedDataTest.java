package io.myriad.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.store.api.CompactionRequest;
import io.myriad.store.api.DefragmentRequest;

import static io.myriad.store.Requests.delete;
import static io.myriad.store.Requests.get;
import static io.myriad.store.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

/** After a compaction and a defragmentation, no file of a member has a deleted value. */
final class DeletedDataTest {

    private static final int KEYS = 40;

    private final Random random = new Random(1);
    /** Random, so that compression leaves it recognizable. */
    private final ByteString secret = randomBytes(64);
    /** Compresses to half its size, and to almost nothing with itself as the dictionary. */
    private final ByteString template = randomBytes(6_000).concat(ByteString.copyFrom(new byte[6_000]));

    @TempDir
    Path directory = Path.of("");

    private ByteString randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static void defragment(TestStore store) {
        var _ = store.maintenance().defragment(DefragmentRequest.getDefaultInstance());
    }

    private static void write(TestStore store, String key, ByteString value) {
        var _ = store.kv().put(put(key, "").toBuilder().setValue(value).build());
    }

    /** Stores the secret in leaves, in overflow pages and in a dictionary that other values need. */
    private void fill(TestStore store) {
        for (int i = 0; i < KEYS; i++) {
            write(store, "/a/deleted-similar-" + i, secret.concat(template));
            write(store, "/a/deleted-small-" + i, secret);
            write(store, "/a/deleted-large-" + i, secret.concat(randomBytes(9_000)));
            write(store, "/a/kept-small-" + i, randomBytes(500));
        }
        for (int i = 0; i < KEYS; i++) {
            write(store, "/a/kept-similar-" + i, template);
        }
    }

    private static void deleteAndCompact(TestStore store) {
        long revision = store.kv().deleteRange(delete("/a/deleted", "/a/deletee")).getHeader().getRevision();
        var _ = store.kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }

    private List<String> filesWithTheSecret(Path member) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(member)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1)
                        .contains(secret.toString(StandardCharsets.ISO_8859_1))) {
                    found.add(file.getFileName().toString());
                }
            }
        }
        return found;
    }

    private void assertKept(TestStore store) {
        for (int i = 0; i < KEYS; i++) {
            assertThat(store.kv().range(get("/a/kept-similar-" + i).toBuilder().setSerializable(true).build()).getKvs(0)
                    .getValue()).isEqualTo(template);
        }
    }

    /** With a checkpoint after each entry, none follows the removal of the compacted versions by itself. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leavesTheDisk(boolean checkpointAfterEachEntry) throws IOException {
        try (TestStore store = TestStore.start(directory)) {
            fill(store);
            defragment(store);
            assertThat(filesWithTheSecret(directory)).containsExactly("state.pages");
            write(store, "/a/deleted-last", secret);
            assertThat(filesWithTheSecret(directory)).hasSize(2);
        }
        try (TestStore store = TestStore.start(directory,
                "--snapshot-count=" + (checkpointAfterEachEntry ? 1 : 10_000))) {
            deleteAndCompact(store);
            defragment(store);
            assertThat(filesWithTheSecret(directory)).isEmpty();
            defragment(store);
        }
        try (TestStore store = TestStore.start(directory)) {
            assertKept(store);
        }
    }

    @Test
    void leavesTheLogThatIsKeptForAStoppedMemberAlsoWithoutAQuorum() throws Exception {
        List<TestStore> stores = TestStore.startThree(directory);
        try {
            write(stores.getFirst(), "elected", ByteString.EMPTY);
            int leader = stores.stream().map(store -> store.member().log().leadership().local()).toList().indexOf(true);
            int follower = (leader + 1) % 3;
            stores.get((leader + 2) % 3).close();
            fill(stores.get(leader));
            deleteAndCompact(stores.get(follower));
            var _ = stores.get(leader).kv().range(get("applied"));

            defragment(stores.get(follower));
            assertThat(filesWithTheSecret(directory.resolve("m" + follower))).isEmpty();

            stores.get(follower).close();
            defragment(stores.get(leader));
            assertThat(filesWithTheSecret(directory.resolve("m" + leader))).isEmpty();
            assertKept(stores.get(leader));
        } finally {
            stores.forEach(TestStore::close);
        }
    }
}

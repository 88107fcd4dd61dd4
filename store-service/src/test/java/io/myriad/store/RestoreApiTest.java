package io.myriad.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.api.AuthEnableRequest;
import io.myriad.store.api.AuthGrpc;
import io.myriad.store.api.AuthUserAddRequest;
import io.myriad.store.api.AuthUserGrantRoleRequest;
import io.myriad.store.api.SnapshotRequest;
import io.myriad.store.api.restore.PrepareRequest;
import io.myriad.store.api.restore.RestoreGrpc;
import io.myriad.store.api.restore.RestoreRequest;
import io.myriad.store.api.restore.UploadRequest;

import static io.myriad.store.Requests.get;
import static io.myriad.store.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A running member stages a snapshot, and starts with it only after a commit. */
final class RestoreApiTest {
    private static final long CLUSTER = 77;
    private static final long REVISION = 5_000_000_000L;
    private static final RestoreRequest REQUEST = RestoreRequest.newBuilder().setClusterId(CLUSTER).build();

    /** Has the key "saved", which was written twice, and "deleted", which no longer exists. */
    private static ByteString snapshot = ByteString.EMPTY;

    @TempDir
    Path directory;

    @BeforeAll
    static void save(@TempDir Path source) {
        try (TestStore store = TestStore.start(source)) {
            store.kv().put(put("saved", "first"));
            store.kv().put(put("deleted", "1"));
            store.kv().put(put("saved", "second"));
            store.kv().deleteRange(Requests.delete("deleted"));
            store.maintenance().snapshot(SnapshotRequest.getDefaultInstance())
                    .forEachRemaining(part -> snapshot = snapshot.concat(part.getBlob()));
        }
    }

    @Test
    void continuesAboveAllEarlierRevisionsWhichAreCompacted() {
        String[] walDirectory = {"--wal-dir", directory.resolve("wal").toString()};
        try (TestStore store = start(walDirectory)) {
            stage(store, snapshot);
            store.kv().put(put("later", "written while the snapshot was staged"));
            restore(store).commit(REQUEST);
        }
        try (TestStore store = TestStore.start(data(), walDirectory)) {
            assertRestored(store);
            assertThatThrownBy(() -> store.kv().range(get("saved").toBuilder().setRevision(4).build()))
                    .hasMessageContaining("has been compacted");
            assertThat(store.kv().put(put("saved", "third")).getHeader().getRevision()).isEqualTo(REVISION + 1);
        }
        try (TestStore store = TestStore.start(data(), walDirectory)) {
            assertThat(store.kv().range(get("saved")).getKvs(0).getVersion()).isEqualTo(3);
        }
    }

    @Test
    void aStartThatWasKilledWhileItSwappedTheDataContinues() throws IOException {
        try (TestStore store = start()) {
            stage(store, snapshot);
            restore(store).commit(REQUEST);
        }
        Files.move(data().resolve("raft"), directory.resolve("deleted"));
        Files.move(data().resolve("restore/raft"), data().resolve("raft"));

        try (TestStore store = TestStore.start(data())) {
            assertRestored(store);
        }
    }

    @Test
    void aRestoreThatIsNotCommittedChangesNothing() {
        try (TestStore store = start()) {
            stage(store, snapshot);
            restore(store).abort(REQUEST);
            assertUnchanged(store);
            assertThatThrownBy(() -> restore(store).commit(REQUEST)).hasMessageContaining("another restore has begun");
            stage(store, snapshot);
        }
        try (TestStore store = TestStore.start(data())) {
            assertUnchanged(store);
        }
    }

    @Test
    void rejectsWhatItCannotRestoreAndKeepsNothingOfIt() {
        try (TestStore store = start()) {
            assertThatThrownBy(() -> stage(store, snapshot.substring(0, snapshot.size() - 100)))
                    .hasMessageContaining("truncated");
            restore(store).upload(part(snapshot, 0).setSize(1L << 50).build());
            assertThatThrownBy(() -> restore(store).prepare(prepare().build())).hasMessageContaining("instead of");

            restore(store).upload(part(snapshot, 0).build());
            assertThatThrownBy(() -> restore(store).upload(part(snapshot, 1).build())).hasMessageContaining("offset");
            restore(store).upload(part(snapshot, 0).build());
            assertThatThrownBy(() -> restore(store).prepare(prepare().setRevision(5).build()))
                    .hasMessageContaining("does not exceed the snapshot's");
            restore(store).upload(part(snapshot, 0).build());
            assertThatThrownBy(() -> restore(store).prepare(prepare().setMembers(3).build()))
                    .hasMessageContaining("--initial-cluster has 1 members");
            assertUnchanged(store);
        }
    }

    @Test
    void needsTheRootUserWhileAuthenticationIsEnabled() {
        try (TestStore store = start()) {
            AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(store.channel());
            auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("password").build());
            auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
            auth.authEnable(AuthEnableRequest.getDefaultInstance());

            assertThatThrownBy(() -> stage(store, snapshot)).hasMessageContaining("user name is empty");
            assertThat(data().resolve("restore")).doesNotExist();
        }
    }

    private Path data() {
        return directory.resolve("data");
    }

    private TestStore start(String... flags) {
        TestStore store = TestStore.start(data(), flags);
        store.kv().put(put("later", "1"));
        return store;
    }

    private void assertRestored(TestStore store) {
        var saved = store.kv().range(get("saved"));
        assertThat(saved.getKvs(0).getValue().toStringUtf8()).isEqualTo("second");
        assertThat(saved.getKvs(0).getModRevision()).isEqualTo(4);
        assertThat(saved.getHeader().getRevision()).isEqualTo(REVISION);
        assertThat(saved.getHeader().getClusterId()).isEqualTo(CLUSTER);
        assertThat(store.kv().range(get("deleted")).getCount()).isZero();
        assertThat(store.kv().range(get("later")).getCount()).isZero();
        assertThat(data().resolve("restore")).doesNotExist();
    }

    private void assertUnchanged(TestStore store) {
        assertThat(store.kv().range(get("later")).getCount()).isOne();
        assertThat(store.kv().range(get("saved")).getCount()).isZero();
        assertThat(data().resolve("restore")).doesNotExist();
    }

    private static void stage(TestStore store, ByteString file) {
        int half = file.size() / 2;
        restore(store).upload(part(file.substring(0, half), 0).setSize(file.size()).build());
        restore(store).upload(part(file.substring(half), half).setSize(file.size()).build());
        restore(store).prepare(prepare().build());
    }

    private static UploadRequest.Builder part(ByteString blob, long offset) {
        return UploadRequest.newBuilder().setClusterId(CLUSTER).setSize(blob.size()).setOffset(offset).setBlob(blob);
    }

    private static PrepareRequest.Builder prepare() {
        return PrepareRequest.newBuilder().setClusterId(CLUSTER).setRevision(REVISION).setMembers(1);
    }

    private static RestoreGrpc.RestoreBlockingStub restore(TestStore store) {
        return RestoreGrpc.newBlockingStub(store.channel()).withDeadlineAfter(Duration.ofSeconds(30));
    }
}

package io.myriad.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.util.FileSystemUtils;

import io.myriad.store.api.DefragmentRequest;

import static io.myriad.store.Requests.get;
import static io.myriad.store.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The only member of a cluster never starts with less than it had, unless it is asked to recover. */
final class LostFilesTest {

    @TempDir
    static Path original;

    @TempDir
    Path data;

    @BeforeAll
    static void write() {
        try (TestStore store = TestStore.start(original)) {
            store.kv().put(put("in checkpoint", "1"));
            store.maintenance().defragment(DefragmentRequest.getDefaultInstance());
            store.kv().put(put("in log", "1"));
        }
    }

    @BeforeEach
    void copy() throws IOException {
        FileSystemUtils.copyRecursively(original, data);
    }

    @ParameterizedTest
    @EnumSource
    void damageIsRefusedWithTheRemedy(FileDamage damage) throws IOException {
        damage.apply(data);
        for (String flag : new String[]{"--rejoin-when-empty=false", "--rejoin-when-empty=true"}) {
            assertThatThrownBy(() -> TestStore.start(data, flag)).isInstanceOf(StoreStartException.class)
                    .hasMessageContainingAll(damage.message, "Restore a snapshot", data.resolve("recover").toString());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LOG_FILES_DELETED", "LOG_CORRUPT", "TERM_DELETED", "MEMBERS_DELETED"})
    void aRecoveryKeepsTheRemainingData(FileDamage damage) throws IOException {
        damage.apply(data);
        Files.createFile(data.resolve("recover"));
        for (int start = 0; start < 2; start++) {
            try (TestStore store = TestStore.start(data)) {
                assertThat(store.kv().range(get("in checkpoint")).getCount()).isEqualTo(1);
                assertThat(store.kv().range(get("in log")).getCount())
                        .isEqualTo(damage.name().startsWith("LOG") ? 0 : 1);
                assertThat(store.kv().range(get("later")).getCount()).isEqualTo(start);
                assertThat(store.kv().put(put("later", "1")).getHeader().getRevision()).isBetween(1_000_000_000L,
                        1_000_000_010L);
            }
        }
    }

    @Test
    void aCompleteLogReplacesThePageFileOnlyOnRequest(@TempDir Path young) throws IOException {
        try (TestStore store = TestStore.start(young)) {
            store.kv().put(put("in log", "1"));
        }
        FileDamage.PAGE_FILE_DELETED.apply(young);
        assertThatThrownBy(() -> TestStore.start(young)).hasMessageContaining("the state is missing");

        Files.createFile(young.resolve("recover"));
        try (TestStore store = TestStore.start(young)) {
            assertThat(store.kv().range(get("in log")).getCount()).isEqualTo(1);
        }
    }

    @Test
    void aRecoveryWithoutAnyDataIsRefused() throws IOException {
        FileDamage.LOG_FILES_DELETED.apply(data);
        FileDamage.PAGE_FILE_DELETED.apply(data);
        FileSystemUtils.deleteRecursively(data.resolve("raft/snapshot"));
        Files.createFile(data.resolve("recover"));
        assertThatThrownBy(() -> TestStore.start(data)).hasMessageContaining("there is no checkpoint");
    }
}

package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import com.github.luben.zstd.ZstdCompressCtx;
import com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.store.api.mvcc.KeyValue;
import io.myriad.store.page.PageFile;
import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;

import static org.assertj.core.api.Assertions.assertThat;

/** The choice of compression dictionaries, and their retirement. */
final class DictionariesTest {

    private final Random random = new Random(1);
    private final PageFile file;
    /** The key-values in the file, by revision. */
    private final Map<Long, ByteString> stored = new TreeMap<>();
    private long revision = 1;

    DictionariesTest(@TempDir Path directory) throws IOException {
        file = PageFile.open(directory.resolve("pages"));
    }

    @AfterEach
    void allValuesAreReadable() throws IOException {
        Map<Long, ByteString> read = new TreeMap<>();
        try (file; PageReader state = file.read(); VersionReader reader = new VersionReader(state)) {
            state.visit(StateEntries.firstVersion(), null, (key, value) -> read.put(StateEntries.modRevision(key),
                    ByteString.copyFrom(reader.keyValue(StateEntries.modRevision(key), value))) == null);
            file.checkInvariants();
        }
        assertThat(read.equals(stored)).as("the values are those written").isTrue();
    }

    /** Returns a value of 16 kB that compresses to 4 kB without a dictionary. */
    private byte[] template() {
        byte[] bytes = new byte[4_000];
        random.nextBytes(bytes);
        return Arrays.copyOf(bytes, 16_000);
    }

    private byte[] next(String prefix, byte[] template) {
        revision++;
        KeyValue keyValue = KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(prefix + revision))
                .setModRevision(revision).setValue(ByteString.copyFrom(template)).build();
        stored.put(revision, keyValue.toByteString());
        return keyValue.toByteArray();
    }

    /** Writes values of each kind in turn, in one transaction. */
    private void write(int count, Set<Integer> retiring, Map<String, byte[]> kinds) throws IOException {
        try (PageTransaction transaction = file.begin();
                VersionWriter writer = new VersionWriter(transaction, true, retiring)) {
            for (int i = 0; i < count; i++) {
                for (Map.Entry<String, byte[]> kind : new TreeMap<>(kinds).entrySet()) {
                    byte[] keyValue = next(kind.getKey(), kind.getValue());
                    writer.put(revision, 0, keyValue, false);
                }
            }
            transaction.commit(1, 1);
        }
    }

    private void deleteUpTo(long last) throws IOException {
        try (PageTransaction transaction = file.begin()) {
            transaction.deleteRange(StateEntries.firstVersion(), StateEntries.versionKey(last + 1, 0));
            transaction.commit(1, 1);
        }
        stored.keySet().removeIf(each -> each <= last);
    }

    /** Returns the revisions of which the dictionaries are copies. */
    private List<Long> dictionaries() throws IOException {
        List<Long> revisions = new ArrayList<>();
        try (PageReader state = file.read()) {
            state.visit(new byte[0], StateEntries.revisionsKey(),
                    (_, value) -> revisions.add(KeyValue.parseFrom(StateEntries.bytes(value)).getModRevision()));
        }
        return revisions;
    }

    private DictionaryRetirement retirement() throws IOException {
        try (PageReader state = file.read()) {
            return new DictionaryRetirement(state);
        }
    }

    private void step(DictionaryRetirement retirement) throws IOException {
        try (PageTransaction transaction = file.begin(); PageReader state = file.read()) {
            retirement.step(state, transaction);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/registry/pods/a/", "/other/prefix/pods/a/", "key"})
    void compressionDoesNotDependOnThePrefix(String prefix) throws IOException {
        write(400, Set.of(), Map.of(prefix, template()));

        assertThat(dictionaries()).hasSize(1);
        assertThat(file.usedBytes()).isLessThan(400 * 600);
    }

    @Test
    void kindsThatAreWrittenInTurnKeepADictionaryEach() throws IOException {
        write(400, Set.of(), Map.of("/r/pods/a/", template(), "/r/nodes/", template(), "/r/jobs/a/", template()));

        assertThat(dictionaries()).hasSize(3);
        assertThat(file.usedBytes()).isLessThan(1_200 * 600);
    }

    @Test
    void theCopyOfAStoredVersionIsNotRetired() throws IOException {
        write(100, Set.of(), Map.of("a/", template()));

        assertThat(retirement().numbers()).isEmpty();
    }

    @Test
    void aRetirementSurvivesOtherTransactionsAndARestartAndKeepsTheRatio() throws IOException {
        Map<String, byte[]> kind = Map.of("a/", template());
        write(2_500, Set.of(), kind);
        deleteUpTo(100);
        step(retirement());

        DictionaryRetirement restarted = retirement();
        step(restarted);
        assertThat(restarted.numbers()).hasSize(1);
        while (!restarted.numbers().isEmpty()) {
            write(10, restarted.numbers(), kind);
            step(restarted);
        }

        assertThat(dictionaries()).hasSize(1).isSubsetOf(stored.keySet());
        assertThat(file.usedBytes()).isLessThan(2_500 * 300);
    }

    /** That version numbers its dictionaries from 1 to 16, and would overwrite one that follows a gap. */
    @Test
    void theDictionariesOfVersion060AreUsedAndRetiredButTheirNumbersAreNot() throws IOException {
        byte[] template = template();
        byte[] deleted = next("a/", template);
        try (PageTransaction transaction = file.begin();
                ZstdCompressCtx compressor = new ZstdCompressCtx().loadDict(deleted)) {
            transaction.put(StateEntries.dictionaryKey(1), deleted);
            byte[] keyValue = next("a/", template);
            transaction.put(StateEntries.versionKey(revision, 0),
                    StateEntries.compressedVersion(keyValue, compressor, 1, ByteBuffer.allocate(0)));
            transaction.commit(1, 1);
        }
        deleteUpTo(2);
        write(100, Set.of(), Map.of("a/", template));
        assertThat(dictionaries()).containsExactly(2L);

        step(retirement());

        assertThat(dictionaries()).hasSize(1).isSubsetOf(stored.keySet());
        try (PageReader state = file.read()) {
            assertThat(state.get(StateEntries.dictionaryKey(17))).isNotNull();
        }
    }
}

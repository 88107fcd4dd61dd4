package io.myriad.store.state;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.store.api.Member;
import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.lease.LeaseClock;
import io.myriad.store.lease.LeaseTable;
import io.myriad.store.lease.RemainingTime;
import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.Slice;
import io.myriad.store.mvcc.SnapshotSource;
import io.myriad.store.mvcc.ValueBudget;
import io.myriad.store.mvcc.WriteView;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.ResponseHeader;
import io.myriad.store.page.PageFile;
import io.myriad.store.page.PageReader;
import io.myriad.store.value.InMemoryValues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Checkpoints of a machine that goes on, by difference, beside all that it held when they were captured. */
final class StateCheckpointTest {

    @TempDir
    private Path directory;

    private final long seed = Long.getLong("myriad.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private StoreMachine machine = machine();
    private final @Nullable InMemoryValues values = random.nextBoolean() ? new InMemoryValues() : null;
    private StateCheckpoint checkpoint;
    private long dispatched = Long.MAX_VALUE;
    private long index;

    @AfterEach
    void close() throws IOException {
        checkpoint.close();
    }

    private static StoreMachine machine() {
        return new StoreMachine(new ResponseHeader(1, 2), new LeaseClock(), () -> 0);
    }

    private void open(String name) throws IOException {
        machine = machine();
        ValueBudget budget = new ValueBudget(List.of(0L, 20_000L, Long.MAX_VALUE).get(random.nextInt(3)),
                Long.MAX_VALUE);
        checkpoint = new StateCheckpoint(directory.resolve(name), machine, budget, values);
        checkpoint.indexFrom(random.nextBoolean() ? 0 : random.nextInt(1 << 20));
        keepHistory();
    }

    private void keepHistory() {
        machine.keepHistoryAfter(() -> Math.min(dispatched, checkpoint.keptRevision()));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 2000})
    @Tag("long")
    void whatIsReadIsWhatWasCapturedWithMoreSeeds(int keys) throws IOException {
        whatIsReadIsWhatWasCaptured(keys);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 2000})
    void whatIsReadIsWhatWasCaptured(int keys) throws IOException {
        try {
            open("state.pages");
            for (int round = 0; round < 60; round++) {
                for (int change = random.nextInt(200); change >= 0; change--) {
                    change(keys);
                }
                machine.publish();
                checkpoint(keys, random.nextInt(6) > 0);
                if (round % 10 == 9) {
                    goOnFromDisk(round % 20 == 9);
                }
            }
            nothingIsLeftInTheValueStore();
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed, e);
        }
    }

    private void nothingIsLeftInTheValueStore() throws IOException {
        if (values == null) {
            return;
        }
        for (int round = 0; round < 2; round++) {
            while (machine.removeCompacted(100)) {}
            try (StateCheckpoint.Captured state = checkpoint.capture(index, 1)) {
                state.write();
            }
        }
        int[] longValues = new int[1];
        try (SnapshotSource source = new SnapshotSource(machine.store())) {
            source.forEach(version -> longValues[0] += version.value().length() >= 64 ? 1 : 0);
        }
        assertThat(values.size()).isEqualTo(longValues[0]);
    }

    private void change(int keys) {
        index++;
        int choice = random.nextInt(100);
        long revision = machine.store().latest().revision();
        if (choice == 0) {
            dispatched = random.nextBoolean() ? Long.MAX_VALUE : revision - random.nextInt(20);
        } else if (choice < 4) {
            machine.store().compact(Math.max(1, revision - random.nextInt(40)));
            machine.removeCompacted(random.nextInt(40));
        } else if (choice < 7) {
            machine.leases().grant(index, 100 + random.nextInt(900));
            machine.leases().checkpoint(new RemainingTime(1 + random.nextLong(index), random.nextInt(100)));
        } else {
            WriteView write = machine.store().begin();
            for (int operation = random.nextInt(3); operation >= 0; operation--) {
                byte[] key = ("/registry/pods/" + random.nextInt(keys)).getBytes(StandardCharsets.UTF_8);
                if (random.nextInt(4) == 0) {
                    write.deleteRange(KeyRange.single(key));
                } else {
                    byte[] value = new byte[random.nextInt(20) == 0 ? 10_000 : random.nextInt(300)];
                    random.nextBytes(value);
                    // Large values are compressed or not, depending on the length of the zeros.
                    Arrays.fill(value, 0, random.nextInt(1 + value.length), (byte) 0);
                    write.put(key, Slice.of(value), 0);
                }
            }
            write.commit();
        }
    }

    /** Captures, goes on, writes or not, and looks at what is in the file. */
    private void checkpoint(int keys, boolean write) throws IOException {
        List<String> expected;
        long captured = index;
        long before = checkpoint.appliedIndex();
        try (StateCheckpoint.Captured state = checkpoint.capture(captured, 1)) {
            expected = contents(machine);
            for (int change = random.nextInt(40); change > 0; change--) {
                change(keys);
            }
            if (write) {
                assertThat(state.bytesToWrite()).isNotNegative();
                state.write();
            } else if (random.nextBoolean()) {
                checkpoint.close(); // the disk fails
                assertThatThrownBy(state::write).isInstanceOf(IOException.class);
            }
        }
        assertThat(checkpoint.appliedIndex()).isEqualTo(write ? captured : before);
        if (write) {
            Path copy = Files.copy(checkpoint.file().path(), directory.resolve("copy.pages"));
            StoreMachine read = machine();
            try (StateCheckpoint copied = new StateCheckpoint(copy, read, ValueBudget.UNLIMITED, values)) {
                assertThat(copied.restore()).isEqualTo(captured);
                read.keepHistoryAfter(() -> 0);
                assertThat(contents(read)).isEqualTo(expected);
                read.view().checkInvariants();
            }
            Files.delete(copy);
        }
    }

    /** The process ends and begins again, or the state goes to another member. */
    private void goOnFromDisk(boolean other) throws IOException {
        List<String> expected;
        try (StateCheckpoint.Captured state = checkpoint.capture(index, 1)) {
            state.write();
            expected = contents(machine);
        }
        dispatched = 0; // what compaction left to be removed stays, to be compared
        if (other) {
            Path exported = directory.resolve("exported");
            try (OutputStream target = new BufferedOutputStream(Files.newOutputStream(exported))) {
                checkpoint.export(target);
            }
            checkpoint.close();
            open("other" + index + ".pages");
            try (InputStream stream = new ByteArrayInputStream(Files.readAllBytes(exported))) {
                assertThat(random.nextBoolean()
                        ? checkpoint.restore(exported)
                        : checkpoint.restore("an export", stream, Files.size(exported))).isEqualTo(index);
            }
            assertThat(checkpoint.appliedIndex()).isEqualTo(index);
        } else {
            Path path = checkpoint.file().path();
            checkpoint.close();
            open(path.getFileName().toString());
            assertThat(checkpoint.restore()).isEqualTo(index);
        }
        assertThat(contents(machine)).isEqualTo(expected);
        dispatched = Long.MAX_VALUE;
    }

    private static List<String> contents(StoreMachine machine) throws IOException {
        List<String> contents = new ArrayList<>();
        try (SnapshotSource source = new SnapshotSource(machine.store())) {
            contents.add("revision " + source.revision() + " compacted " + source.compactedRevision());
            source.forEach(version -> contents.add(version + " " + Arrays.hashCode(version.keyValue()) + " after "
                    + version.previous()));
        }
        Map<Long, List<Long>> leases = new TreeMap<>();
        for (LeaseTable.Lease lease : machine.leases().all()) {
            leases.put(lease.id(), List.of(lease.ttlSeconds(), lease.remainingSeconds()));
        }
        contents.add(leases.toString());
        return contents;
    }

    @Test
    void largeValuesAreCompressedInTheFileButNotInTheQuotaOrForMembersOfFormat4() throws IOException {
        int count = 200;
        int bytes = 16_000;
        checkpoint = new StateCheckpoint(directory.resolve("state.pages"), machine, ValueBudget.UNLIMITED, null);
        keepHistory();
        for (int i = 0; i < count; i++) {
            WriteView write = machine.store().begin();
            write.put(("key" + i).getBytes(StandardCharsets.UTF_8),
                    Slice.of("spec".repeat(bytes / 4).getBytes(StandardCharsets.UTF_8)), 0);
            write.commit();
        }
        machine.publish();
        try (StateCheckpoint.Captured state = checkpoint.capture(5, 1)) {
            state.write();
        }
        assertThat(Files.size(checkpoint.file().path())).isLessThan(count * bytes / 10);
        assertThat(checkpoint.size().usedBytes()).isGreaterThan(count * bytes);
        checkpoint.useFormat(() -> DataFormat.COMPRESSION);

        ByteArrayOutputStream export = new ByteArrayOutputStream();
        checkpoint.export(export);
        List<Byte> flags = new ArrayList<>();
        StateExport.read("the export", new ByteArrayInputStream(export.toByteArray()), (key, value) -> {
            if (StateEntries.isVersion(key) && value.remaining() > bytes) {
                flags.add(value.get());
            }
        });
        assertThat(flags).hasSize(count).containsOnly((byte) 0);

        try (StateCheckpoint receiver = new StateCheckpoint(directory.resolve("receiver.pages"), machine(),
                ValueBudget.UNLIMITED, null)) {
            receiver.restore("the export", new ByteArrayInputStream(export.toByteArray()), export.size());
            assertThat(Files.size(receiver.file().path())).isLessThan(count * bytes / 10);
        }
    }

    @Test
    void similarPodsShareADictionaryAcrossCheckpointsAndRestarts() throws IOException {
        byte[] template = compressible(6_000);
        checkpoint = new StateCheckpoint(directory.resolve("state.pages"), machine, ValueBudget.UNLIMITED, null);
        keepHistory();
        putSimilar("/registry/pods/a/", 400, template);
        long first = Files.size(checkpoint.file().path());
        assertThat(first).isLessThan(400 * 1_000);

        List<String> expected = contents(machine);
        checkpoint.close();
        machine = machine();
        checkpoint = new StateCheckpoint(directory.resolve("state.pages"), machine, new ValueBudget(0, Long.MAX_VALUE),
                null);
        keepHistory();
        checkpoint.restore();
        assertThat(contents(machine)).isEqualTo(expected);

        putSimilar("/registry/replicasets/a/", 400, template);
        assertThat(Files.size(checkpoint.file().path()) - first).isLessThan(400 * 1_000);
        assertThat(dictionaries()).isEqualTo(1);

        putSimilar("/registry/pods/b/", 400, compressible(6_000));
        assertThat(dictionaries()).isEqualTo(2);
        checkpoint.useFormat(() -> DataFormat.COMPRESSION);

        ByteArrayOutputStream export = new ByteArrayOutputStream();
        checkpoint.export(export);
        StateExport.read("the export", new ByteArrayInputStream(export.toByteArray()), (key, value) -> {
            assertThat(StateEntries.isDictionary(key)).as("a dictionary is exported").isFalse();
            assertThat(StateEntries.isVersion(key) && value.get() != 0).as("a version has flags").isFalse();
        });
        goOnFromDisk(true);
    }

    @Test
    void anExportStaysCompressedAndReplacesAStateWithOtherDictionaries() throws IOException {
        checkpoint = new StateCheckpoint(directory.resolve("receiver.pages"), machine, ValueBudget.UNLIMITED, null);
        keepHistory();
        putSimilar("/registry/pods/a/", 100, compressible(6_000));
        checkpoint.close();
        machine = machine();
        checkpoint = new StateCheckpoint(directory.resolve("sender.pages"), machine, ValueBudget.UNLIMITED, null);
        keepHistory();
        putSimilar("/registry/pods/b/", 800, compressible(6_000));
        List<String> expected = contents(machine);
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        checkpoint.export(export);
        checkpoint.close();
        assertThat(export.size()).isLessThan(800 * 1_000);

        for (int transfer = 0; transfer < 2; transfer++) {
            machine = machine();
            checkpoint = new StateCheckpoint(directory.resolve("receiver.pages"), machine,
                    new ValueBudget(0, Long.MAX_VALUE), null);
            checkpoint.restore("the export", new ByteArrayInputStream(export.toByteArray()), export.size());
            assertThat(contents(machine)).isEqualTo(expected);
            assertThat(dictionaries()).as("the receiver's own, and the sender's").isEqualTo(2);
            checkpoint.close();
        }
    }

    @Test
    void aStartFromTheIndexLeavesDamagedValuesToTheVerification() throws Exception {
        Path pages = directory.resolve("state.pages");
        checkpoint = new StateCheckpoint(pages, machine, ValueBudget.UNLIMITED, null);
        checkpoint.indexFrom(0);
        keepHistory();
        byte[] value = new byte[20_000];
        put("/registry/secrets/a/", 50, () -> {
            random.nextBytes(value);
            return value;
        });
        checkpoint.close();
        String file = Files.readString(pages, StandardCharsets.ISO_8859_1);
        byte[] damaged = file.getBytes(StandardCharsets.ISO_8859_1);
        damaged[file.indexOf(new String(value, 0, 100, StandardCharsets.ISO_8859_1))]++;
        Files.write(pages, damaged);

        checkpoint = new StateCheckpoint(pages, machine(), ValueBudget.UNLIMITED, null);
        checkpoint.restore();
        CompletableFuture<String> reason = new CompletableFuture<>();
        checkpoint.verification().start(reason::complete);

        assertThat(reason.get(1, TimeUnit.MINUTES)).contains("is corrupt at page");
        assertThat(checkpoint.verification().progress()).as("the member never becomes ready").isPresent();
        checkpoint.close();
        checkpoint = new StateCheckpoint(pages, machine(), ValueBudget.UNLIMITED, null);
        assertThatThrownBy(checkpoint::restore).as("the next start").isInstanceOf(DamagedDataException.class);
        Files.writeString(pages, file, StandardCharsets.ISO_8859_1);
        checkpoint.restore();
        assertThat(checkpoint.verification().progress()).as("after a repair").isEmpty();
        assertThat(checkpoint.verification().isSuspect()).isFalse();
    }

    @Test
    void aFileGetsAnIndexOnlyWhenItsFormatAllowsOne() throws IOException {
        Path pages = directory.resolve("state.pages");
        for (int format : List.of(DataFormat.COMPRESSION, DataFormat.INDEX)) {
            machine = machine();
            checkpoint = new StateCheckpoint(pages, machine, ValueBudget.UNLIMITED, null);
            checkpoint.useFormat(() -> format);
            checkpoint.indexFrom(0);
            keepHistory();
            if (checkpoint.appliedIndex() > 0) {
                checkpoint.restore();
            }
            putSimilar("/registry/pods/" + format + "/", 50, compressible(6_000));
            List<String> expected = contents(machine);
            checkpoint.restore();

            assertThat(checkpoint.verification().progress().isPresent()).isEqualTo(format == DataFormat.INDEX);
            assertThat(contents(machine)).isEqualTo(expected);
            checkpoint.close();
        }
    }

    @Test
    void rejectsASnapshotWithACompressedValueAndKeepsItsState() throws IOException {
        checkpoint = new StateCheckpoint(directory.resolve("state.pages"), machine, ValueBudget.UNLIMITED, null);
        keepHistory();
        putSimilar("/registry/secrets/a/", 1, compressible(6_000));
        checkpoint.useFormat(() -> DataFormat.COMPRESSION);
        List<String> expected = contents(machine);
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        checkpoint.export(export);
        byte[] bytes = export.toByteArray();
        long revision = machine.store().view().revision();
        String versionKey = new String(StateEntries.versionKey(revision, 0), StandardCharsets.ISO_8859_1);
        int flags = export.toString(StandardCharsets.ISO_8859_1).indexOf(versionKey) + versionKey.length();
        bytes[flags] = 4;
        Path snapshot = Files.write(directory.resolve("snapshot"), bytes);

        assertThatThrownBy(() -> checkpoint.restore(snapshot)).isInstanceOf(IOException.class)
                .hasMessage(snapshot + " has a compressed value at revision " + revision
                        + ", so it is corrupt or from a newer version; use another snapshot, or upgrade this store");

        checkpoint.restore();
        assertThat(contents(machine)).isEqualTo(expected);
    }

    @Test
    void onlyAValueThatShrinksOthersBecomesADictionary() throws IOException {
        checkpoint = new StateCheckpoint(directory.resolve("state.pages"), machine, ValueBudget.UNLIMITED, null);
        keepHistory();
        put("/registry/secrets/a/", 100, () -> compressible(6_000));
        assertThat(dictionaries()).isZero();

        byte[] encrypted = new byte[6_000];
        random.nextBytes(encrypted);
        putSimilar("/registry/pods/a/", 100, encrypted);
        assertThat(dictionaries()).isZero();
    }

    @Test
    void aDeletedFileIsNotReopenedAsAnEmptyOne() throws IOException {
        checkpoint = new StateCheckpoint(directory.resolve("state.pages"), machine, new ValueBudget(0, Long.MAX_VALUE),
                null);
        keepHistory();
        putSimilar("a", 3, compressible(6_000));
        List<String> expected = contents(machine);
        Files.delete(checkpoint.file().path());

        assertThatThrownBy(() -> checkpoint.restore("a stream", InputStream.nullInputStream(), 1))
                .isInstanceOf(IOException.class);

        assertThat(contents(machine)).isEqualTo(expected);
    }

    /** Returns random bytes followed by as many zeros. */
    private byte[] compressible(int randomBytes) {
        byte[] bytes = new byte[randomBytes];
        random.nextBytes(bytes);
        return Arrays.copyOf(bytes, 2 * randomBytes);
    }

    private void putSimilar(String prefix, int count, byte[] template) throws IOException {
        put(prefix, count, () -> {
            byte[] value = template.clone();
            value[random.nextInt(value.length)]++;
            return value;
        });
    }

    private void put(String prefix, int count, Supplier<byte[]> content) throws IOException {
        for (int i = 0; i < count; i++) {
            byte[] value = content.get();
            WriteView write = machine.store().begin();
            write.put((prefix + i).getBytes(StandardCharsets.UTF_8), Slice.of(value), 0);
            write.commit();
        }
        machine.publish();
        try (StateCheckpoint.Captured state = checkpoint.capture(++index, 1)) {
            state.write();
        }
    }

    private int dictionaries() throws IOException {
        int[] count = {0};
        Path copy = Files.copy(checkpoint.file().path(), directory.resolve("dictionaries.pages"));
        try (PageFile file = PageFile.open(copy); PageReader reader = file.read()) {
            reader.visit(new byte[0], StateEntries.revisionsKey(), (key, value) -> ++count[0] > 0);
        }
        Files.delete(copy);
        return count[0];
    }

    @Test
    void leasesKeysAndMembersComeBack() throws IOException {
        open("state.pages");
        machine.leases().grant(7, 60);
        machine.leases().checkpoint(new RemainingTime(7, 40));
        WriteView write = machine.store().begin();
        write.put("leased".getBytes(StandardCharsets.UTF_8), Slice.EMPTY, 7);
        write.commit();
        Member member = Member.newBuilder().setID(9).setName("m").build();
        machine.apply(Command.MEMBER_PUBLISH, member.toByteArray(), null, 1, true);
        try (StateCheckpoint.Captured state = checkpoint.capture(5, 1)) {
            state.write();
        }
        checkpoint.close();
        open("state.pages");
        List<Long> loaded = new ArrayList<>();
        checkpoint.onLoad(loaded::add);
        assertThat(checkpoint.restore()).isEqualTo(5);
        assertThat(loaded).as("revisions, lease, members and version").filteredOn(bytes -> bytes > 0)
                .hasSizeGreaterThanOrEqualTo(4);
        assertThat(machine.leases().get(7).sortedKeys()).hasDimensions(1, 6);
        assertThat(machine.leases().get(7).remainingSeconds()).isEqualTo(40);
        assertThat(machine.membership().list()).containsExactly(member);
    }

    /** Watchers may begin at the compacted revision, before a restart and after it. */
    @Test
    void aDeletionAtTheCompactedRevisionStaysInTheHistory() throws IOException {
        open("state.pages");
        byte[] key = "key".getBytes(StandardCharsets.UTF_8);
        WriteView write = machine.store().begin();
        write.put(key, Slice.EMPTY, 0);
        write.commit();
        write = machine.store().begin();
        write.deleteRange(KeyRange.single(key));
        write.commit();
        long deleted = machine.store().latest().revision();
        machine.store().compact(deleted);
        machine.removeCompacted(10);
        try (StateCheckpoint.Captured state = checkpoint.capture(5, 1)) {
            state.write();
        }
        List<String> expected = contents(machine);
        assertThat(expected).anyMatch(line -> line.startsWith("key@" + deleted + ".0†"));
        checkpoint.close();
        open("state.pages");
        checkpoint.restore();
        assertThat(contents(machine)).isEqualTo(expected);

        write = machine.store().begin();
        write.put("other".getBytes(StandardCharsets.UTF_8), Slice.EMPTY, 0);
        write.commit();
        machine.store().compact(deleted + 1);
        machine.removeCompacted(10);
        assertThat(contents(machine)).noneMatch(line -> line.startsWith("key@"));
    }

    @Test
    void aDamagedExportChangesNothing() throws IOException {
        open("state.pages");
        for (int change = 0; change < 50; change++) {
            change(10);
        }
        try (StateCheckpoint.Captured state = checkpoint.capture(5, 1)) {
            state.write();
        }
        Path exported = directory.resolve("exported");
        try (OutputStream target = new BufferedOutputStream(Files.newOutputStream(exported))) {
            checkpoint.export(target);
        }
        byte[] sound = Files.readAllBytes(exported);
        StoreMachine read = machine();
        try (StateCheckpoint empty = new StateCheckpoint(directory.resolve("empty.pages"), read,
                ValueBudget.UNLIMITED, null)) {
            for (int at = 0; at < sound.length; at += 1 + sound.length / 100) {
                byte[] damaged = sound.clone();
                damaged[at] ^= 0x40;
                Files.write(exported, damaged);
                assertThatThrownBy(() -> empty.restore(exported)).as("byte %s", at).isInstanceOf(Exception.class);
                assertThatThrownBy(() -> empty.restore("a stream", new ByteArrayInputStream(damaged), damaged.length))
                        .as("byte %s of a stream", at).isInstanceOf(Exception.class);
                assertThat(empty.appliedIndex()).isZero();
                assertThat(read.view().revision()).isEqualTo(1);
            }
        }
    }
}

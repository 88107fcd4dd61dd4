package io.myriad.store.state;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.process.LogMarkers;
import io.myriad.store.disk.ByteSource;
import io.myriad.store.failpoint.Failpoint;
import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.mvcc.SnapshotSource;
import io.myriad.store.mvcc.ValueBudget;
import io.myriad.store.page.PageFile;
import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;
import io.myriad.store.page.ReadAhead;
import io.myriad.store.value.ExternalValues;

/**
 * Writes the state machine's state to a page file incrementally: the versions written, and those removed by compaction,
 * since the last checkpoint.
 *
 * <p>{@link #capture} is cheap and runs on the apply thread. {@link Captured#write} may run on any thread, one at a
 * time, while the machine continues. Meanwhile versions that no checkpoint contains stay in the history
 * ({@link #keptRevision}), and removed versions are recorded. The whole state is written if the file does not contain
 * an earlier state of this machine: the first time, and after a write with an unknown outcome.
 *
 * <p>Threads: any thread may call {@link #keptRevision}, {@link #export} and {@link #file}; all other methods
 * except {@link Captured#write} are for the apply thread. Captures must not overlap.
 */
public final class StateCheckpoint implements AutoCloseable {

    /**
     * A checkpoint's writes are throttled in favour of the Raft log until the store has grown by this much since the
     * capture.
     */
    private static final long MAX_THROTTLED_BACKLOG_BYTES = 8L << 20;
    /** Upper estimate of the bytes written to remove a version: the page that contained it. */
    private static final long BYTES_PER_REMOVAL = 4096;
    /** Upper estimate of the bytes written for each byte of a new version, since pages are not full. */
    private static final long SPACE_FACTOR = 2;

    /** A smaller file is read whole in a fraction of a second, and gets no index. */
    private static final long MIN_INDEXED_BYTES = 32L << 20;

    private static final Logger log = LoggerFactory.getLogger(StateCheckpoint.class);

    private final StateFile file;
    private final ValueVerification verification;
    private final StoreMachine machine;
    private final CheckpointValues values;
    /**
     * The revision of the state in the file; -1 if the machine's state does not derive from it, so that the next
     * checkpoint must be a full one.
     */
    private volatile long writtenRevision = -1;
    private volatile long keptRevision = Long.MAX_VALUE;
    private volatile boolean recording;
    /**
     * Generation counter, incremented whenever the file's content is replaced or becomes unknown, which invalidates
     * earlier captures.
     */
    private volatile int generation;
    private volatile LongConsumer commitNanos = nanos -> {};
    private volatile LongConsumer loadedBytes = bytes -> {};
    private volatile IntSupplier format = () -> DataFormat.LATEST;
    private volatile long minIndexedBytes = MIN_INDEXED_BYTES;
    private volatile boolean indexed;
    private volatile RemovedVersions removed = new RemovedVersions();

    /** Opens the file, or creates an empty one. Does not change the machine's state. */
    public StateCheckpoint(Path path, StoreMachine machine, ValueBudget budget, @Nullable ExternalValues values)
            throws IOException {
        this(path, PageFile::open, machine, budget, values);
    }

    /**
     * @param path the path passed to the opener; only a name if the opener does not use the file system
     * @param budget memory limits for the machine's state
     * @param values the value store for long values; null to keep them in the file. The caller closes it
     */
    public StateCheckpoint(Path path, StateFile.Opener opener, StoreMachine machine, ValueBudget budget,
            @Nullable ExternalValues values) throws IOException {
        CompressedKeyValue.requireLibrary();
        this.machine = machine;
        this.values = values == null ? new CheckpointValues.InFile() : new CheckpointValues.InValueStore(values);
        file = new StateFile(path, opener, this::forget);
        verification = new ValueVerification(file);
        if (appliedIndex() == 0) {
            this.values.clear();
        }
        machine.keepValuesIn(this::readValues, budget);
        machine.onRemoval((modRevision, subRevision, bytes) -> {
            if (recording) {
                removed.add(modRevision, subRevision, bytes);
            }
        });
    }

    /** Sets the {@link DataFormat} of the data directory, which is the latest by default. */
    public void useFormat(IntSupplier current) {
        format = current;
    }

    /** Sets the size from which a file gets an index. */
    void indexFrom(long bytes) {
        minIndexedBytes = bytes;
    }

    /** Whether a file of this size should have an index. The entries for a value store are as small as those of an index. */
    private boolean wantsIndex(long bytes) {
        return format.getAsInt() >= DataFormat.INDEX && !values.allowsReferences() && bytes >= minIndexedBytes;
    }

    /** Whether exports are compressed, which all members can read once the format allows it. */
    private boolean exportsAsStored() {
        return format.getAsInt() >= DataFormat.INDEX && !values.allowsReferences();
    }

    /** Returns the approximate length of an export. Thread-safe. */
    public long exportBytes() {
        return exportsAsStored() ? file.size().usedBytes() : machine.footprint().keyValueBytes();
    }

    /** Returns the verification of the values that {@link #restore()} has skipped. */
    public ValueVerification verification() {
        return verification;
    }

    /** Estimates the bytes written to remove versions, each of which has a second entry in an index. */
    private long bytesToRemove(RemovedVersions versions) {
        return versions.size() * BYTES_PER_REMOVAL * (indexed ? 2 : 1);
    }

    /** Whether a closed page file refers to values in a value store. */
    public static boolean refersToValues(Path path) throws IOException {
        if (Files.notExists(path)) {
            return false;
        }
        boolean[] found = {false};
        try (PageFile file = PageFile.open(path); PageReader reader = file.read()) {
            reader.visit(StateEntries.firstVersion(), null, (key, value) -> {
                found[0] = StateEntries.isReference(key, value);
                return !found[0];
            });
        }
        return found[0];
    }

    /**
     * Returns the revision after which events must stay in the history because no checkpoint contains them;
     * {@code Long.MAX_VALUE} if none must.
     */
    public long keptRevision() {
        return keptRevision;
    }

    /** Returns the applied index of the state in the file; 0 if it holds no state. */
    public long appliedIndex() {
        return file.appliedIndex();
    }

    /** Returns the applied index of a state written by {@link #export}. */
    public static long appliedIndex(Path exported) throws IOException {
        return StateExport.appliedIndex(exported);
    }

    /** Estimates the disk space that the next checkpoint needs for new versions. Thread-safe. */
    public long bytesToAdd() {
        return SPACE_FACTOR
                * Math.max(0, machine.footprint().keyValueBytes() + removed.bytes() - file.size().keyValueBytes());
    }

    /** Estimates all the disk space that the next checkpoint needs. Thread-safe. */
    public long bytesToSave() {
        return bytesToAdd() + bytesToRemove(removed);
    }

    /** Captures the machine's state at the given applied index and term. */
    public Captured capture(long appliedIndex, long appliedTerm) {
        if (values.hasLostValues()) {
            forget();
        }
        List<StoredLease> leases = StoredLease.allOf(machine.leases());
        SnapshotSource source = new SnapshotSource(machine.store());
        RemovedVersions taken = removed;
        removed = new RemovedVersions();
        if (writtenRevision < 0) {
            keptRevision = source.revision();
            recording = true;
        }
        return new Captured(source, leases, StateSections.capture(machine),
                taken, writtenRevision, appliedIndex, appliedTerm);
    }

    /** A captured state. Compaction removes nothing until it is closed. */
    public final class Captured implements AutoCloseable {
        private final SnapshotSource source;
        private final List<StoredLease> leases;
        private final StateSections sections;
        private final RemovedVersions taken;
        private final int captured = generation;
        private final long since;
        private final long appliedIndex;
        private final long appliedTerm;
        private boolean written;

        Captured(SnapshotSource source, List<StoredLease> leases, StateSections sections,
                RemovedVersions taken, long since, long appliedIndex, long appliedTerm) {
            this.source = source;
            this.leases = leases;
            this.sections = sections;
            this.taken = taken;
            this.since = since;
            this.appliedIndex = appliedIndex;
            this.appliedTerm = appliedTerm;
        }

        /** Returns the approximate disk space needed to write the checkpoint, before it frees old pages; 0 if unknown. */
        public long bytesToWrite() throws IOException {
            if (since < 0) {
                return 0;
            }
            long[] bytes = {bytesToRemove(taken)};
            source.forEachAfter(since, version -> bytes[0] += SPACE_FACTOR * version.size());
            return bytes[0];
        }

        /** Writes the checkpoint and syncs it to disk. Its values can be evicted from memory afterwards. */
        public void write() throws IOException {
            Failpoint.BEFORE_START_DB_TXN.hit();
            file.write(transaction -> {
                try (VersionWriter writer = writer(transaction)) {
                    Failpoint.AFTER_START_DB_TXN.hit();
                    if (generation != captured) {
                        throw new IOException(file.path() + " was replaced after this checkpoint was captured");
                    }
                    put(transaction, writer);
                    indexed = updateIndex(transaction);
                    values.flush();
                    Failpoint.BEFORE_COMMIT.hit();
                    commit(transaction);
                    Failpoint.AFTER_COMMIT.hit();
                    file.measure(source.footprint().keyValueBytes());
                }
            });
            written = true;
            writtenRevision = source.revision();
            keptRevision = source.revision();
            source.evict();
            values.deleted(taken);
        }

        private void commit(PageTransaction transaction) throws IOException {
            long start = System.nanoTime() - file.restedNanos();
            transaction.commit(appliedIndex, appliedTerm);
            commitNanos.accept(System.nanoTime() - file.restedNanos() - start);
        }

        private void put(PageTransaction transaction, VersionWriter writer) throws IOException {
            SnapshotSource.Sink put = version -> {
                unthrottleIfBehind(transaction);
                values.put(writer, version.modRevision(), version.subRevision(), version.keyValue(),
                        version.isTombstone());
            };
            transaction.deleteRange(StateEntries.firstLease(), StateEntries.firstIndex());
            transaction.deleteRange(StateEntries.firstSection(), StateEntries.firstVersion());
            Failpoint.COMPACT_BEFORE_SET_FINISHED_COMPACT.hit();
            transaction.put(StateEntries.revisionsKey(),
                    StateEntries.revisions(source.revision(), source.compactedRevision()));
            Failpoint.COMPACT_AFTER_SET_FINISHED_COMPACT.hit();
            for (StoredLease lease : leases) {
                transaction.put(StateEntries.leaseKey(lease.id()), StateEntries.lease(lease));
            }
            sections.forEach((number, bytes) -> transaction.put(StateEntries.sectionKey(number), bytes));
            if (since < 0) {
                transaction.growWithin(file.room());
                try (PageReader before = file.read()) {
                    writer.replace(before);
                    source.forEach(put);
                    writer.finish();
                }
                return;
            }
            taken.forEach((modRevision, subRevision) -> {
                unthrottleIfBehind(transaction);
                transaction.delete(StateEntries.versionKey(modRevision, subRevision));
            });
            source.forEachAfter(since, put);
        }

        /** Repeats the changes of the versions in the index, or builds or drops it. Returns whether the file then has one. */
        private boolean updateIndex(PageTransaction transaction) throws IOException {
            VersionIndex index = new VersionIndex(transaction);
            boolean exists = index.exists();
            if (exists && since >= 0 && wantsIndex(Long.MAX_VALUE)) {
                taken.forEach(index::remove);
                source.forEachAfter(since, index::add);
                return true;
            }
            if (exists) {
                index.drop();
            }
            if (!wantsIndex(file.usedBytes()) || !hasRoomForIndex()) {
                return false;
            }
            index.create();
            for (KeyVersion version : source.all()) {
                unthrottleIfBehind(transaction);
                index.add(version);
            }
            return true;
        }

        private boolean hasRoomForIndex() {
            try {
                file.room().require(bytesToWrite() + SPACE_FACTOR * source.footprint().indexBytes());
                return true;
            } catch (IOException e) {
                log.warn(LogMarkers.MAY_FLOOD, "The page file gets no index yet, so a start reads all values: {}",
                        e.getMessage());
                return false;
            }
        }

        /**
         * Stops throttling if many writes have arrived since the capture, because they cannot be evicted until the next
         * checkpoint.
         */
        private void unthrottleIfBehind(PageTransaction transaction) {
            if (machine.footprint().keyValueBytes()
                    - source.footprint().keyValueBytes() > MAX_THROTTLED_BACKLOG_BYTES) {
                transaction.unthrottle();
            }
        }

        /** Resumes compaction. If the checkpoint was not written, its changes are included in the next one. */
        @Override
        public void close() {
            if (!written && generation == captured) {
                if (since < 0) {
                    forget();
                } else {
                    removed = taken;
                }
            }
            source.close();
        }
    }

    private VersionWriter writer(PageTransaction transaction) {
        return new VersionWriter(transaction, format.getAsInt() >= DataFormat.COMPRESSION, file.retiringDictionaries());
    }

    /** Reads evicted values. */
    private byte[][] readValues(long[] modRevisions, int[] subRevisions) throws IOException {
        return file.query(reader -> {
            byte[][] found = values.read(reader, modRevisions, subRevisions);
            for (int i = 0; i < found.length; i++) {
                if (found[i] == null) {
                    requireCompacted(modRevisions[i], subRevisions[i]);
                }
            }
            return found;
        });
    }

    /**
     * Throws if the file still refers to a missing value. That is data loss: compaction deletes a value only after its
     * reference.
     */
    private void requireCompacted(long modRevision, int subRevision) throws IOException {
        try (PageReader newest = file.read()) {
            ByteBuffer entry = newest.get(StateEntries.versionKey(modRevision, subRevision));
            if (entry != null && StateEntries.isReference(entry)) {
                throw new IOException("value of revision " + modRevision
                        + " is missing in the value store: restore its data, or remove this member's data directory and add the member again");
            }
        }
    }

    private void forget() {
        generation++;
        writtenRevision = -1;
        keptRevision = Long.MAX_VALUE;
        recording = false;
        removed = new RemovedVersions();
    }

    /** Size of the machine's state in the file, or its size once it is written. Thread-safe. */
    public DatabaseSize size() {
        return file.size().with(machine.footprint().keyValueBytes());
    }

    /**
    * Loads the file's state into the state machine and returns its applied index. If the file has an index, the values are
    * left to the {@link #verification}.
    */
    public long restore() throws IOException {
        StateEntries.Collector collector = new StateEntries.Collector(machine, file.usedBytes(),
                values.allowsReferences());
        try (PageReader reader = file.read()) {
            indexed = VersionIndex.existsIn(reader);
            if (indexed && !verification.isSuspect()) {
                load(reader, StateEntries.firstVersion(), collector::addIndexed);
                verification.skipped();
            } else {
                try (ReadAhead _ = file.readAhead()) {
                    load(reader, null, collector::add);
                }
                verification.passed();
            }
            restoreFrom(collector);
            return reader.appliedIndex();
        }
    }

    private void load(PageReader reader, byte @Nullable [] end, StateExport.Sink entries) throws IOException {
        reader.visit(new byte[0], end, (key, value) -> {
            loadedBytes.accept(value.remaining());
            entries.accept(key, value);
            return true;
        });
    }

    /** Replaces the machine's state with the collected one, which must be that of the file. */
    private void restoreFrom(StateEntries.Collector collector) throws IOException {
        forget();
        writtenRevision = collector.restore();
        keptRevision = writtenRevision;
        recording = true;
        file.measure(machine.footprint().keyValueBytes());
        try (SnapshotSource loaded = new SnapshotSource(machine.store())) {
            loaded.evict(); // It also determines how many of the values that are read may be cached.
        }
    }

    /** A source of a full state. */
    @FunctionalInterface
    private interface Source {
        /** Passes the state's entries to the sink, the versions in order, and returns its applied index. */
        long read(StateExport.Sink entries) throws IOException;
    }

    /**
     * Restores a state while another member exports it, and returns its applied index. Each entry is written to the file
     * and indexed as it arrives, so the file is not read again.
     *
     * @param bytes the approximate length of the export
     */
    public long restore(String name, InputStream exported, long bytes) throws IOException {
        Failpoint.APPLY_BEFORE_OPEN_SNAPSHOT.hit();
        StateEntries.Collector collector = new StateEntries.Collector(machine, bytes, false);
        replace(wantsIndex(bytes), entries -> StateExport.read(name, exported, new StateExport.Sink() {
            @Override
            public void accept(ByteBuffer key, ByteBuffer value) throws IOException {
                collector.add(key.duplicate(), value.duplicate());
                entries.accept(key, value);
            }

            @Override
            public void asStored() {
                entries.asStored();
            }
        }));
        restoreFrom(collector);
        return appliedIndex();
    }

    /** Restores a state from an exported file and returns its applied index. Nothing is loaded until it is verified. */
    public long restore(Path exported) throws IOException {
        Failpoint.APPLY_BEFORE_OPEN_SNAPSHOT.hit();
        try (InputStream content = new BufferedInputStream(Files.newInputStream(exported))) {
            replace(false, entries -> StateExport.read(exported.toString(), content, entries));
        }
        return restore();
    }

    /**
     * Restores the state from an etcd database: writes it to the file and loads it from there.
     *
     * @param revision the revision to raise the store and its last compaction to; 0 keeps those of the database
     * @param appliedIndex the applied index to record for the state
     * @throws IOException if the database is invalid. The message gives the reason, and file and state machine are
     *         unchanged
     */
    public void restoreEtcd(ByteSource database, long revision, long appliedIndex) throws IOException {
        replace(false, entries -> {
            EtcdImport.read(database, revision, entries);
            return appliedIndex;
        });
        restore();
    }

    /** Replaces the state in the file, but not that of the machine. */
    private void replace(boolean withIndex, Source source) throws IOException {
        synchronized (file) {
            forget();
            try (PageReader before = file.read()) {
                file.write(transaction -> overwrite(transaction, withIndex, source));
                indexed = withIndex;
                try (PageReader after = file.read()) {
                    values.replaced(before, after);
                }
            }
        }
    }

    private void overwrite(PageTransaction transaction, boolean withIndex, Source source) throws IOException {
        VersionIndex index = withIndex ? new VersionIndex(transaction) : null;
        try (PageReader before = file.read();
                VersionWriter writer = writer(transaction);
                ReceivedEntries received = new ReceivedEntries(transaction, writer, values, index)) {
            transaction.unthrottle(); // No throttling: no client is served until the restore has finished.
            transaction.growWithin(file.room());
            transaction.deleteRange(StateEntries.revisionsKey(), StateEntries.firstVersion());
            writer.replace(before);
            if (index != null) {
                index.create();
            }
            long appliedIndex = source.read(received);
            writer.finish();
            values.flush();
            Failpoint.APPLY_AFTER_OPEN_SNAPSHOT.hit();
            transaction.commit(appliedIndex, 0);
        }
    }

    /** Writes a consistent copy of the file's state for another member. */
    public void export(OutputStream target) throws IOException {
        try (PageReader reader = file.read(); ReadAhead _ = file.readAhead()) {
            StateExport.write(reader, values, exportsAsStored(), target);
        }
    }

    /** Sets a listener for the duration of each checkpoint's commit, without its pauses in favour of the Raft log. */
    public void onCommit(LongConsumer nanos) {
        commitNanos = nanos;
    }

    /** Sets a listener for the size of each value that is loaded from the file into the state machine. */
    public void onLoad(LongConsumer bytes) {
        loadedBytes = bytes;
    }

    public StateFile file() {
        return file;
    }

    @Override
    public void close() throws IOException {
        verification.close();
        file.close();
    }
}

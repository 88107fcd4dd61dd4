package io.myriad.store.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.disk.OwnerOnly;
import io.myriad.store.failpoint.Failpoint;

/**
 * JRaft's log storage in segment files ({@link LogSegment}), instead of RocksDB: one write and one fsync for all
 * entries that JRaft appends at once, no background work, and it opens in milliseconds.
 *
 * <p><b>Layout.</b> Files are numbered and append-only. The index records where an entry was last written. {@link
 * #truncateSuffix} appends a truncation frame, so a crash cannot leave it half done. {@link #truncatePrefix} deletes
 * files that contain no newer entries; a file is deleted as a whole.
 *
 * <p><b>Memory.</b> Eight bytes per entry: file and offset. Entries are read from the files, and verified, when a slow
 * follower needs them.
 *
 * <p><b>Failure.</b> After a failed read, write or fsync nothing more is written: what reached the disk is unknown until a
 * restart.
 */
final class SegmentedLogStorage implements LogStorage {

    /** Size at which a new segment file is started. */
    static final int SEGMENT_BYTES = 64 << 20;

    static final String SUFFIX = ".log";

    private static final int ENTRY_HEADER_BYTES = 8;
    private static final int OFFSET_BITS = 32;
    private static final int INITIAL_BUFFER_BYTES = 64 << 10;
    private static final int KEPT_BUFFER_BYTES = 4 << 20;
    private static final Logger log = LoggerFactory.getLogger(SegmentedLogStorage.class);

    private final Path directory;
    private final boolean sync;
    private final LongConsumer forceNanos;
    private final Consumer<String> onProblem;
    /** Held while the log is changed, including fsync; reading is possible meanwhile. Acquired before {@link #lock}. */
    private final ReentrantLock changing = new ReentrantLock();
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final ArrayDeque<LogSegment> segments = new ArrayDeque<>();
    private final Map<Integer, LogSegment> byNumber = new HashMap<>();
    private final UnusedSegments unusedSegments = new UnusedSegments();
    private long[] locations = new long[1024];
    private int begin;
    private int count;
    private long firstIndex = 1;
    /** Indexes of the configuration entries found while the log is opened. */
    private final List<Long> configurationIndexes = new ArrayList<>();
    private ByteBuffer buffer = ByteBuffer.allocateDirect(INITIAL_BUFFER_BYTES);
    private volatile boolean broken;
    private final AtomicLong writtenBytes = new AtomicLong();

    private SegmentedLogStorage(Path directory, boolean sync, LongConsumer forceNanos, Consumer<String> onProblem) {
        this.onProblem = onProblem;
        this.directory = directory;
        this.sync = sync;
        this.forceNanos = forceNanos;
    }

    /** Creates an empty log, unless the directory has a segment. */
    static void create(Path directory) throws IOException {
        OwnerOnly.create(directory);
        if (filesEndingWith(directory, SUFFIX).isEmpty()) {
            LogSegment.create(directory, 1, 1).close();
        }
    }

    /**
     * Reads and verifies an existing log.
     *
     * @param forceNanos receives the duration of each fsync
     * @param onProblem receives the reason of each later failure to read or write the files, once
     * @throws DamagedDataException if a segment is missing, truncated or corrupt
     */
    static SegmentedLogStorage open(Path directory, boolean sync, LongConsumer forceNanos, Consumer<String> onProblem)
            throws IOException {
        SegmentedLogStorage storage = new SegmentedLogStorage(directory, sync, forceNanos, onProblem);
        try {
            storage.load();
            return storage;
        } catch (IOException | RuntimeException e) {
            storage.shutdown();
            throw e;
        }
    }

    /** Number of obsolete files waiting for deletion. */
    int unusedFiles() {
        return unusedSegments.waiting();
    }

    @Override
    public boolean init(LogStorageOptions options) {
        lock.writeLock().lock();
        try {
            ConfigurationManager configurations = options.getConfigurationManager();
            for (long index : configurationIndexes) {
                addConfiguration(index, configurations);
            }
            configurationIndexes.clear();
            return true;
        } catch (IOException | RuntimeException e) {
            log.error("Failed to open log in {}: {}", directory, e.getMessage());
            onProblem.accept("failed to open log: " + e.getMessage());
            return false;
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void load() throws IOException {
        List<Path> files = filesEndingWith(directory, SUFFIX);
        if (files.isEmpty()) {
            throw new DamagedDataException("the Raft log is missing: " + directory + " has no *" + SUFFIX + " file");
        }
        for (int i = 0; i < files.size(); i++) {
            boolean last = i == files.size() - 1;
            long number = Long.parseLong(files.get(i).getFileName().toString().substring(0, 16), 16);
            LogSegment segment = LogSegment.open(files.get(i), last,
                    (kind, payload, offset) -> replay(number, kind, payload, offset));
            boolean follows = segments.isEmpty() || segments.getLast().number() + 1 == number;
            add(segment);
            if (segment.number() != number || !follows) {
                throw new DamagedDataException("log file missing before " + files.get(i));
            }
        }
        if (segments.getLast().isSealed()) {
            throw new DamagedDataException("log file missing after " + files.getLast());
        }
        for (LogSegment segment : segments) {
            if (segment.number() < segments.getLast().number()) {
                segment.seal(); // The process may have stopped between a creation and its seal.
            }
        }
        segments.getLast().clearTail();
        for (Path file : filesEndingWith(directory, UnusedSegments.SUFFIX)) {
            unusedSegments.add(file);
        }
    }

    /** Returns the matching files in the order of their names; none if the directory is missing. */
    static List<Path> filesEndingWith(Path directory, String suffix) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> listed = Files.list(directory)) {
            return listed.filter(file -> file.getFileName().toString().endsWith(suffix)).sorted().toList();
        }
    }

    private void replay(long number, byte kind, ByteBuffer payload, long offset) throws DamagedDataException {
        long index = payload.getLong();
        if (kind == LogSegment.BEGIN) {
            if (index != firstIndex + count) {
                // The log was reset before this file was created.
                firstIndex = index;
                count = 0;
            }
            return;
        }
        if (kind == LogSegment.TRUNCATE) {
            keepUntil(index);
            configurationIndexes.removeIf(each -> each > index);
            return;
        }
        if (count == 0) {
            firstIndex = index;
        } else if (index != firstIndex + count) {
            throw new DamagedDataException("log entry " + index + " found after entry " + (firstIndex + count - 1));
        }
        while (payload.hasRemaining()) {
            addLocation(number, offset + payload.position());
            int length = payload.getInt();
            if (payload.get(payload.position() + Integer.BYTES) == EntryType.ENTRY_TYPE_CONFIGURATION.getNumber()) {
                configurationIndexes.add(firstIndex + count - 1);
            }
            payload.position(payload.position() + Integer.BYTES + length);
        }
    }

    private void addConfiguration(long index, ConfigurationManager configurations) throws IOException {
        LogEntry entry = read(index);
        ConfigurationEntry configuration = new ConfigurationEntry();
        configuration.setId(new LogId(entry.getId().getIndex(), entry.getId().getTerm()));
        configuration.setConf(new Configuration(entry.getPeers(), entry.getLearners()));
        if (entry.getOldPeers() != null) {
            configuration.setOldConf(new Configuration(entry.getOldPeers(), entry.getOldLearners()));
        }
        configurations.add(configuration);
    }

    private void add(LogSegment segment) {
        segments.add(segment);
        byNumber.put((int) segment.number(), segment);
    }

    /** Size of the log files, without obsolete ones. Thread-safe. */
    long fileBytes() {
        lock.readLock().lock();
        try {
            return segments.stream().mapToLong(LogSegment::end).sum();
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Whether an obsolete file has yet to be deleted. Thread-safe. */
    boolean hasObsoleteFiles() throws IOException {
        return !filesEndingWith(directory, UnusedSegments.SUFFIX).isEmpty();
    }

    /** Bytes written since the log was opened. Thread-safe. */
    long writtenBytes() {
        return writtenBytes.get();
    }

    /**
     * Starts a new segment, so that the current one can be deleted as soon as its entries are obsolete. Thread-safe.
     */
    void beginFile() {
        changing.lock();
        try {
            if (!broken && segments.getLast().end() > LogSegment.HEADER_BYTES) {
                roll();
            }
        } catch (IOException e) {
            fail(e);
        } finally {
            changing.unlock();
        }
    }

    /** Starts a segment. Its fsyncs need not block readers, one of which is the sender of heartbeats. */
    private void roll() throws IOException {
        LogSegment previous = segments.getLast();
        LogSegment created = LogSegment.create(directory, previous.number() + 1, firstIndex + count);
        lock.writeLock().lock();
        try {
            add(created);
        } finally {
            lock.writeLock().unlock();
        }
        previous.seal();
    }

    private void addLocation(long segmentNumber, long offset) {
        if (begin + count == locations.length) {
            locations = begin > locations.length / 2
                    ? Arrays.copyOfRange(locations, begin, begin + locations.length)
                    : Arrays.copyOfRange(locations, begin, begin + 2 * locations.length);
            begin = 0;
        }
        locations[begin + count++] = segmentNumber << OFFSET_BITS | offset;
    }

    private void keepUntil(long lastKept) {
        count = (int) Math.clamp(lastKept - firstIndex + 1, 0, count);
    }

    private long locationOf(long index) {
        return locations[begin + (int) (index - firstIndex)];
    }

    private LogSegment segmentOf(long location) {
        return Objects.requireNonNull(byNumber.get((int) (location >>> OFFSET_BITS)));
    }

    private LogEntry read(long index) throws IOException {
        long location = locationOf(index);
        LogSegment segment = segmentOf(location);
        long offset = location & 0xFFFF_FFFFL;
        ByteBuffer header = segment.read(offset, ENTRY_HEADER_BYTES);
        ByteBuffer body = segment.read(offset + ENTRY_HEADER_BYTES, header.getInt(0));
        CRC32C checksum = new CRC32C();
        checksum.update(body.duplicate());
        if ((int) checksum.getValue() != header.getInt(4)) {
            throw new IOException("log entry " + index + " is corrupt");
        }
        return LogEntryCodec.read(index, body);
    }

    @Override
    public long getFirstLogIndex() {
        lock.readLock().lock();
        try {
            return firstIndex;
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public long getLastLogIndex() {
        lock.readLock().lock();
        try {
            return firstIndex + count - 1;
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public @Nullable LogEntry getEntry(long index) {
        lock.readLock().lock();
        try {
            return index < firstIndex || index >= firstIndex + count ? null : read(index);
        } catch (IOException e) {
            // JRaft takes this for an entry of term 0, so the log must accept nothing more.
            broken = true;
            log.error("Failed to read log in {}: {}", directory, e.getMessage());
            onProblem.accept("failed to read log in " + directory + ": " + e.getMessage());
            return null;
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        if (entries.isEmpty()) {
            return 0;
        }
        changing.lock();
        try {
            if (broken) {
                return 0;
            }
            Failpoint.RAFT_BEFORE_SAVE.hit();
            append(entries);
            Failpoint.RAFT_AFTER_SAVE.hit();
            return entries.size();
        } catch (IOException | RuntimeException e) {
            fail(e);
            return 0;
        } finally {
            changing.unlock();
        }
    }

    private void append(List<LogEntry> entries) throws IOException {
        long index = entries.getFirst().getId().getIndex();
        prepareFor(index);
        int size = LogSegment.FRAME_HEADER_BYTES + Long.BYTES;
        for (LogEntry entry : entries) {
            size += ENTRY_HEADER_BYTES + LogEntryCodec.size(entry);
        }
        ByteBuffer frame = frame(size);
        frame.putLong(index);
        int[] starts = new int[entries.size()];
        CRC32C checksum = new CRC32C();
        for (int i = 0; i < starts.length; i++) {
            starts[i] = frame.position() - LogSegment.FRAME_HEADER_BYTES;
            int header = frame.position();
            frame.position(header + ENTRY_HEADER_BYTES);
            LogEntryCodec.write(entries.get(i), frame);
            int length = frame.position() - header - ENTRY_HEADER_BYTES;
            checksum.reset();
            checksum.update(frame.slice(header + ENTRY_HEADER_BYTES, length));
            frame.putInt(header, length).putInt(header + 4, (int) checksum.getValue());
        }
        writtenBytes.addAndGet(size);
        LogSegment segment = segments.getLast();
        long payload = segment.append(LogSegment.ENTRIES, frame.flip());
        force(segment);
        lock.writeLock().lock();
        try {
            for (int start : starts) {
                addLocation(segment.number(), payload + start);
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void prepareFor(long index) throws IOException {
        lock.writeLock().lock();
        try {
            if (count == 0) {
                firstIndex = index;
            } else if (index != firstIndex + count) {
                throw new IllegalStateException(
                        "cannot append entry " + index + " after entry " + (firstIndex + count - 1));
            }
        } finally {
            lock.writeLock().unlock();
        }
        if (segments.getLast().end() >= SEGMENT_BYTES) {
            roll();
        }
    }

    /** Returns a buffer for a frame, positioned after the space for the frame header. */
    private ByteBuffer frame(int size) {
        if (buffer.capacity() < size || buffer.capacity() > KEPT_BUFFER_BYTES && size <= KEPT_BUFFER_BYTES) {
            buffer = ByteBuffer.allocateDirect(Math.max(size, INITIAL_BUFFER_BYTES));
        }
        return buffer.clear().limit(size).position(LogSegment.FRAME_HEADER_BYTES);
    }

    private void force(LogSegment segment) throws IOException {
        if (sync) {
            long start = System.nanoTime();
            Failpoint.WAL_BEFORE_SYNC.hit();
            segment.force();
            Failpoint.WAL_AFTER_SYNC.hit();
            forceNanos.accept(System.nanoTime() - start);
        }
    }

    private void fail(Exception e) {
        broken = true;
        log.error("Failed to write log in {}: {}", directory, e.getMessage());
        onProblem.accept("failed to write log in " + directory + ": " + e.getMessage());
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        changing.lock();
        lock.writeLock().lock();
        try {
            if (firstIndexKept > firstIndex) {
                int dropped = (int) Math.min(firstIndexKept - firstIndex, count);
                begin += dropped;
                count -= dropped;
                firstIndex = firstIndexKept;
            }
            deleteUnused();
            return true;
        } catch (IOException e) {
            fail(e);
            return false;
        } finally {
            lock.writeLock().unlock();
            changing.unlock();
        }
    }

    private void deleteUnused() throws IOException {
        if (count == 0 && segments.getLast().nextIndex() != firstIndex) {
            // Start a new segment, whose header preserves the first index of the empty log across a restart.
            roll();
        }
        long oldest = count == 0 ? segments.getLast().number() : locations[begin] >>> OFFSET_BITS;
        while (segments.getFirst().number() < oldest) {
            LogSegment unused = segments.removeFirst();
            byNumber.remove((int) unused.number());
            unusedSegments.add(unused.retire());
        }
        if (count == 0) {
            Failpoint.RAFT_AFTER_WAL_RELEASE.hit();
        }
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        changing.lock();
        lock.writeLock().lock();
        try {
            if (broken) {
                return false;
            }
            ByteBuffer frame = frame(LogSegment.FRAME_HEADER_BYTES + Long.BYTES);
            frame.putLong(lastIndexKept);
            segments.getLast().append(LogSegment.TRUNCATE, frame.flip());
            force(segments.getLast());
            keepUntil(lastIndexKept);
            return true;
        } catch (IOException e) {
            fail(e);
            return false;
        } finally {
            lock.writeLock().unlock();
            changing.unlock();
        }
    }

    @Override
    public boolean reset(long nextLogIndex) {
        changing.lock();
        lock.writeLock().lock();
        try {
            count = 0;
            firstIndex = nextLogIndex;
            roll();
            deleteUnused();
            return true;
        } catch (IOException e) {
            fail(e);
            return false;
        } finally {
            lock.writeLock().unlock();
            changing.unlock();
        }
    }

    @Override
    public void shutdown() {
        changing.lock();
        lock.writeLock().lock();
        try {
            broken = true;
            for (LogSegment segment : segments) {
                segment.close();
            }
            unusedSegments.close();
        } catch (IOException e) {
            log.warn("Failed to close log file: {}", e.getMessage());
        } finally {
            lock.writeLock().unlock();
            changing.unlock();
        }
    }
}

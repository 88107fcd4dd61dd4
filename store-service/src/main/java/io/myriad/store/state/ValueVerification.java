package io.myriad.store.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.disk.DurableFile;
import io.myriad.store.page.PageReader;
import io.myriad.store.page.ReadAhead;

/**
 * Reads the versions of a page file, which a start from the index has skipped, and so verifies their checksums. Damage
 * leaves a marker, after which a start reads the whole file, and fails as it does for a file without an index.
 * Thread-safe.
 */
public final class ValueVerification implements AutoCloseable {

    /** Each step reads from the newest state, so that older pages can be reused. */
    private static final int STEP_BYTES = 16 << 20;
    private static final Logger log = LoggerFactory.getLogger(ValueVerification.class);

    private final StateFile file;
    private final AtomicLong readBytes = new AtomicLong();
    private volatile boolean pending;
    private volatile boolean closed;
    private volatile @Nullable Thread thread;
    private @Nullable Consumer<String> onDamage;

    ValueVerification(StateFile file) {
        this.file = file;
    }

    private Path marker() {
        return file.path().resolveSibling(file.path().getFileName() + ".suspect");
    }

    /** Whether an earlier process has found damage, so that the next load must read the whole file. */
    boolean isSuspect() {
        return Files.exists(marker());
    }

    /** Records that a load has skipped the values. They are verified once in the life of a process. */
    synchronized void skipped() {
        pending = pending || thread == null;
        startIfDue();
    }

    /** Records that a load has read the whole file. */
    void passed() throws IOException {
        pending = false;
        Files.deleteIfExists(marker());
    }

    /** Returns the bytes verified so far; empty if no value remains to be verified. */
    public OptionalLong progress() {
        return pending ? OptionalLong.of(readBytes.get()) : OptionalLong.empty();
    }

    /**
     * Starts verifying in the background, if values were skipped.
     *
     * @param damaged receives the reason if the file is damaged or cannot be read
     */
    public synchronized void start(Consumer<String> damaged) {
        onDamage = damaged;
        startIfDue();
    }

    private void startIfDue() {
        Consumer<String> damaged = onDamage;
        if (pending && damaged != null && thread == null) {
            thread = Thread.ofPlatform().daemon().name("store-verification").start(() -> run(damaged));
        }
    }

    private void run(Consumer<String> damaged) {
        long startNanos = System.nanoTime();
        byte[] next = StateEntries.firstVersion();
        try (ReadAhead _ = file.readAhead()) {
            while (next != null && !closed) {
                byte[] from = next;
                next = file.query(state -> step(state, from)).orElse(null);
            }
        } catch (IOException | RuntimeException e) {
            damaged.accept(e.getMessage() + markSuspect());
            return;
        }
        if (next == null) {
            pending = false;
            log.info("Verified {} MiB of values in {} ms", readBytes.get() >> 20,
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        }
    }

    /** Returns the first key of the next step, if there is one. */
    private Optional<byte[]> step(PageReader state, byte[] from) throws IOException {
        long limit = readBytes.get() + STEP_BYTES;
        AtomicReference<byte @Nullable []> rest = new AtomicReference<>();
        state.visit(from, null, (key, value) -> {
            if (readBytes.getAndAdd(value.remaining()) >= limit) {
                rest.set(StateEntries.bytes(key));
            }
            return rest.get() == null;
        });
        return Optional.ofNullable(rest.get());
    }

    /** Returns the end of a message, which names the failure to write the marker. */
    private String markSuspect() {
        try {
            DurableFile.replace(marker(), new byte[0]);
            return "";
        } catch (IOException e) {
            return "; cannot write " + marker() + ": " + e.getMessage();
        }
    }

    /** Waits for the current step. The thread is not interrupted, since that would close the page file. */
    @Override
    public void close() {
        closed = true;
        Thread running = thread;
        if (running != null && !running.equals(Thread.currentThread())) {
            try {
                running.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

package io.myriad.apiserver.http.stream;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.myriad.api.codec.ByteSink;

/**
 * Writes a large body from a virtual thread in pooled chunks. Only a few chunks are in flight, so that a slow client
 * occupies a few megabytes at most. Clients that stop reading are disconnected.
 */
public final class ChunkedBody implements ByteSink {
    /** Aborts writing after the client has disconnected. */
    public static final class ClientGoneException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public ClientGoneException(String message) {
            super(message, null, false, false);
        }
    }

    private static final int MAX_CHUNKS_IN_FLIGHT = 8;
    /** The memory for the chunks in flight. */
    public static final int BUFFER_BYTES = MAX_CHUNKS_IN_FLIGHT * PlainChunk.BYTES;
    private static final int STALL_TIMEOUT_SECONDS = 60;
    /** A client that has kept its response waiting for this long in total is slow. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ResponseStream stream;
    private final Semaphore permits = new Semaphore(MAX_CHUNKS_IN_FLIGHT);
    private final ChunkSink buffered;
    private final ResponseMemory memory;
    private long written;
    private long waitedNanos;

    public ChunkedBody(ResponseStream stream, ResponseMemory memory) {
        this.stream = stream;
        this.memory = memory;
        this.buffered = new ChunkSink(this::chargedChunk, this::send);
    }

    private BodyChunk chargedChunk() {
        Runnable release = memory.awaitChunk(PlainChunk.BYTES);
        try {
            return new ChargedChunk(stream.newChunk(), release);
        } catch (RuntimeException | Error e) {
            release.run();
            throw e;
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        written += length;
        buffered.write(bytes, offset, length);
    }

    @Override
    public void write(int b) {
        written++;
        buffered.write(b);
    }

    /** Returns the number of bytes written, excluding chunks passed to {@link #send}. */
    public long written() {
        return written;
    }

    /**
     * Returns a sink that buffers a part of the body on any thread. Its chunks must be passed to {@link #send} in
     * order. They are not charged, so the response needs a reservation.
     */
    public ChunkSink part(Consumer<BodyChunk> full) {
        return new ChunkSink(stream::newChunk, full);
    }

    /** Sends a chunk that was filled separately, after all previously sent data. */
    public void send(BodyChunk full) {
        try {
            if (!acquire()) {
                full.drop();
                throw new ClientGoneException("client stopped reading for " + STALL_TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            full.drop();
            throw new ClientGoneException("interrupted");
        }
        if (stream.closed()) {
            full.drop();
            throw new ClientGoneException("client disconnected");
        }
        full.send(stream.closeIfUnread(permits::release));
        // Virtual threads are not preempted: without yielding, short requests would wait behind a large list.
        Thread.yield();
    }

    private boolean acquire() throws InterruptedException {
        long startNanos = System.nanoTime();
        boolean acquired = permits.tryAcquire(SLOW_NANOS - waitedNanos, TimeUnit.NANOSECONDS);
        waitedNanos += System.nanoTime() - startNanos;
        if (acquired) {
            return true;
        }
        memory.waitsForClient();
        return permits.tryAcquire(STALL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Sends the buffered data. */
    public void flush() {
        buffered.flush();
    }

    /** Sends the remaining data and ends the body. */
    public void end() {
        buffered.flush();
        buffered.drop();
        stream.end();
    }

    /** Aborts the response, so that the client sees a truncated body. */
    public void abort() {
        buffered.drop();
        stream.abort();
    }
}

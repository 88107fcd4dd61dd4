package io.myriad.apiserver.http.encoding;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.share.RequestContext;

/**
 * Encodes the blocks of a large response in parallel, a few ahead of the writer, and returns them in order. All
 * responses share one platform thread per processor. Virtual threads are not used because they are not preempted, so
 * short requests would wait behind many blocks.
 *
 * @param <T> the type of a block
 */
public final class ParallelEncoder<T> {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    static final int MAX_PENDING = 2 * PROCESSORS;
    private static final int IDLE_SECONDS = 10;
    private static final ThreadPoolExecutor THREADS = new ThreadPoolExecutor(PROCESSORS, PROCESSORS, IDLE_SECONDS,
            TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("apiserver-blocks-", 0).factory());

    static {
        THREADS.allowCoreThreadTimeOut(true);
    }

    private final Queue<CompletableFuture<T>> blocks = new ArrayDeque<>();
    private final int maxPending;
    private final RequestContext request = RequestContext.current();

    /** Creates an encoder that runs two blocks ahead per processor. */
    ParallelEncoder() {
        this(MAX_PENDING);
    }

    /** @param maxPending the maximum number of blocks that have been added but not taken */
    ParallelEncoder(int maxPending) {
        this.maxPending = maxPending;
    }

    /** Returns the number of blocks, across all responses, that are waiting for a thread. */
    public static int waiting() {
        return THREADS.getQueue().size();
    }

    boolean isEmpty() { return blocks.isEmpty(); }

    /** Whether the next block has to be taken before another one is added. */
    boolean isFull() {
        return blocks.size() >= maxPending;
    }

    /** Submits a block. It is encoded on the calling thread if it is the last one and no other is pending. */
    void add(Supplier<T> block, boolean last) {
        blocks.add(last && blocks.isEmpty()
                ? CompletableFuture.supplyAsync(block, Runnable::run)
                : CompletableFuture.supplyAsync(() -> request.charged(block), THREADS));
    }

    /** Waits for the next block and returns it. */
    T next() {
        try {
            T block = blocks.element().get();
            blocks.remove();
            request.progressed();
            return block;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkedBody.ClientGoneException("interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Discards the remaining blocks, passing each to {@code dropped} once it is encoded. */
    void discard(Consumer<T> dropped) {
        blocks.forEach(block -> block.thenAccept(dropped));
        blocks.clear();
    }
}

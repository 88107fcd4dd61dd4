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

/**
 * Blocks of a long answer, which are made a few ahead of what is written, and come in order. All answers share one thread
 * for each processor. These are no virtual threads: nothing interrupts those, so that short requests would wait for
 * many blocks.
 *
 * @param <T> a block
 */
public final class BlocksAhead<T> {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final int MOST = 2 * PROCESSORS;
    private static final int IDLE_SECONDS = 10;
    private static final ThreadPoolExecutor THREADS = new ThreadPoolExecutor(PROCESSORS, PROCESSORS, IDLE_SECONDS,
            TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("apiserver-blocks-", 0).factory());

    static {
        THREADS.allowCoreThreadTimeOut(true);
    }

    private final Queue<CompletableFuture<T>> blocks = new ArrayDeque<>();
    private final int most;

    /** Blocks that are made by as many threads as there are. */
    BlocksAhead() {
        this(MOST);
    }

    /** @param most how many blocks there may be that have not been taken */
    BlocksAhead(int most) {
        this.most = most;
    }

    /** The blocks of all answers that wait for a thread. */
    public static int waiting() {
        return THREADS.getQueue().size();
    }

    boolean isEmpty() { return blocks.isEmpty(); }

    /** Whether the next block has to be taken before another one is added. */
    boolean isFull() {
        return blocks.size() >= most;
    }

    /** Adds a block, which is made by another thread unless it is the last and no other one is under way. */
    void add(Supplier<T> block, boolean last) {
        blocks.add(CompletableFuture.supplyAsync(block, last && blocks.isEmpty() ? Runnable::run : THREADS));
    }

    /** Takes the next block, and waits for it. */
    T next() {
        try {
            T block = blocks.element().get();
            blocks.remove();
            return block;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ChunkedBody.ClientGoneException("interrupted");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(failed.getCause());
        }
    }

    /** Forgets the blocks that are left. {@code dropped} takes each, as soon as it is made. */
    void discard(Consumer<T> dropped) {
        blocks.forEach(block -> block.thenAccept(dropped));
        blocks.clear();
    }
}

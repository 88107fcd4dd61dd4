package io.myriad.interpreter.limit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Runs the programs of simulated containers on dedicated platform threads. Only a few run at a time, each in a
 * {@link Slot}, round-robin between namespaces. Cancelling a program's future stops it at its next checkpoint.
 * Thread-safe.
 *
 * <p>A program yields its slot after a time slice and while it blocks, but keeps its thread. Callers limit the number
 * of sessions. Short programs have no thread while queued, and none starts while another is paused.
 */
public final class ProgramExecutor implements AutoCloseable {
    private static final int SLOTS_MAX = 4;
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** The stack size: several times what the most deeply nested script needs. */
    private static final long STACK_BYTES = 2 << 20;

    /**
     * A scheduling queue. Sessions have their own, so they do not wait behind the short programs of their namespace.
     */
    private record Lane(String namespace, boolean sessions) {}

    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("container-program-", 0).stackSize(STACK_BYTES).factory());
    /** The lanes with waiting tasks, in round-robin order. */
    private final LinkedHashMap<Lane, LinkedHashSet<Task<?>>> lanes = new LinkedHashMap<>();
    /** Short programs that have yielded their slot. */
    private final Deque<Task<?>> paused = new ArrayDeque<>();
    private int freeSlots;
    private volatile boolean closed;

    /** Creates an executor that uses at most half of the processors. */
    public ProgramExecutor() {
        this(Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, SLOTS_MAX));
    }

    ProgramExecutor(int slots) {
        this.freeSlots = slots;
    }

    /** Runs a program that never blocks for long and has a small work limit. */
    public <T> CompletableFuture<T> submit(String namespace, Function<Slot, T> program) {
        return start(new Task<>(new Lane(namespace, false), program));
    }

    /** Runs a program that may block or compute for a long time. */
    public <T> CompletableFuture<T> startSession(String namespace, Function<Slot, T> program) {
        return start(new Task<>(new Lane(namespace, true), program));
    }

    private <T> CompletableFuture<T> start(Task<T> task) {
        task.result.whenComplete((value, error) -> task.abort());
        enqueue(task);
        return task.result;
    }

    private synchronized void enqueue(Task<?> task) {
        lanes.computeIfAbsent(task.lane, lane -> new LinkedHashSet<>()).add(task);
        dispatch();
    }

    /** Frees a task's slot and moves its lane to the end of the round-robin order. */
    private synchronized void release(Task<?> task) {
        LinkedHashSet<Task<?>> others = lanes.get(task.lane);
        if (others != null) {
            lanes.putLast(task.lane, others);
        }
        freeSlots++;
        dispatch();
    }

    /** Requeues a task at the end of its time slice. */
    private synchronized void pause(Task<?> task) {
        if (!task.lane.sessions) {
            paused.add(task);
        }
        lanes.computeIfAbsent(task.lane, lane -> new LinkedHashSet<>()).add(task);
        release(task);
    }

    private void dispatch() {
        while (freeSlots > 0 && !lanes.isEmpty()) {
            Task<?> next = lanes.firstEntry().getValue().getFirst();
            if (!next.lane.sessions && !paused.isEmpty()) {
                lanes.putLast(next.lane, lanes.firstEntry().getValue());
                next = paused.removeFirst();
            }
            dequeue(next);
            if (next.started) {
                freeSlots--;
                next.resumed.release();
            } else if (next.launch()) {
                freeSlots--;
            }
        }
    }

    private void dequeue(Task<?> task) {
        LinkedHashSet<Task<?>> lane = lanes.remove(task.lane);
        if (lane != null) {
            lane.remove(task);
            if (!lane.isEmpty()) {
                lanes.put(task.lane, lane);
            }
        }
    }

    /** Stops all programs. */
    @Override
    public void close() {
        closed = true;
        threads.shutdownNow();
    }

    private final class Task<T> implements Slot {
        private final Lane lane;
        private final Function<Slot, T> program;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final Semaphore resumed = new Semaphore(0);
        /** This field and {@link #thread} are guarded by the executor's lock. */
        private boolean started;
        private @Nullable Thread thread;
        private long sliceStart;

        Task(Lane lane, Function<Slot, T> program) {
            this.lane = lane;
            this.program = program;
        }

        boolean launch() {
            started = true;
            try {
                threads.execute(this::run);
                return true;
            } catch (RejectedExecutionException | OutOfMemoryError e) {
                result.completeAsync(() -> {
                    throw new IllegalStateException("no thread for the program", e);
                }); // callbacks must not run under the executor's lock
                return false;
            }
        }

        private void run() {
            setThread(Thread.currentThread());
            sliceStart = System.nanoTime();
            try {
                T value;
                try {
                    checkpoint();
                    value = program.apply(this);
                } finally {
                    setThread(null);
                    release(this);
                }
                result.complete(value);
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        }

        private void setThread(@Nullable Thread current) {
            synchronized (ProgramExecutor.this) {
                thread = current;
            }
        }

        void abort() {
            synchronized (ProgramExecutor.this) {
                if (!started) {
                    dequeue(this);
                } else if (thread != null) {
                    thread.interrupt();
                }
            }
        }

        @Override
        public void checkpoint() {
            if (System.nanoTime() - sliceStart > SLICE_NANOS) {
                pause(this);
                awaitSlot();
            }
            if (closed || result.isDone()) {
                throw new CancellationException();
            }
        }

        @Override
        public <V> V await(Wait<V> wait) throws InterruptedException {
            release(this);
            try {
                return wait.call();
            } finally {
                enqueue(this);
                awaitSlot();
            }
        }

        private void awaitSlot() {
            resumed.acquireUninterruptibly();
            sliceStart = System.nanoTime();
        }
    }
}

package io.myriad.interpreter.limit;

import java.util.function.LongPredicate;

import io.myriad.interpreter.limit.LimitException.Limit;

/**
 * The work and memory limits of one run of a user-supplied program. The program charges its budget before doing the
 * work, and gets a {@link LimitException} if that would exceed a limit. A unit of work is about one character
 * processed. Not thread-safe.
 *
 * <p>Memory is either temporary, which is charged with {@link #allocate} and freed like a stack with {@link #mark} and
 * {@link #release}, or retained in a {@link Holding}.
 */
public final class Budget {
    /** The limit on the temporary and retained memory of one run. */
    public static final long MEMORY_BYTES_MAX = 32 << 20;
    /** Units of work between two checkpoints. */
    private static final int CHECKPOINT_WORK = 4_096;
    private static final int MEMORY_STEP_BYTES = 32 << 10;
    private static final int VALUE_OVERHEAD_BYTES = 48;

    private final long workMax;
    private final Runnable checkpoint;
    private final LongPredicate reserve;
    private long work;
    private long nextCheckpoint;
    private long temporary;
    private long retained;
    private long reserved;

    /**
     * @param checkpoint called at short intervals; may pause the program or abort it with an exception
     * @param reserve reserves additional bytes for the program, and returns false if they are not available
     */
    public Budget(long workMax, Runnable checkpoint, LongPredicate reserve) {
        this.workMax = workMax;
        this.checkpoint = checkpoint;
        this.reserve = reserve;
    }

    /** Creates a budget for a program that is never paused and uses no shared memory pool. */
    public Budget(long workMax) {
        this(workMax, () -> {}, bytes -> true);
    }

    /** Estimates the memory of a value with the given number of characters. */
    public static long bytes(long characters) {
        return 2 * characters + VALUE_OVERHEAD_BYTES;
    }

    /** Charges units of work. */
    public void spend(long units) {
        work += units;
        if (work > nextCheckpoint) {
            if (work > workMax) {
                throw new LimitException(Limit.WORK, "exceeded the work limit of " + workMax + " steps");
            }
            checkpoint.run();
            nextCheckpoint = Math.min(workMax, work + CHECKPOINT_WORK);
        }
    }

    /** Returns the work charged so far. */
    public long spent() {
        return work;
    }

    /** Charges the work and temporary memory for a new value with the given number of characters. */
    public void allocate(long characters) {
        spend(characters + 1);
        occupy(bytes(characters));
    }

    /** Charges temporary memory only. */
    public void occupy(long bytes) {
        require(bytes);
        temporary += bytes;
    }

    /** Returns the temporary memory in use, to be passed to {@link #release}. */
    public long mark() {
        return temporary;
    }

    /** Frees the temporary memory that was charged since a mark. */
    public void release(long mark) {
        temporary = mark;
    }

    /** Opens an account for memory that is retained until it is closed. */
    public Holding hold() {
        return new Holding();
    }

    private void require(long bytes) {
        long needed = temporary + retained + bytes;
        if (needed <= reserved) {
            return;
        }
        if (needed > MEMORY_BYTES_MAX) {
            throw new LimitException(Limit.MEMORY, "exceeded the memory limit of " + (MEMORY_BYTES_MAX >> 20) + " MiB");
        }
        long more = Math.ceilDiv(needed - reserved, MEMORY_STEP_BYTES) * MEMORY_STEP_BYTES;
        if (!reserve.test(more)) {
            throw new LimitException(Limit.MEMORY, "exceeded the memory that the commands of its namespace share");
        }
        reserved += more;
    }

    /** An account of retained memory. */
    public final class Holding implements AutoCloseable {
        private long held;

        private Holding() {}

        /** Charges bytes, or frees them if negative. */
        public void add(long bytes) {
            require(bytes);
            held += bytes;
            retained += bytes;
        }

        /** Returns the bytes currently charged. */
        public long bytes() {
            return held;
        }

        @Override
        public void close() {
            retained -= held;
            held = 0;
        }
    }
}

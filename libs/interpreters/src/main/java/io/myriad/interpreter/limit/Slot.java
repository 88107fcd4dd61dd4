package io.myriad.interpreter.limit;

/** A program's permit to run on a processor of the {@link ProgramExecutor}. Confined to the program's thread. */
public interface Slot {
    /** A blocking call. */
    interface Wait<T> {
        /** Blocks until the result is available. */
        T call() throws InterruptedException;
    }

    /**
     * Yields to other programs if the time slice is used up.
     *
     * @throws CancellationException if the program was cancelled
     */
    void checkpoint();

    /** Releases the slot while the call blocks. */
    <T> T await(Wait<T> wait) throws InterruptedException;
}

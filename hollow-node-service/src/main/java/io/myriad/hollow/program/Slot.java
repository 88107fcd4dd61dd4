package io.myriad.hollow.program;

/** A program's right to use a processor of the {@link ProgramExecutor}. For the program's thread. */
public interface Slot {
    /** A call that blocks. */
    interface Wait<T> {
        /** Blocks until there is a result. */
        T call() throws InterruptedException;
    }

    /**
     * Lets other programs run if it is their turn.
     *
     * @throws CancellationException if the program was cancelled
     */
    void checkpoint();

    /** Lets other programs run while the call blocks. */
    <T> T await(Wait<T> wait) throws InterruptedException;
}

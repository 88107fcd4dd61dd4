package io.myriad.throwaway;

import java.io.IOException;

/** Reverts what an operation has set up. */
public interface Undo {
    void run() throws IOException, InterruptedException;
}

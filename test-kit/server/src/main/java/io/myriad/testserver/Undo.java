package io.myriad.testserver;

import java.io.IOException;

/** Reverts what an operation has set up. */
interface Undo {
    void run() throws IOException, InterruptedException;
}

package io.myriad.hollow.server;

import io.myriad.interpreter.limit.Slot;

/** The slot of a program that runs on the test's thread. */
final class OwnSlot implements Slot {
    @Override
    public void checkpoint() {}

    @Override
    public <T> T await(Wait<T> wait) throws InterruptedException {
        return wait.call();
    }
}

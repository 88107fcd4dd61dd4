package io.myriad.test;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Actions that each run once, in reverse order, even if some fail. Thread-safe. */
final class Cleanup implements Runnable {
    private final Deque<Runnable> actions = new ConcurrentLinkedDeque<>();

    void add(Runnable action) {
        actions.push(action);
    }

    /** Returns a part that can run earlier. */
    Cleanup child() {
        Cleanup child = new Cleanup();
        child.add(() -> actions.remove(child));
        add(child);
        return child;
    }

    @Override
    public void run() {
        RuntimeException failure = null;
        for (Runnable action = actions.poll(); action != null; action = actions.poll()) {
            try {
                action.run();
            } catch (RuntimeException e) {
                if (failure == null) {
                    failure = e;
                } else {
                    failure.addSuppressed(e);
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}

package io.myriad.local.client;

import java.util.Collection;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;

/** Sends the requests for many objects concurrently. */
public final class Concurrently {
    private static final int IN_FLIGHT_MAX = 64;

    private Concurrently() {}

    /** Runs an action for each object, and throws the first failure. An object that no longer exists is no failure. */
    public static <T> void forEach(Collection<T> objects, Consumer<T> action) throws InterruptedException {
        Semaphore slots = new Semaphore(IN_FLIGHT_MAX);
        Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
        for (Iterator<T> rest = objects.iterator(); rest.hasNext() && failures.isEmpty();) {
            T object = rest.next();
            slots.acquire();
            Thread.startVirtualThread(() -> {
                try {
                    action.accept(object);
                } catch (RuntimeException e) {
                    if (!(e instanceof StatusException status && status.status().reason() == StatusReason.NOT_FOUND)) {
                        failures.add(e);
                    }
                } finally {
                    slots.release();
                }
            });
        }
        slots.acquire(IN_FLIGHT_MAX);
        if (!failures.isEmpty()) {
            throw failures.element();
        }
    }
}

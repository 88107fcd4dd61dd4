package io.myriad.benchmarks.store;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The parts of a load, each in a thread of its own. */
final class Together {
    private static final long LIMIT_SECONDS = 300;

    private Together() {}

    /** Returns when all have ended. The first that fails, or is not done in time, is an exception here. */
    static void run(List<? extends Callable<Void>> parts) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(parts.size());
        try {
            for (Future<Void> part : threads.invokeAll(parts, LIMIT_SECONDS, TimeUnit.SECONDS)) {
                part.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}

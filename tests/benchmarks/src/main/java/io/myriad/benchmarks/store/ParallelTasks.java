package io.myriad.benchmarks.store;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs the tasks of a workload in parallel, each on its own thread. */
final class ParallelTasks {
    private static final long LIMIT_SECONDS = 300;

    private ParallelTasks() {}

    /** Waits until all tasks have finished. Throws if one fails or times out. */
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

package io.myriad.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import com.sun.management.ThreadMXBean;

/**
 * Limits what one input may cost a {@link FuzzTarget}: one second of processor time and 64 MiB of heap.
 *
 * <p>Each input is measured by the processor time and the allocations of its thread. Both overestimate: they include
 * class loading, the fuzzer's instrumentation and short-lived objects. An input that exceeds either is therefore run
 * again in a new JVM whose heap is limited, and is a finding only if it fails there.
 */
public final class FuzzBudget {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(1);
    private static final long HEAP_LIMIT_BYTES = 64L << 20;
    /** Heap of the new JVM for classes, schemas and the collector's own needs. */
    private static final long BASE_HEAP_BYTES = 24L << 20;
    /** After an input has passed in a new JVM, only inputs that cost this many percent of it are run there. */
    private static final int RECHECK_PERCENT = 125;
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private final FuzzTarget target;
    private Cost tolerated = new Cost(TIME_LIMIT.toNanos(), HEAP_LIMIT_BYTES);

    private record Cost(long nanos, long bytes) {
        boolean exceeds(Cost limit) {
            return nanos > limit.nanos || bytes > limit.bytes;
        }
    }

    FuzzBudget(FuzzTarget target) {
        this.target = target;
    }

    /** Runs one input; throws what the target throws, or an {@link AssertionError} if it costs too much. */
    void run(byte[] input) throws Exception {
        // The first run may have loaded classes.
        if (measure(target, input).exceeds(tolerated)) {
            Cost cost = measure(target, input);
            if (cost.exceeds(tolerated)) {
                runInNewJvm(input);
                tolerated = new Cost(Math.max(tolerated.nanos, cost.nanos * RECHECK_PERCENT / 100),
                        Math.max(tolerated.bytes, cost.bytes * RECHECK_PERCENT / 100));
            }
        }
    }

    private static Cost measure(FuzzTarget target, byte[] input) throws Exception {
        long nanos = THREADS.getCurrentThreadCpuTime();
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        target.accept(input.clone());
        return new Cost(THREADS.getCurrentThreadCpuTime() - nanos, THREADS.getCurrentThreadAllocatedBytes() - bytes);
    }

    private void runInNewJvm(byte[] input) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + (BASE_HEAP_BYTES + HEAP_LIMIT_BYTES), "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError",
                "-cp", System.getProperty("java.class.path"), FuzzBudget.class.getName(), target.getClass().getName()))
                .redirectErrorStream(true).start();
        try {
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input);
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new AssertionError(
                        "an input of " + input.length + " bytes exceeds the budget: " + output.strip());
            }
        } finally {
            process.destroyForcibly();
        }
    }

    /** The new JVM: runs the target that the argument names on standard input. */
    public static void main(String... arguments) throws Exception {
        FuzzTarget target = FuzzTarget.named(arguments[0]);
        byte[] input = System.in.readAllBytes();
        long limitNanos = TIME_LIMIT.toNanos();
        if (measure(target, input).nanos > limitNanos) {
            long nanos = measure(target, input).nanos;
            if (nanos > limitNanos) {
                System.out.println(Duration.ofNanos(nanos).toMillis() + " ms of processor time");
                System.exit(1);
            }
        }
        System.exit(0); // the target may have started threads
    }
}

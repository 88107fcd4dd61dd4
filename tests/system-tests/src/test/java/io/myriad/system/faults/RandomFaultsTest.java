package io.myriad.system.faults;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.myriad.system.MyriadCommand;
import io.myriad.testing.Directories;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Random combinations of faults on a replicated cluster; see docs/guarantees.md. Seeds follow each other on one cluster
 * until one fails, whose files then stay in {@code target/faults}.
 */
@Tag("faults")
final class RandomFaultsTest {
    /** Seeds and ranges, such as {@code 7,11..70}. */
    private static final String SEEDS = System.getProperty("faults.seeds", "3..10");
    /** The number of clusters that run side by side. */
    private static final int PARALLEL = Integer.getInteger("faults.parallel", 1);
    private static final Path RESULTS = Path.of("target", "faults").toAbsolutePath();

    @Test
    @Tag("ci")
    void firstSeeds() throws Exception {
        assertThat(failures("1..2")).isEmpty();
    }

    @Test
    void furtherSeeds() throws Exception {
        assertThat(failures(SEEDS)).isEmpty();
    }

    private static Stream<Long> range(String text) {
        String[] ends = text.split("\\.\\.", -1);
        return LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])).boxed();
    }

    private static List<String> failures(String ranges) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "namespaces and firewall rules take root");
        // The namespaces have no network, which a build may need.
        Path build = Files.createTempDirectory(Files.createDirectories(RESULTS), "build-");
        new MyriadCommand(build).run("version");
        Directories.delete(build);
        Queue<Long> seeds = new ConcurrentLinkedQueue<>(
                Stream.of(ranges.split(",", -1)).flatMap(RandomFaultsTest::range).toList());
        assertThat(seeds).as("seeds").isNotEmpty();
        Callable<List<String>> runner = () -> {
            List<String> failures = new ArrayList<>();
            for (Long seed = seeds.poll(); seed != null; seed = seeds.poll()) {
                failures.addAll(runOnNewCluster(seed, seeds));
            }
            return failures;
        };
        List<String> failures = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<List<String>> result : threads.invokeAll(Collections.nCopies(PARALLEL, runner))) {
                failures.addAll(result.get());
            }
        }
        return failures;
    }

    /** Runs seeds until one fails, and returns its report. */
    private static List<String> runOnNewCluster(long first, Queue<Long> further)
            throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(RESULTS, "from-" + first + "-");
        Path errors = home.resolve("failure.txt");
        // The shell is the first process of the PID namespace: it reaps orphans, and its end kills all others.
        Process process = new ProcessBuilder("unshare", "--net", "--pid", "--mount-proc", "--kill-child", "sh", "-c",
                "\"$@\"; exit $?", "sh", Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmx512m",
                "-Dslf4j.internal.verbosity=ERROR", "-Dmyriad.checkout=" + MyriadCommand.checkout(), "-cp",
                System.getProperty("java.class.path"),
                SeedRunner.class.getName(), home.toString()).redirectError(errors.toFile()).start();
        try (BufferedReader answers = process.inputReader(UTF_8); Writer requests = process.outputWriter(UTF_8)) {
            for (Long seed = first; seed != null; seed = further.poll()) {
                System.out.print(describe(seed));
                long began = System.nanoTime();
                requests.append(seed + "\n").flush();
                String answer = answers.readLine();
                long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
                if (answer == null || !answer.startsWith(SeedRunner.PASSED)) {
                    String report = """
                            seed %d FAILED after %d s: %s%sIts history, the logs and the data are in %s
                            To repeat it: -Dtest='RandomFaultsTest#furtherSeeds' -Dfaults.seeds=%d
                            """.formatted(seed, seconds, Files.readString(errors), describe(seed), home, seed);
                    System.out.print(report);
                    return List.of(report);
                }
                System.out.printf("seed %d %s in %d s%n", seed, answer, seconds);
            }
        } finally {
            process.waitFor();
        }
        Directories.delete(home);
        return List.of();
    }

    private static String describe(long seed) {
        return Schedule.of(seed).stream().map(episode -> "  episode, " + episode)
                .collect(Collectors.joining("", "schedule of seed " + seed + ":\n", ""));
    }
}

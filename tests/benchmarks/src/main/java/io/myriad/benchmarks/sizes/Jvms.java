package io.myriad.benchmarks.sizes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import io.myriad.benchmarks.Latencies;
import io.myriad.benchmarks.processes.Processes;
import io.myriad.benchmarks.processes.ShellCommand;

/** Collects heap sizes and GC pauses from the JVMs of a cluster with {@code jcmd}. */
final class Jvms {
    private static final String JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    private static final Duration LIMIT = Duration.ofMinutes(2);
    /**
     * Matches a GC safepoint. The pause is the time to reach it plus the time at it; threads already run again while
     * leaving it.
     */
    private static final Pattern PAUSE = Pattern
            .compile("Safepoint \"(?:Z|G1)\\w+\".* Reaching safepoint: (\\d+) ns, At safepoint: (\\d+) ns");
    private static final Pattern LIVE_BYTES = Pattern.compile("(?m)^Total +\\d+ +(\\d+)$");

    private final List<Long> pids;
    private final Path directory;

    /** @param directory the directory for the JVMs' logs */
    Jvms(Processes processes, Path directory) {
        this.pids = processes.pids().values().stream().filter(Jvms::isJvm).toList();
        this.directory = directory;
    }

    private static boolean isJvm(long pid) {
        return ProcessHandle.of(pid).flatMap(process -> process.info().command())
                .filter(command -> command.endsWith("/java")).isPresent();
    }

    void recordPauses() throws IOException, InterruptedException {
        for (long pid : pids) {
            ask(pid, "VM.log", "output=" + pauseLog(pid), "output_options=filecount=0", "what=safepoint");
        }
    }

    /** Returns the GC pauses since {@link #recordPauses}. */
    Latencies pauses() throws IOException {
        Latencies pauses = new Latencies();
        for (long pid : pids) {
            PAUSE.matcher(Files.readString(pauseLog(pid))).results()
                    .forEach(pause -> pauses.add(Long.parseLong(pause.group(1)) + Long.parseLong(pause.group(2))));
        }
        return pauses;
    }

    private Path pauseLog(long pid) {
        return directory.resolve("pauses-" + pid + ".log");
    }

    /** Returns the total live heap of all JVMs. Each is paused while it counts its objects. */
    long liveMebibytes() throws IOException, InterruptedException {
        long bytes = 0;
        for (long pid : pids) {
            bytes += LIVE_BYTES.matcher(ask(pid, "GC.class_histogram")).results()
                    .mapToLong(total -> Long.parseLong(total.group(1))).findFirst()
                    .orElseThrow(() -> new IOException("process " + pid + " did not count its objects"));
        }
        return bytes >> 20;
    }

    private String ask(long pid, String... command) throws IOException, InterruptedException {
        Path answer = Files.createTempFile(directory, "jcmd", ".log");
        new ShellCommand(JCMD, Long.toString(pid)).add(command).run(answer, LIMIT);
        return Files.readString(answer);
    }
}

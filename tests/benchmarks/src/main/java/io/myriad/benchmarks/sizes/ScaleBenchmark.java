package io.myriad.benchmarks.sizes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.benchmarks.processes.Processes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.testing.Directories;

/** The scale test, started by {@code tests/benchmarks/first-sizes}. The script documents its usage. */
final class ScaleBenchmark {
    /** Time allowed for the processes to release memory after the load. */
    private static final Duration SETTLING = Duration.ofMinutes(1);
    /**
     * The load has ended when less than one core is used for this long. Events are still written for a while after the
     * last pod runs.
     */
    private static final Duration CALM = Duration.ofSeconds(5);
    private static final Duration PEAK_LIMIT = Duration.ofMinutes(5);
    private static final Duration AT_REST = Duration.ofMinutes(1);

    private final Settings settings;
    private final Path work;
    private final Report report = new Report();
    private final MyriadCluster cluster;

    private ScaleBenchmark(Settings settings, Path checkout, Path work) {
        this.settings = settings;
        this.work = work;
        this.cluster = new MyriadCluster(checkout.resolve("myriad"), work.resolve("home"));
    }

    /** The first argument is the checkout's directory; the others are those of the command. */
    public static void main(String... arguments) throws IOException {
        Settings settings;
        try {
            settings = Settings.parse(List.of(arguments).subList(1, arguments.length).toArray(String[]::new));
        } catch (IllegalArgumentException e) {
            System.err.println("first-sizes: " + e.getMessage() + " (see 'tests/benchmarks/first-sizes --help')");
            System.exit(2);
            return;
        }
        ScaleBenchmark run = new ScaleBenchmark(settings, Path.of(arguments[0]),
                Files.createTempDirectory("first-sizes"));
        // Clean up on any exit, including Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(run::end, "end"));
        try {
            run.run();
        } catch (IOException | InterruptedException | RuntimeException e) {
            System.err.println("first-sizes: " + e.getMessage());
            System.exit(1);
        }
        System.out.print(settings.json() ? run.report.json() : run.report.table());
    }

    private void run() throws IOException, InterruptedException {
        progress("creating a cluster with " + settings.nodes() + " nodes");
        List<String> flags = new ArrayList<>(settings.pools() == 0
                ? List.of("--nodes", Integer.toString(settings.nodes()))
                : List.of("--pools", Files.writeString(work.resolve("pools.yaml"), pools()).toString()));
        flags.addAll(settings.createFlags());
        MemoryMonitor memory = MemoryMonitor.start(cluster);
        double seconds = cluster.create(flags.toArray(String[]::new));
        report.created(settings.nodes(), seconds, cluster.processes().memory());
        Jvms jvms = new Jvms(cluster.processes(), work);
        if (settings.pods() > 0) {
            jvms.recordPauses();
            load();
            report.paused(jvms.pauses());
        }
        report.memory(cluster.processes().memory(), memory.peak());
        if (settings.rest()) {
            rest(jvms);
        }
        if (settings.restart()) {
            progress("stopping and starting the cluster");
            report.restarted(cluster.restart(), cluster.processes().totalCpuSeconds());
        }
        if (settings.keep()) {
            progress("left running: KUBECONFIG=" + cluster.kubeconfig() + " MYRIAD_HOME=" + work.resolve("home"));
        }
    }

    /** Returns pools that differ in size and labels. Each has three zones, and every third has GPUs. */
    private String pools() {
        StringBuilder file = new StringBuilder("apiVersion: config.myriad.io/v1alpha1\nkind: NodePools\npools:\n");
        for (int i = 0; i < settings.pools(); i++) {
            int cores = 16 << i % 4;
            file.append("""
                    - name: pool-%1$d
                      count: %2$d
                      resources: {cpu: %3$d, memory: %4$dGi%5$s}
                      labels: {node.kubernetes.io/instance-type: type-%1$d}
                      zones: 3
                    """.formatted(i, (settings.nodes() + i) / settings.pools(), cores, cores * 8,
                    i % 3 == 0 ? ", nvidia.com/gpu: 8" : ""));
        }
        return file.toString();
    }

    private void load() throws IOException, InterruptedException {
        progress("bringing " + settings.pods() + " pods of " + settings.objects() + " " + settings.workload()
                + " to Running");
        KubeConfig config = KubeConfig.read(cluster.kubeconfig());
        try (ApiClient client = ApiClient.create(config.options(List.of(), "myriad-benchmarks"),
                new CompositeMeterRegistry())) {
            PodLoad.Outcome outcome = new PodLoad(client, settings.pods(), settings.workload(),
                    settings.objects()).run(cluster.processes());
            report.loaded(settings.pods(), outcome);
            if (outcome.running() == 0) {
                throw new IOException("no pod runs");
            }
        }
    }

    private void rest(Jvms jvms) throws IOException, InterruptedException {
        progress("leaving the cluster alone");
        Processes processes = cluster.processes();
        long deadline = System.nanoTime() + PEAK_LIMIT.toNanos();
        while (cores(processes, CALM).values().stream().mapToDouble(Double::doubleValue).sum() >= 1) {
            if (System.nanoTime() > deadline) {
                throw new IOException("cannot measure the cluster at rest: it still uses a core or more "
                        + PEAK_LIMIT.toMinutes() + " minutes after the load; use fewer --nodes, or omit --rest");
            }
        }
        Thread.sleep(SETTLING.minus(CALM));
        long resident = processes.totalMemory().now();
        long live = jvms.liveMebibytes();
        report.rested(resident, live, cores(processes, AT_REST));
    }

    /** Returns the average number of cores that each process uses during a period. */
    private static Map<String, Double> cores(Processes processes, Duration during)
            throws IOException, InterruptedException {
        Map<String, Double> before = processes.cpuSeconds();
        Thread.sleep(during);
        Map<String, Double> cores = processes.cpuSeconds();
        cores.replaceAll((name, seconds) -> (seconds - before.getOrDefault(name, 0.0)) / during.toSeconds());
        return cores;
    }

    private void end() {
        try {
            if (!settings.keep()) {
                cluster.close();
                Directories.delete(work);
            }
        } catch (IOException | InterruptedException e) {
            System.err.println("first-sizes: " + e.getMessage());
        }
    }

    private static void progress(String what) {
        System.err.println(" • " + what);
    }
}

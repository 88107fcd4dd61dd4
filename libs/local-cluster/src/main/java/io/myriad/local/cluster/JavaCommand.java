package io.myriad.local.cluster;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.sun.management.OperatingSystemMXBean;

import io.myriad.process.HeapShare;

/**
 * The JVM command line of a service: the jars of one build, an ahead-of-time cache, and flags that suit the cluster's
 * size.
 *
 * <p>A process's heap limit depends on the machine's memory, not on the number of nodes, since users decide how much a
 * cluster stores. The heap grows only as needed.
 *
 * <p>A small cluster is tuned for startup time and footprint: only the C1 compiler, which was measured to halve the
 * startup time. A large cluster is tuned for throughput: tiered compilation with C2, and a young generation
 * that grows with its nodes.
 *
 * @param java the java executable
 * @param build the directory with the jars, the JVM flags and, once they are recorded, the caches
 * @param recording the file to which the JVMs write what they load and run, from which the caches are then created
 */
public record JavaCommand(Path java, Path build, Optional<Path> recording) {
    /** The largest number of nodes for which a cluster counts as small. */
    public static final int SMALL_CLUSTER_NODES = 200;
    /**
     * Up to this many nodes, separate services other than the API server use only the C1 compiler, except in Kubemark
     * mode. C2 repeats the same work in each of them, which was measured to take half of all CPU time until tens of
     * thousands of pods have started.
     */
    private static final int FIRST_COMPILER_NODES = 2_000;
    /** On up to this many cores, they do so for any number of nodes, since C2 would take its time from the cluster's work. */
    private static final int FIRST_COMPILER_CORES = 4;
    /**
     * C1 only, with less inlining: compilation is a third of the CPU time at startup, and this saves a fifth of that.
     */
    private static final List<String> FIRST_COMPILER = List.of("-XX:TieredStopAtLevel=1", "-XX:C1MaxInlineSize=12");
    /** The percentage of the machine's memory that all heaps of a cluster may use together. */
    private static final int HEAP_PERCENT = 60;
    /**
     * The further percentage for separate API servers, each of which caches all objects. */
    private static final int APISERVER_EXTRA_PERCENT = 19;
    /**
     * The maximum heap of a separate API server, as a multiple of its budget. It needs the excess only if objects that
     * have shared their bytes no longer do.
     */
    private static final int APISERVER_HEAP_FACTOR = 2;
    /** The memory that {@link #APISERVER_EXTRA_PERCENT} leaves outside all heaps. */
    private static final long RESERVED_MEBIBYTES = 4 << 10;
    /** The lower bound of a process's heap limit, even on the smallest machine. */
    private static final long MIN_HEAP_MEBIBYTES = 320;
    private static final String LOAD_HEAP = "-Xmx1g";
    /** A buffer of 64 KiB for each direction of 20,000 connections. Only those with a slow reader hold one. */
    private static final String LOAD_BALANCER_BUFFERS = "-XX:MaxDirectMemorySize=2560m";
    /** The largest heap with compressed references, for which the startup cache is recorded. */
    private static final long COMPRESSED_HEAP_MEBIBYTES = 31 << 10;
    /**
     * A cluster with more data than this on disk gets a larger heap if the machine allows, and starts without the cache.
     * The store compresses large objects to about a quarter.
     */
    private static final long COMPRESSED_HEAP_DATA_BYTES = 2L << 30;
    /**
     * C2 with less inlining. The time of a request is spread over thousands of methods, which C2 otherwise compiles again
     * and again as parts of each other, while they run as slow profiled code.
     */
    private static final List<String> SECOND_COMPILER = List.of("-XX:FreqInlineSize=50", "-XX:InlineSmallCode=600",
            "-XX:MaxInlineLevel=6");
    /**
     * G1 with a heap close to its contents. The services start its marking and resize it ({@code MarkingTrigger}). Objects
     * that survive one collection are cached for long, so they are promoted at the next.
     */
    private static final List<String> COLLECTOR = List.of("-XX:+UseG1GC", "-XX:+UnlockExperimentalVMOptions",
            "-XX:G1ExpandByPercentOfAvailable=0", "-XX:MinHeapFreeRatio=5", "-XX:MaxHeapFreeRatio=30",
            "-XX:-G1UseAdaptiveIHOP", "-XX:InitiatingHeapOccupancyPercent=100", "-XX:+ExplicitGCInvokesConcurrent",
            "-XX:MaxTenuringThreshold=1", "-XX:MaxGCPauseMillis=50", "-XX:G1MixedGCLiveThresholdPercent=70");
    /** Huge pages for the heap, and native memory that the C library would otherwise retain is returned. */
    private static final List<String> LINUX_MEMORY = List.of("-XX:+UseTransparentHugePages",
            "-XX:TrimNativeHeapInterval=15000", "-Xlog:trimnative=off");
    /** In one process, the young generation has this size times the square root of the number of nodes. */
    private static final int YOUNG_MEBIBYTES = 7;
    /** The same factor for each separate service in Kubemark mode, whose queued requests outlive a small young generation. */
    private static final double KUBEMARK_YOUNG_MEBIBYTES = 3.5;
    /** The same factor for the other separate services. */
    private static final int SEPARATE_YOUNG_MEBIBYTES = 1;
    private static final int MIN_YOUNG_MEBIBYTES = 32;
    /** The young generation of a separate API server. Its pauses delay every request, so it does not grow. */
    private static final int APISERVER_YOUNG_MEBIBYTES = 112;
    /** The API server's objects that survive one collection are cached, so they are copied only once. */
    private static final String PROMOTE_AT_ONCE = "-XX:MaxTenuringThreshold=0";
    /** Maps the startup cache at its recorded address, so that separate services share the pages that they only read. */
    private static final List<String> SHARED_CACHE = List.of("-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0");
    private static final List<String> SMALL_COLLECTOR = List.of("-XX:+UseG1GC", "-XX:G1PeriodicGCInterval=20000");
    /**
     * Explicit heap sizes. The JVM's defaults depend on the machine, and either inflate a small cluster on a large
     * machine or cause constant collections during startup.
     */
    private static final List<String> SMALL_HEAP = List.of("-XX:InitialHeapSize=320m", "-XX:MinHeapSize=64m",
            "-XX:+UnlockExperimentalVMOptions", "-XX:G1NewSizePercent=30");

    /** Creates a command that records nothing. */
    public JavaCommand(Path java, Path build) {
        this(java, build, Optional.empty());
    }

    /** Returns the java executable and the build that this command was started from. */
    public static JavaCommand ofThisProcess() {
        String build = System.getProperty("myriad.build");
        if (build == null) {
            throw new IllegalStateException("the system property myriad.build is not set: start this through ./myriad");
        }
        return new JavaCommand(Path.of(System.getProperty("java.home"), "bin", "java"), Path.of(build),
                Optional.ofNullable(System.getProperty("myriad.aotconf")).map(Path::of));
    }

    /** Returns the command line of a cluster's process. */
    public List<String> of(Cluster.ProcessSpec process, Cluster cluster) {
        if (process.components().isEmpty()) {
            return ofAuxiliary(process);
        }
        long machine = machineMebibytes();
        boolean largeHeap = budgetMebibytes(process, machine) > COMPRESSED_HEAP_MEBIBYTES;
        return of(process, cluster.size().nodes() + cluster.directory().importedNodes(), machine,
                largeHeap ? bytesIn(cluster.directory().data().toFile()) : 0);
    }

    /** Returns the command line of a process that runs no service, and whose classes are those of the command. */
    private List<String> ofAuxiliary(Cluster.ProcessSpec process) {
        List<String> command = new ArrayList<>(List.of(java.toString(), "-cp", build.resolve("cli.jar").toString(),
                flagsFile(), "-Dmyriad.build=" + build, "-XX:+UseSerialGC", "-Xms16m", "-Xmx256m"));
        // Backups keep C2, which has the intrinsics for TLS and SHA-256.
        if (process.name().equals(Cluster.LOAD_BALANCER)) {
            command.addAll(FIRST_COMPILER);
            command.add(LOAD_BALANCER_BUFFERS);
        }
        command.add(process.mainClass());
        command.addAll(process.arguments());
        return command;
    }

    /** Returns the size of a file or directory. Files that a running store deletes meanwhile count as empty. */
    private static long bytesIn(File file) {
        File[] children = file.listFiles();
        return children == null ? file.length() : Stream.of(children).mapToLong(JavaCommand::bytesIn).sum();
    }

    List<String> of(Cluster.ProcessSpec process, int nodes, long machineMebibytes, long dataBytes) {
        boolean together = process.name().equals(Cluster.ALL_IN_ONE);
        long ceiling = dataBytes > COMPRESSED_HEAP_DATA_BYTES ? Long.MAX_VALUE : COMPRESSED_HEAP_MEBIBYTES;
        long heap = Math.min(budgetMebibytes(process, machineMebibytes), ceiling);
        List<String> flags = new ArrayList<>();
        if (nodes <= SMALL_CLUSTER_NODES) {
            flags.addAll(smallProcessFlags());
            flags.addAll(SMALL_HEAP);
        } else if (together || process.kubemark()) {
            flags.addAll(collector(young(together ? YOUNG_MEBIBYTES : KUBEMARK_YOUNG_MEBIBYTES, nodes), heap));
            flags.addAll(SECOND_COMPILER);
        } else if (process.components().getFirst().kind() == ServiceKind.APISERVER) {
            flags.addAll(collector(APISERVER_YOUNG_MEBIBYTES, heap));
            flags.add(PROMOTE_AT_ONCE);
            flags.addAll(SECOND_COMPILER);
        } else {
            flags.addAll(collector(young(SEPARATE_YOUNG_MEBIBYTES, nodes), heap));
            flags.addAll(compiler(nodes, Runtime.getRuntime().availableProcessors()));
        }
        if (!together) {
            flags.addAll(SHARED_CACHE);
        }
        if (!together && process.components().getFirst().kind() == ServiceKind.APISERVER) {
            flags.add("-D" + HeapShare.BUDGET_PROPERTY + "=" + (heap << 20));
            flags.add("-Xmx" + Math.max(heap, Math.min(APISERVER_HEAP_FACTOR * heap, COMPRESSED_HEAP_MEBIBYTES)) + "m");
        } else {
            flags.add("-Xmx" + heap + "m");
        }
        List<String> command = new ArrayList<>(start(flags, heap <= COMPRESSED_HEAP_MEBIBYTES));
        command.add(process.mainClass());
        command.addAll(process.arguments());
        return command;
    }

    /** Returns the compiler flags of a separate service other than the API server. */
    static List<String> compiler(int nodes, int cores) {
        return nodes > FIRST_COMPILER_NODES && cores > FIRST_COMPILER_CORES
                ? SECOND_COMPILER
                : FIRST_COMPILER.subList(0, 1);
    }

    private static long young(double factorMebibytes, int nodes) {
        return Math.round(factorMebibytes * Math.sqrt(nodes));
    }

    private static List<String> collector(long youngMebibytes, long heapMebibytes) {
        long young = Math.min(heapMebibytes / 8, Math.max(MIN_YOUNG_MEBIBYTES, youngMebibytes));
        List<String> flags = new ArrayList<>(COLLECTOR);
        flags.addAll(List.of("-Xmn" + young + "m", "-Xms" + 2 * young + "m"));
        if (System.getProperty("os.name").equals("Linux")) {
            flags.addAll(LINUX_MEMORY);
        }
        return flags;
    }

    /** Returns the {@code @argfile} argument, which identifies a command line's build. */
    public String flagsFile() {
        return "@" + build.resolve("services.jvmargs");
    }

    /** Returns the command line of this build's {@code myriad} command, without arguments. */
    public List<String> ofCommand() {
        List<String> command = new ArrayList<>(List.of(java.toString(), "-cp", build.resolve("cli.jar").toString(),
                "@" + build.resolve("cli.jvmargs"), FIRST_COMPILER.getFirst()));
        command.addAll(cache("cli.aot"));
        command.add("io.myriad.cli.Myriad");
        return command;
    }

    /** Returns the java command with this build's flags and the given ones, without a main class. */
    public List<String> start(List<String> jvmFlags) {
        return start(jvmFlags, true);
    }

    /** @param cached whether the flags allow the startup cache, which needs compressed references */
    private List<String> start(List<String> jvmFlags, boolean cached) {
        List<String> command = new ArrayList<>(
                List.of(java.toString(), "-cp", build.resolve("services.jar").toString(), flagsFile()));
        recording.ifPresent(file -> command
                .addAll(List.of("-XX:AOTMode=record", "-XX:AOTConfiguration=" + file, "-Dmyriad.recording=true")));
        command.addAll(cached ? cache("services.aot") : List.of());
        command.addAll(jvmFlags);
        return command;
    }

    /**
     * Returns the command line of the load generator, without arguments. It uses ZGC, so that its own pauses do not
     * count as latency.
     *
     * @param interactive whether its stderr is a terminal with cursor control
     */
    public List<String> ofLoad(boolean interactive) {
        String classPath = build.resolve("services.jar") + File.pathSeparator + build.resolve("bench.jar");
        List<String> flags = new ArrayList<>(List.of("-XX:+UseZGC"));
        flags.add(FIRST_COMPILER.getFirst()); // C2 would use half of its CPU time, on the cores that the server needs
        flags.addAll(List.of("-cp", classPath, LOAD_HEAP, "-Dmyriad.terminal=" + interactive));
        List<String> command = new ArrayList<>(start(flags, false));
        command.add("io.myriad.bench.load.Bench");
        return command;
    }

    /** Returns the command line of the process with a storm's clients, whose pauses do not matter. */
    public List<String> ofStorm() {
        List<String> command = new ArrayList<>(start(List.of("-XX:+UseSerialGC", FIRST_COMPILER.getFirst(), "-Xmn1g",
                "-Xmx3g", "-cp", build.resolve("services.jar") + File.pathSeparator + build.resolve("bench.jar")),
                false));
        command.add("io.myriad.bench.storm.Swarm");
        return command;
    }

    /**
     * Returns the command line of the importer, without arguments.
     *
     * @param interactive whether its stderr is a terminal with cursor control
     */
    public List<String> ofImporter(boolean interactive) {
        return ofImport("importer.jar", "io.myriad.importer.Importer", interactive, SECOND_COMPILER);
    }

    /**
     * Returns the command line of the program behind {@code what-if} and {@code check manifests}, without arguments.
     *
     * @param interactive whether its stderr is a terminal with cursor control
     * @param small whether its clusters are known to be small
     */
    public List<String> ofWhatIf(boolean interactive, boolean small) {
        return ofImport("what-if.jar", "io.myriad.whatif.WhatIf", interactive,
                small ? FIRST_COMPILER : SECOND_COMPILER);
    }

    /**
     * Returns the command line of the program behind {@code check operator}, without arguments.
     *
     * @param interactive whether its stderr is a terminal with cursor control
     * @param small whether its cluster stays small
     */
    public List<String> ofOperatorCheck(boolean interactive, boolean small) {
        return ofImport("check-operator.jar", "io.myriad.check.CheckOperator", interactive,
                small ? FIRST_COMPILER : SECOND_COMPILER);
    }

    private List<String> ofImport(String jar, String mainClass, boolean interactive, List<String> compiler) {
        String classPath = build.resolve("services.jar") + File.pathSeparator + build.resolve(jar);
        List<String> flags = new ArrayList<>(List.of("-XX:+UseParallelGC", "-XX:+UseCompressedOops", "-Xms768m",
                "-Xmn384m", "-XX:MaxRAMPercentage=50", "-cp", classPath, "-Dmyriad.terminal=" + interactive));
        flags.addAll(compiler);
        List<String> command = new ArrayList<>(start(flags));
        command.add(mainClass);
        return command;
    }

    /** Returns the command line of the dashboard, without arguments. Its heap stays close to the cached objects. */
    public List<String> ofDashboard() {
        return List.of(java.toString(), "-cp", build.resolve("dashboard.jar").toString(), flagsFile(),
                "-Dmyriad.build=" + build, FIRST_COMPILER.getFirst(),
                "-XX:+UseSerialGC", "-Xms96m", "-Xmn64m", "-Xmx2g", "-XX:MinHeapFreeRatio=20",
                "-XX:MaxHeapFreeRatio=40", "io.myriad.dashboard.DashboardApplication");
    }

    /** Returns the JVM flags of a small process, such as a standalone service, without a heap limit. */
    public List<String> smallProcessFlags() {
        return Stream.concat(SMALL_COLLECTOR.stream(), FIRST_COMPILER.stream()).toList();
    }

    /** Returns the flag for a startup cache; none while it does not exist or is being recorded. */
    private List<String> cache(String name) {
        Path cache = build.resolve(name);
        return recording.isEmpty() && Files.exists(cache) ? List.of("-XX:AOTCache=" + cache) : List.of();
    }

    private static long budgetMebibytes(Cluster.ProcessSpec process, long machineMebibytes) {
        int percent = process.name().equals(Cluster.ALL_IN_ONE)
                ? 100
                : process.components().stream()
                        .mapToInt(component -> component.kind().heapPercent(process.kubemark()) / component.count())
                        .sum();
        long heap = machineMebibytes * HEAP_PERCENT / 100 * percent / 100;
        Component first = process.components().getFirst();
        if (!process.name().equals(Cluster.ALL_IN_ONE) && first.kind() == ServiceKind.APISERVER) {
            long spare = machineMebibytes * (100 - HEAP_PERCENT) / 100 - RESERVED_MEBIBYTES;
            heap += Math.clamp(spare, 0, machineMebibytes * APISERVER_EXTRA_PERCENT / 100) / first.count();
        }
        return Math.max(heap, MIN_HEAP_MEBIBYTES);
    }

    private static long machineMebibytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() >> 20;
    }
}

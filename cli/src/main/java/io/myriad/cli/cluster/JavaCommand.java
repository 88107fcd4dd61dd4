package io.myriad.cli.cluster;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.sun.management.OperatingSystemMXBean;

import io.myriad.cli.settings.ClusterSize;

/**
 * How a service's JVM is started: from the jars of one build, with an ahead-of-time cache, and with flags that fit the cluster's size.
 *
 * <p>
 * How much memory a process may take follows from the machine, not from the number of nodes: what a cluster stores is its users' choice. It takes no more than it needs.
 *
 * <p>
 * A small cluster is about starting fast and being small: the first compiler only, which was measured to halve the time to start, and G1, which takes a quarter
 * less memory than ZGC then. A large one is about throughput and short pauses, so it gets all of the JVM, and ZGC, which gives memory back ({@code HeapSizer}).
 *
 * @param java
 *            the program
 * @param build
 *            the directory with the jars, {@code services.jvmargs} and the cache
 */
public record JavaCommand(Path java, Path build) {
    /** The largest number of nodes for which a cluster counts as small. */
    public static final int SMALL_CLUSTER_NODES = 200;
    /**
     * Up to so many nodes, services in processes of their own get the first compiler only. The second one does the same work in each of them, which was measured to take
     * half of all processor time until tens of thousands of pods have been started. Those that answer no requests of other services get the small clusters' collector as
     * well: it takes less processor time beside that compiler's code.
     */
    private static final int FIRST_COMPILER_NODES = 2_000;
    /** Less inlining: the compiler is a third of all work at a start, and this saves a fifth of it. */
    private static final List<String> FIRST_COMPILER = List.of("-XX:TieredStopAtLevel=1", "-XX:C1MaxInlineSize=12");
    /** What all heaps of a cluster may take of the machine's memory together, in percent. */
    private static final int HEAP_PERCENT = 60;
    /** What every process gets, also on the smallest machine. */
    private static final long MIN_HEAP_MEBIBYTES = 320;
    private static final String LOAD_HEAP = "-Xmx1g";
    /** The collector's own tables take hundreds of megabytes under load, which the C library would keep afterwards. */
    private static final List<String> COLLECTOR = List.of("-XX:+UseZGC", "-XX:ZUncommitDelay=15",
            "-XX:TrimNativeHeapInterval=15000", "-Xlog:trimnative=off");
    /** References are as long as with the other collector, since both use one cache. */
    private static final List<String> SMALL_COLLECTOR = List.of("-XX:+UseG1GC", "-XX:-UseCompressedOops",
            "-XX:G1PeriodicGCInterval=20000");
    /** The JVM's own choices follow the machine's size, and make a small cluster large on a large machine; or have it collect all the time while it starts. */
    private static final List<String> SMALL_HEAP = List.of("-XX:InitialHeapSize=320m", "-XX:MinHeapSize=64m",
            "-XX:+UnlockExperimentalVMOptions", "-XX:G1NewSizePercent=30");

    /** The java program and the build that this command itself was started from. */
    public static JavaCommand ofThisProcess() {
        String build = System.getProperty("myriad.build");
        if (build == null) {
            throw new IllegalStateException("the system property myriad.build is not set: start this through ./myriad");
        }
        return new JavaCommand(Path.of(System.getProperty("java.home"), "bin", "java"), Path.of(build));
    }

    /** The command line of a process of a cluster. */
    public List<String> of(Cluster.ProcessSpec process, ClusterSize size) {
        return of(process, size, machineMebibytes());
    }

    List<String> of(Cluster.ProcessSpec process, ClusterSize size, long machineMebibytes) {
        boolean small = size.nodes() <= SMALL_CLUSTER_NODES;
        boolean firstCompiler = size.nodes() <= FIRST_COMPILER_NODES && !process.name().equals(Cluster.ALL_IN_ONE);
        boolean pausesMatter = process.components().stream().anyMatch(component -> component.kind().hasClients());
        List<String> flags = new ArrayList<>(
                small || firstCompiler && !pausesMatter ? SMALL_COLLECTOR : COLLECTOR);
        if (small) {
            flags.addAll(FIRST_COMPILER);
            flags.addAll(SMALL_HEAP);
        } else if (firstCompiler) {
            flags.add(FIRST_COMPILER.getFirst());
        }
        flags.add("-Xmx" + heapMebibytes(process, machineMebibytes) + "m");
        List<String> command = new ArrayList<>(start(flags));
        command.add(process.mainClass());
        command.addAll(process.arguments());
        return command;
    }

    /** The word of a command line that says which build the program is from. */
    public String flagsFile() {
        return "@" + build.resolve("services.jvmargs");
    }

    /** The {@code myriad} command of this build, without its arguments. */
    public List<String> ofCommand() {
        return List.of(java.toString(), "@" + build.resolve("cli.jvmargs"), "io.myriad.cli.Myriad");
    }

    /** The program with this build's flags and further ones, without a main class. */
    public List<String> start(List<String> jvmFlags) {
        List<String> command = new ArrayList<>(List.of(java.toString(), flagsFile()));
        command.addAll(jvmFlags);
        return command;
    }

    /**
     * The program that loads a server, without its arguments. The command's classes come behind the services' libraries, which have a cache in this order.
     *
     * @param interactive whether its errors go to a terminal that can move its cursor
     */
    public List<String> ofLoad(boolean interactive) throws IOException {
        String classPath = Files.readString(build.resolve("classpath")).strip() + File.pathSeparator
                + System.getProperty("java.class.path");
        List<String> flags = new ArrayList<>(COLLECTOR);
        flags.add(FIRST_COMPILER.getFirst()); // the second one would take half of its time, from the server's cores
        flags.addAll(List.of("-cp", classPath, LOAD_HEAP, "-Dmyriad.terminal=" + interactive));
        List<String> command = new ArrayList<>(start(flags));
        command.add("io.myriad.cli.bench.Bench");
        return command;
    }

    /** The flags of a small process, such as a service that somebody starts by itself, but for the limit of its heap. */
    public static List<String> smallProcessFlags() {
        return Stream.concat(SMALL_COLLECTOR.stream(), FIRST_COMPILER.stream()).toList();
    }

    private static long heapMebibytes(Cluster.ProcessSpec process, long machineMebibytes) {
        int percent = process.name().equals(Cluster.ALL_IN_ONE)
                ? 100
                : process.components().stream()
                        .mapToInt(component -> component.kind().heapPercent() / component.count()).sum();
        long heap = machineMebibytes * HEAP_PERCENT / 100 * percent / 100;
        return Math.max(heap, MIN_HEAP_MEBIBYTES);
    }

    private static long machineMebibytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() >> 20;
    }
}

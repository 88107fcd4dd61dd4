package io.myriad.benchmarks.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;
import io.myriad.testing.Directories;
import io.myriad.testing.FreePorts;

/** A cluster of etcd or Myriad store processes on the loopback interface. */
final class StoreCluster implements AutoCloseable {
    private static final long START_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final int STOP_SECONDS = 30;
    private static final String HEAP_LIMIT = "-Xmx3072m";
    private static final String QUOTA = Long.toString(32L << 30);
    private static final ByteString PROBE = ByteString.copyFromUtf8("probe");

    private final String name;
    private final List<List<String>> commands = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final Path directory;

    private StoreCluster(String name, Path directory) {
        this.name = name;
        this.directory = directory;
    }

    static StoreCluster etcd(Settings settings, Load load) throws IOException, InterruptedException {
        return start("etcd", settings, load, List.of(settings.peers().resolve("bin/etcd").toString()));
    }

    static StoreCluster myriad(Settings settings, Load load) throws IOException, InterruptedException {
        return start("myriad", settings, load,
                List.of(settings.jdk().resolve("bin/java").toString(),
                        "-cp", settings.build().resolve("services.jar").toString(),
                        "@" + settings.build().resolve("services.jvmargs"),
                        "-XX:AOTCache=" + settings.build().resolve("services.aot"),
                        HEAP_LIMIT, "io.myriad.store.StoreApplication"));
    }

    private static StoreCluster start(String name, Settings settings, Load load, List<String> program)
            throws IOException, InterruptedException {
        StoreCluster cluster = new StoreCluster(name, Files.createTempDirectory(settings.directory(), name));
        List<Integer> peers = new ArrayList<>();
        StringBuilder initial = new StringBuilder();
        for (int i = 0; i < load.members(); i++) {
            cluster.ports.add(FreePorts.one());
            peers.add(FreePorts.one());
            initial.append(i == 0 ? "" : ",").append("m").append(i).append("=http://127.0.0.1:").append(peers.get(i));
        }
        for (int i = 0; i < load.members(); i++) {
            String client = "http://127.0.0.1:" + cluster.ports.get(i);
            String peer = "http://127.0.0.1:" + peers.get(i);
            List<String> command = new ArrayList<>(program);
            command.addAll(List.of("--name=m" + i, "--data-dir=" + cluster.directory.resolve("m" + i),
                    "--listen-client-urls=" + client, "--advertise-client-urls=" + client,
                    "--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer,
                    "--initial-cluster=" + initial, "--quota-backend-bytes=" + QUOTA, "--log-level=warn"));
            command.addAll(load.flags());
            cluster.commands.add(command);
        }
        cluster.startProcesses();
        return cluster;
    }

    private void startProcesses() throws IOException, InterruptedException {
        for (int i = 0; i < commands.size(); i++) {
            startProcess(i);
        }
        for (int port : ports) {
            awaitRead(port);
        }
    }

    private void startProcess(int member) throws IOException {
        processes.add(new ProcessBuilder(commands.get(member)).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("m" + member + ".log").toFile()))
                .start());
    }

    /** Stops the last member, and returns the seconds that this took. */
    double stopLast() throws InterruptedException {
        long began = System.nanoTime();
        Process last = processes.removeLast();
        last.destroy();
        awaitExit(last);
        return (System.nanoTime() - began) / 1e9;
    }

    /** Starts the last member; returns the seconds until its first linearizable read. */
    double startLast() throws IOException, InterruptedException {
        long began = System.nanoTime();
        startProcess(processes.size());
        awaitRead(ports.getLast());
        return (System.nanoTime() - began) / 1e9;
    }

    private void awaitRead(int port) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_LIMIT_NANOS;
        ManagedChannel channel = channel(port);
        try {
            while (true) {
                try {
                    KVGrpc.newBlockingStub(channel).withDeadlineAfter(5, TimeUnit.SECONDS)
                            .range(RangeRequest.newBuilder().setKey(PROBE).build());
                    return;
                } catch (StatusRuntimeException e) {
                    for (Process process : processes) {
                        if (!process.isAlive()) {
                            throw new IOException(name + " ended; its output is in " + directory);
                        }
                    }
                    if (System.nanoTime() - deadline > 0) {
                        throw new IOException(name + " does not answer", e);
                    }
                    channel.resetConnectBackoff();
                    TimeUnit.MILLISECONDS.sleep(10);
                }
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private static ManagedChannel channel(int port) {
        return NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().maxInboundMessageSize(1 << 30)
                .flowControlWindow(4 << 20).build();
    }

    /** Restarts all members; returns the seconds from their start to the first linearizable read. */
    double restart() throws IOException, InterruptedException {
        stopProcesses();
        long began = System.nanoTime();
        startProcesses();
        return (System.nanoTime() - began) / 1e9;
    }

    String name() {
        return name;
    }

    /** Returns the client endpoints in the format of etcd's {@code --endpoints}. */
    String endpoints() {
        return String.join(",", ports.stream().map(port -> "127.0.0.1:" + port).toList());
    }

    /** Returns the client port of the first member. */
    int port() {
        return ports.getFirst();
    }

    /** A connection to the first member. */
    ManagedChannel channel() {
        return channel(ports.getFirst());
    }

    Processes processes() {
        return new Processes(processes.stream().map(Process::pid).toList());
    }

    private void stopProcesses() throws InterruptedException {
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            awaitExit(process);
        }
        processes.clear();
    }

    private static void awaitExit(Process process) throws InterruptedException {
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        stopProcesses();
        Directories.delete(directory);
    }
}

package io.myriad.bench.peer;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Ports;
import io.myriad.local.cluster.ServiceRange;
import io.myriad.local.process.ProcessIdentity;
import io.myriad.terminal.Json;
import io.myriad.terminal.UserError;

/** A cluster of upstream's programs with KWOK's nodes, which kwokctl starts on the loopback interface. */
public final class KwokCluster implements AutoCloseable {
    /** The programs that it needs. kwokctl would download those that it is not given. */
    public static final List<String> PROGRAMS = List.of("etcd", "kube-apiserver", "kubectl", "kube-controller-manager",
            "kube-scheduler", "kwok", "kwokctl");

    private static final String NAME = "bench";
    /** Gives the cluster Myriad's range, because kube-apiserver's default has room for only 254 Services. */
    private static final Map<String, Object> SERVICE_RANGE = Map.of("name", "kube-apiserver", "extraArgs",
            List.of(Map.of("key", ServiceRange.FLAG, "value", ServiceRange.DEFAULT.text())));
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(30);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
    private static final Duration STOP_INTERVAL = Duration.ofMillis(50);
    private static final int LOG_TAIL_LINES = 10;

    private final Path directory;
    private final Map<String, Path> programs;
    private final int port;
    private final Set<ProcessIdentity> processes = new HashSet<>();

    /** Creates a cluster, not yet started, with its files in this directory and a path for each of {@link #PROGRAMS}. */
    public KwokCluster(Path directory, Map<String, Path> programs, RandomGenerator random) {
        this.directory = directory;
        this.programs = programs;
        this.port = Ports.free(1, random).getFirst();
    }

    /** Returns the administrator's kubeconfig. */
    public Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    /** Returns the API server's URL. */
    public String url() {
        return "https://" + Cluster.ADDRESS + ":" + port;
    }

    /** Returns the processes of the control plane and of KWOK. */
    public List<ProcessIdentity> processes() {
        return List.copyOf(processes);
    }

    /** Starts the programs and creates nodes with these resources. The nodes may not be ready yet. */
    public void start(int nodes, Map<String, String> resources) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        // These options have no flags. By default, all programs listen on all interfaces.
        Path config = Files.writeString(directory.resolve("config.json"),
                Json.of(Map.of("apiVersion", "config.kwok.x-k8s.io/v1alpha1", "kind", "KwokctlConfiguration", "options",
                        Map.of("bindAddress", Cluster.ADDRESS, "kubectlBinary", program("kubectl")),
                        "componentsPatches", List.of(SERVICE_RANGE))));
        try {
            kwokctl(List.of("create", "cluster", "--runtime=binary", "--disable-qps-limits", "--wait=5m",
                    "--config=" + config, "--kubeconfig=" + kubeconfig(), "--kube-apiserver-port=" + port,
                    "--etcd-binary=" + program("etcd"), "--kube-apiserver-binary=" + program("kube-apiserver"),
                    "--kube-controller-manager-binary=" + program("kube-controller-manager"),
                    "--kube-scheduler-binary=" + program("kube-scheduler"),
                    "--kwok-controller-binary=" + program("kwok")));
        } finally {
            readPidFiles();
        }
        List<String> scale = new ArrayList<>(List.of("scale", "node", "--replicas=" + nodes));
        resources.forEach((name, quantity) -> scale.add("--param=.allocatable." + name + "=\"" + quantity + "\""));
        kwokctl(scale);
    }

    private String program(String name) {
        return Objects.requireNonNull(programs.get(name)).toAbsolutePath().toString();
    }

    private void kwokctl(List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program("kwokctl"), "--name=" + NAME));
        command.addAll(arguments);
        Path log = directory.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("KWOK_"));
        builder.environment().put("KWOK_WORKDIR", directory.toString());
        builder.environment().put("KUBECONFIG", kubeconfig().toString());
        Process process = builder.start();
        try {
            boolean ended = process.waitFor(COMMAND_LIMIT);
            if (!ended || process.exitValue() != 0) {
                List<String> lines = Files.readAllLines(log);
                throw new UserError("'kwokctl " + String.join(" ", arguments.subList(0, 2))
                        + (ended ? "' failed" : "' timed out") + ". Last lines of its output:\n  "
                        + String.join("\n  ", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size())));
            }
        } finally {
            if (process.isAlive()) {
                // A program that has just been started has no PID file yet.
                process.descendants().forEach(child -> ProcessIdentity.of(child.pid()).ifPresent(processes::add));
                process.destroyForcibly().waitFor(STOP_LIMIT);
            }
        }
    }

    private void readPidFiles() throws IOException {
        Path pids = directory.resolve("clusters").resolve(NAME).resolve("pids");
        if (!Files.isDirectory(pids)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(pids, "*.pid")) {
            for (Path file : files) {
                String pid = Files.readString(file).strip();
                if (!pid.isEmpty()) {
                    ProcessIdentity.of(Long.parseLong(pid)).ifPresent(processes::add);
                }
            }
        }
    }

    /** Kills the programs, whose data is not needed again. */
    @Override
    public void close() throws InterruptedException {
        processes.forEach(ProcessIdentity::kill);
        long deadlineNanos = System.nanoTime() + STOP_LIMIT.toNanos();
        while (processes.stream().anyMatch(ProcessIdentity::isAlive) && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(STOP_INTERVAL);
        }
    }
}

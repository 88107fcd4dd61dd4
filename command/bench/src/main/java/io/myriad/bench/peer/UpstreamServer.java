package io.myriad.bench.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.TransportException;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Ports;
import io.myriad.local.cluster.ServiceRange;
import io.myriad.local.process.ProcessIdentity;
import io.myriad.terminal.UserError;

/**
 * Runs upstream's etcd and kube-apiserver on free loopback ports. They are stopped when this process exits for any
 * reason, and if they use too much memory.
 */
public final class UpstreamServer implements AutoCloseable {
    /** A wrapper script that kills the program when its stdin closes, which happens when this process exits. */
    private static final String GUARD = """
            exec 3<&0
            "$@" < /dev/null 3<&- &
            program=$!
            { cat <&3 > /dev/null; kill $program; } 2> /dev/null &
            exec 3<&-
            wait $program""";
    /** The soft memory limit, near which Go's garbage collector runs more often. */
    private static final String HEAP_LIMIT = "6GiB";
    private static final long MEMORY_LIMIT_MEBIBYTES = 10 << 10;
    private static final Duration MEMORY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int STOP_SECONDS = 20;
    private static final int LOG_TAIL_LINES = 10;

    private final Path directory;
    private final Pki pki;
    private final List<Process> processes = new ArrayList<>();
    private String url = "";

    /** Creates a server, not yet started, with its files in this directory. */
    public UpstreamServer(Path directory) {
        this.directory = directory;
        this.pki = new Pki(directory.resolve("pki"));
    }

    /** Returns the administrator's kubeconfig. */
    public Path kubeconfig() {
        return pki.kubeconfig(Pki.Identity.ADMIN);
    }

    /** Returns the API server's URL, once it has started. */
    public String url() {
        return url;
    }

    /** Returns the processes of both programs. */
    public List<ProcessIdentity> processes() {
        return processes.stream().flatMap(Process::descendants)
                .flatMap(process -> ProcessIdentity.of(process.pid()).stream()).toList();
    }

    /** Starts both programs and returns when the API server is ready. */
    public void start(Path etcd, Path apiserver, RandomGenerator random, InstantSource clock)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        List<Integer> ports = Ports.free(3, random);
        url = "https://" + Cluster.ADDRESS + ":" + ports.get(0);
        String client = "http://" + Cluster.ADDRESS + ":" + ports.get(1);
        String peer = "http://" + Cluster.ADDRESS + ":" + ports.get(2);
        pki.ensure(new Pki.Request(List.of(), List.of(), url, "upstream"), clock);
        run(List.of(etcd.toString(), "--data-dir=" + directory.resolve("data"), "--quota-backend-bytes=17179869184",
                "--listen-client-urls=" + client, "--advertise-client-urls=" + client, "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer, "--initial-cluster=default=" + peer,
                "--watch-progress-notify-interval=5s", "--log-level=warn"));
        run(List.of(apiserver.toString(), "--etcd-servers=" + client, "--bind-address=" + Cluster.ADDRESS,
                "--secure-port=" + ports.get(0), "--advertise-address=" + Cluster.ADDRESS,
                "--endpoint-reconciler-type=none", "--authorization-mode=Node,RBAC", "--allow-privileged=true",
                "--tls-cert-file=" + pki.certificate(Pki.Identity.APISERVER),
                "--tls-private-key-file=" + pki.key(Pki.Identity.APISERVER),
                "--client-ca-file=" + pki.certificate(Pki.Authority.CLUSTER),
                "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                "--service-account-key-file=" + pki.serviceAccountPublicKey(),
                "--service-account-signing-key-file=" + pki.serviceAccountKey(),
                "--service-cluster-ip-range=" + ServiceRange.DEFAULT.text()));
        Thread.ofPlatform().daemon().name("memory").start(this::limitMemory);
        try (ApiClient admin = AdminClients.of(pki, List.of(url))) {
            awaitReady(admin);
        }
    }

    private void run(List<String> program) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", GUARD, "sh"));
        command.addAll(program);
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().put("GOMEMLIMIT", HEAP_LIMIT);
        processes.add(builder.start());
    }

    private Path log() {
        return directory.resolve("log");
    }

    private void awaitReady(ApiClient client) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + START_LIMIT.toNanos();
        while (true) {
            try {
                client.send(ApiRequest.of("GET", "/readyz"));
                return;
            } catch (StatusException | TransportException e) {
                if (System.nanoTime() > deadlineNanos || !processes.stream().allMatch(Process::isAlive)) {
                    List<String> lines = Files.readAllLines(log());
                    throw new UserError("the real kube-apiserver is not ready (" + e.getMessage()
                            + "). Last lines of its log:\n  " + String.join("\n  ",
                                    lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size())),
                            e);
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    private void limitMemory() {
        try {
            while (processes.stream().anyMatch(Process::isAlive)) {
                long mebibytes = processes().stream().mapToLong(process -> process.residentBytes().orElse(0))
                        .sum() >> 20;
                if (mebibytes > MEMORY_LIMIT_MEBIBYTES) {
                    System.err.println(
                            "myriad: stopping etcd and kube-apiserver: " + mebibytes + " MiB exceed the limit of "
                                    + MEMORY_LIMIT_MEBIBYTES + " MiB");
                    close();
                }
                Thread.sleep(MEMORY_INTERVAL);
            }
        } catch (InterruptedException | IOException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        for (Process process : processes.reversed()) {
            process.getOutputStream().close();
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
        }
    }
}

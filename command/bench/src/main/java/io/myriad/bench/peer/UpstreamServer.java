package io.myriad.bench.peer;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.TransportException;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Ports;
import io.myriad.local.cluster.ServiceKind;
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
    private final List<String> flags;
    private final List<Component> members;
    private final List<Component> servers;
    private final Map<Component, String> urls = new HashMap<>();
    private final Map<Component, List<String>> commands = new HashMap<>();
    private final Map<Component, Process> processes = new ConcurrentHashMap<>();

    /**
     * Creates a server, not yet started, with its files in this directory.
     *
     * @param flags further flags of kube-apiserver, as {@code NAME=VALUE}
     */
    public UpstreamServer(Path directory, List<String> flags) {
        this(directory, 1, 1, flags);
    }

    /** Creates several members of etcd and API servers. */
    public UpstreamServer(Path directory, int members, int servers, List<String> flags) {
        this.flags = flags;
        this.members = replicas(ServiceKind.STORE, members);
        this.servers = replicas(ServiceKind.APISERVER, servers);
        this.directory = directory;
        this.pki = new Pki(directory.resolve("pki"));
    }

    private static List<Component> replicas(ServiceKind kind, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> new Component(kind, number, count)).toList();
    }

    /** Returns the members of etcd and then the API servers, named like Myriad's services. */
    public List<Component> components() {
        return Stream.concat(members.stream(), servers.stream()).toList();
    }

    /** Returns the administrator's kubeconfig. */
    public Path kubeconfig() {
        return pki.kubeconfig(Pki.Identity.SUPER_ADMIN);
    }

    /** Returns the first API server's URL, once it has started. */
    public String url() {
        return urls().getFirst();
    }

    /** Returns the URLs of all API servers, once they have started. */
    public List<String> urls() {
        return servers.stream().map(this::urlOf).toList();
    }

    private String urlOf(Component component) {
        return Objects.requireNonNull(urls.get(component));
    }

    /** Returns the processes of both programs. */
    public List<ProcessIdentity> processes() {
        return processes.values().stream().flatMap(Process::descendants)
                .flatMap(process -> ProcessIdentity.of(process.pid()).stream()).toList();
    }

    /** Starts both programs and returns when the API server is ready. */
    public void start(Path etcd, Path apiserver, RandomGenerator random, InstantSource clock)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        List<Integer> ports = new ArrayList<>(Ports.free(2 * members.size() + servers.size(), random));
        Map<Component, String> peers = new HashMap<>();
        servers.forEach(server -> urls.put(server, "https://" + Cluster.ADDRESS + ":" + ports.removeLast()));
        for (Component member : members) {
            urls.put(member, "http://" + Cluster.ADDRESS + ":" + ports.removeLast());
            peers.put(member, "http://" + Cluster.ADDRESS + ":" + ports.removeLast());
        }
        pki.ensure(new Pki.Request(List.of(), List.of(), url(), "upstream"), clock);
        members.forEach(member -> commands.put(member, etcdCommand(etcd, member, peers)));
        servers.forEach(server -> commands.put(server, apiserverCommand(apiserver, server)));
        for (Component component : components()) {
            run(component);
        }
        Thread.ofPlatform().daemon().name("memory").start(this::limitMemory);
        for (Component server : servers) {
            awaitReady(server);
        }
    }

    private List<String> etcdCommand(Path etcd, Component member, Map<Component, String> peers) {
        return List.of(etcd.toString(), "--name=" + member.name(), "--data-dir=" + directory.resolve(member.name()),
                "--quota-backend-bytes=17179869184", "--listen-client-urls=" + urlOf(member),
                "--advertise-client-urls=" + urlOf(member), "--listen-peer-urls=" + peers.get(member),
                "--initial-advertise-peer-urls=" + peers.get(member),
                members.stream().map(each -> each.name() + "=" + peers.get(each))
                        .collect(Collectors.joining(",", "--initial-cluster=", "")),
                "--watch-progress-notify-interval=5s", "--log-level=warn");
    }

    private List<String> apiserverCommand(Path apiserver, Component server) {
        Stream<String> command = Stream.of(apiserver.toString(),
                "--etcd-servers=" + members.stream().map(this::urlOf).collect(Collectors.joining(",")),
                "--bind-address=" + Cluster.ADDRESS, "--secure-port=" + URI.create(urlOf(server)).getPort(),
                // Without it, open watches delay a stop by a minute, and are then cut off.
                "--shutdown-watch-termination-grace-period=5s", "--advertise-address=" + Cluster.ADDRESS,
                "--endpoint-reconciler-type=none", "--authorization-mode=Node,RBAC", "--allow-privileged=true",
                "--tls-cert-file=" + pki.certificate(Pki.Identity.APISERVER),
                "--tls-private-key-file=" + pki.key(Pki.Identity.APISERVER),
                "--client-ca-file=" + pki.certificate(Pki.Authority.CLUSTER),
                "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                "--service-account-key-file=" + pki.serviceAccountPublicKey(),
                "--service-account-signing-key-file=" + pki.serviceAccountKey(),
                "--service-cluster-ip-range=" + ServiceRange.DEFAULT.text());
        return Stream.concat(command, flags.stream().map(flag -> "--" + flag)).toList();
    }

    /** Stops a program gracefully and starts it again. Returns the time from its exit until it is ready. */
    public Duration restart(Component component) throws IOException, InterruptedException {
        stop(component);
        long startNanos = System.nanoTime();
        run(component);
        awaitReady(component);
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Whether this is the leader of etcd. */
    public boolean leads(Component component) {
        Map<?, ?> status = members.contains(component) ? status(component) : Map.of();
        return status.get("header") instanceof Map<?, ?> header
                && Objects.equals(header.get("member_id"), status.get("leader"));
    }

    /** Returns etcd's Raft term; empty if no member responds. */
    public OptionalLong raftTerm() {
        return members.stream().map(this::status).filter(status -> status.containsKey("raftTerm"))
                .mapToLong(status -> Long.parseLong(String.valueOf(status.get("raftTerm")))).max();
    }

    private Map<?, ?> status(Component member) {
        try (ApiClient gateway = AdminClients.of(pki, List.of(urlOf(member)))) {
            return JsonMapper.shared().readValue(gateway.send(ApiRequest.of("POST", "/v3/maintenance/status")
                    .withBody(ApiRequest.JSON, "{}".getBytes(StandardCharsets.UTF_8)).withAccept(ApiRequest.JSON))
                    .body(),
                    Map.class);
        } catch (IOException | StatusException | TransportException e) {
            return Map.of();
        }
    }

    private void run(Component component) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", GUARD, "sh"));
        command.addAll(Objects.requireNonNull(commands.get(component)));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().put("GOMEMLIMIT", HEAP_LIMIT);
        processes.put(component, builder.start());
    }

    private Path log() {
        return directory.resolve("log");
    }

    private void awaitReady(Component component) throws IOException, InterruptedException {
        try (ApiClient admin = AdminClients.of(pki, List.of(urlOf(component)))) {
            awaitReady(members.contains(component) ? "etcd" : "kube-apiserver", admin);
        }
    }

    private void awaitReady(String program, ApiClient client) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + START_LIMIT.toNanos();
        while (true) {
            try {
                client.send(ApiRequest.of("GET", "/readyz"));
                return;
            } catch (StatusException | TransportException e) {
                if (System.nanoTime() > deadlineNanos || !processes.values().stream().allMatch(Process::isAlive)) {
                    List<String> lines = Files.readAllLines(log());
                    throw new UserError("the real " + program + " is not ready (" + e.getMessage()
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
            while (processes.values().stream().anyMatch(Process::isAlive)) {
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
        for (Component component : components().reversed()) {
            stop(component);
        }
    }

    private void stop(Component component) throws IOException, InterruptedException {
        Process process = processes.get(component);
        if (process != null) {
            process.getOutputStream().close();
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
        }
    }
}

package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import tools.jackson.databind.JsonNode;

import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** A cluster made by the command, with a home of its own. */
final class TestCluster implements AutoCloseable {
    /** For what a slow and busy machine needs; nothing here is a measurement. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private final MyriadCommand myriad;
    private final Path home;
    private final String name;

    /** One service as {@code status} shows it. */
    record Service(String name, String process, long pid, boolean ready, boolean leader, ActuatorClient actuator) {
        /** What it is an instance of: {@code store} of {@code store-2}. */
        String kind() {
            return name.replaceAll("-\\d+$", "");
        }
    }

    private TestCluster(Path home, String name) {
        this.myriad = new MyriadCommand(home);
        this.home = home;
        this.name = name;
    }

    /** Creates a cluster with these flags. */
    static TestCluster create(Path home, String name, String... flags) throws Exception {
        TestCluster cluster = new TestCluster(home, name);
        List<String> command = new ArrayList<>(List.of("create", "cluster", "--name", name, "--wait", "5m"));
        command.addAll(List.of(flags));
        cluster.myriad.run(command.toArray(String[]::new));
        if (cluster.processes().size() < cluster.services().stream().map(Service::process).distinct().count()) {
            throw new AssertionError("the cluster's processes are not recognized: " + cluster.processes());
        }
        return cluster;
    }

    /** Runs a subcommand on this cluster; fails when it does not end well. */
    String run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addAll(List.of("--name", name));
        return myriad.run(command.toArray(String[]::new));
    }

    /** Restarts a service with one more flag, which stays as long as the cluster has as many nodes. */
    void restartWith(String service, String flag) throws IOException, InterruptedException {
        Path command = directory().resolve("run").resolve(service + ".command");
        Files.writeString(command, Files.readString(command).stripTrailing() + " " + flag + "\n");
        run("restart", service);
    }

    JsonNode status() throws IOException, InterruptedException {
        return myriad.status(name);
    }

    List<Service> services() throws IOException, InterruptedException {
        List<Service> services = new ArrayList<>();
        for (JsonNode service : status().path("services")) {
            services.add(new Service(service.path("name").asString(), service.path("process").asString(),
                    service.path("pid").longValue(0), service.path("ready").asBoolean(false),
                    service.path("leader").asBoolean(false),
                    ActuatorClient.of(directory(), service.path("ports").path("management").intValue(0))));
        }
        return services;
    }

    List<Service> services(String kind) throws IOException, InterruptedException {
        return services().stream().filter(service -> service.kind().equals(kind)).toList();
    }

    /** The replica of a service that leads; waits until one does and the others could. */
    Service leader(String kind) throws IOException, InterruptedException {
        List<Service> leaders = new ArrayList<>();
        Await.until("one " + kind + " leads and all are ready", PATIENCE, () -> {
            leaders.clear();
            List<Service> all = services(kind);
            all.stream().filter(Service::leader).forEach(leaders::add);
            return leaders.size() == 1 && all.stream().allMatch(Service::ready);
        });
        return leaders.getFirst();
    }

    /** Waits until all services are ready, this one in another process than before. */
    void awaitAnother(Service killed) {
        Await.until("another process is " + killed.name(), PATIENCE, () -> services().stream()
                .allMatch(service -> service.ready() && !isSameProcess(service, killed)));
    }

    private static boolean isSameProcess(Service service, Service before) {
        return service.name().equals(before.name()) && service.pid() == before.pid();
    }

    /** The pid of the supervisor. */
    long supervisor() throws IOException, InterruptedException {
        return status().path("supervisorPid").longValue(0);
    }

    /** Every process of the cluster's, watchers of processes too: whatever runs with the cluster's directory in its arguments. */
    private List<String> processes() {
        return ProcessHandle.allProcesses().map(process -> process.info().commandLine().orElse(""))
                .filter(command -> command.contains(directory().toString())).toList();
    }

    /** Waits until no process is left; one that has ended is seen until its parent has taken note. */
    void awaitNoProcess() {
        Await.until("no process is left", PATIENCE, () -> {
            List<String> left = processes();
            if (!left.isEmpty()) {
                throw new IllegalStateException(String.join("\n", left));
            }
            return true;
        });
    }

    /** Ends a process with SIGKILL. */
    static void kill(long pid) {
        ProcessHandle.of(pid).orElseThrow(() -> new AssertionError("no process " + pid)).destroyForcibly();
    }

    /** Lets processes stand still; completes when they go on. */
    static CompletableFuture<Void> pause(Collection<Long> pids, Duration duration) {
        signal("STOP", pids);
        // Nothing can be waited for but time: that it passes is the fault.
        return new CompletableFuture<Void>().completeOnTimeout(null, duration.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(() -> signal("CONT", pids));
    }

    static void signal(String signal, Collection<Long> pids) {
        List<String> command = new ArrayList<>(List.of("kill", "-" + signal));
        pids.stream().distinct().map(String::valueOf).forEach(command::add);
        try {
            assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).as("%s", command).isZero();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(command + " failed", e);
        }
    }

    /** Tries to create it once more. */
    MyriadCommand.Result createAgain() throws IOException, InterruptedException {
        return myriad.call("create", "cluster", "--name", name);
    }

    Path kubeconfigFile() {
        return myriad.kubeconfig();
    }

    /** What is in the kubeconfig file; empty when there is none. */
    String kubeconfig() throws IOException {
        return Files.exists(myriad.kubeconfig()) ? Files.readString(myriad.kubeconfig()) : "";
    }

    /** A client of the first API server. */
    KubernetesClient client() {
        return client(config().getMasterUrl());
    }

    /** A client of one API server. */
    KubernetesClient client(String server) {
        Config config = new ConfigBuilder(config()).withMasterUrl(server).withRequestTimeout(10_000)
                .withRequestRetryBackoffLimit(0).build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    /** A client of each API server. */
    List<KubernetesClient> clients() throws IOException, InterruptedException {
        return serverUrls().stream().map(this::client).toList();
    }

    /** The URLs of all API servers. */
    List<String> serverUrls() throws IOException, InterruptedException {
        List<String> urls = new ArrayList<>();
        status().path("servers").forEach(url -> urls.add(url.asString()));
        return urls;
    }

    private Config config() {
        return Config.fromKubeconfig(myriad.kubeconfig().toFile());
    }

    /** Where the cluster keeps what it has. */
    Path directory() {
        return home.resolve("myriad").resolve("clusters").resolve(name);
    }

    /** Deletes the cluster, if it is there. */
    @Override
    public void close() throws IOException, InterruptedException {
        MyriadCommand.Result result = myriad.call("delete", "cluster", "--name", name);
        if (result.exitCode() != 0 && Files.exists(directory())) {
            throw new AssertionError("cluster " + name + " was not deleted:\n" + result.output());
        }
    }
}

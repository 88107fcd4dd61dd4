package io.myriad.system.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import io.myriad.system.faults.Event.Value;

/** Light, steady traffic through each API server, and a Deployment that rolls out on request. */
final class Workload implements AutoCloseable {
    static final List<String> RECORDED_RESOURCES = List.of("configmaps", "secrets", "cronjobs");

    private static final int REPLICAS = 3;
    private static final String DEPLOYMENT = """
            {"metadata": {"name": "web"}, "spec": {"replicas": %d, "selector": {"matchLabels": {"app": "web"}},
              "strategy": {"rollingUpdate": {"maxSurge": 2, "maxUnavailable": 2}},
              "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"terminationGracePeriodSeconds": 1,
                "containers": [{"name": "web", "image": "nginx", "ports": [{"containerPort": 80, "hostPort": 80}]}]}}}}
            """.formatted(REPLICAS);
    /** So few that the clients of both servers often ask for the same. */
    private static final int SERVICES = 6;

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private interface Pause {
        void take() throws InterruptedException;
    }

    private final History history;
    private final String namespace;
    private final Endpoint firstServer;
    private final List<Client> clients;
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<RuntimeException> crashes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger names = new AtomicInteger();
    private volatile boolean stopped;

    Workload(FaultyCluster cluster, String namespace, History history) {
        this.history = history;
        this.namespace = namespace;
        firstServer = cluster.api(Instance.APISERVER_1);
        clients = Instance.SERVERS.stream().map(server -> new Client(server, cluster.api(server), namespace, history))
                .toList();
    }

    List<Client> clients() {
        return clients;
    }

    String namespace() {
        return namespace;
    }

    /** Creates the namespace and the Deployment, unless they exist. */
    void install() throws IOException, InterruptedException {
        ensure(() -> firstServer.send("POST", "/api/v1/namespaces",
                "{\"metadata\": {\"name\": \"" + namespace + "\"}}"));
        ensure(() -> clients.getFirst().send("POST", "deployments", DEPLOYMENT));
    }

    void uninstall() throws IOException, InterruptedException {
        firstServer.send("DELETE", "/api/v1/namespaces/" + namespace, "");
    }

    private static void ensure(Step creation) throws IOException, InterruptedException {
        try {
            creation.run();
        } catch (Endpoint.Refusal e) {
            if (e.status() != 409) {
                throw e;
            }
        }
    }

    void start(long seed) {
        SplittableRandom seeds = new SplittableRandom(seed);
        for (Client client : clients) {
            RandomGenerator reads = seeds.split();
            RandomGenerator services = seeds.split();
            AtomicReference<Optional<Value>> counter = new AtomicReference<>(Optional.empty());
            // Faults last for wall-clock time, so a counter that yielded would leave a busy machine with too few writes.
            repeat(client, "count", () -> LoadClock.pass(200), () -> count(client, counter));
            repeat(client, "read", () -> history.pace(500), () -> read(client, reads));
            repeat(client, "own", () -> history.pace(2_000), () -> createOwned(client, "secrets", null));
            repeat(client, "allocate", () -> history.pace(1_000), () -> allocate(client, services));
            repeat(client, "watch", () -> history.pace(500), client::watch);
        }
    }

    private void repeat(Client client, String name, Pause pause, Step step) {
        threads.add(Thread.ofVirtual().start(() -> {
            try {
                while (!stopped) {
                    try {
                        step.run();
                    } catch (IOException | JacksonException e) {
                        history.note("failed: " + name + " through " + client.server() + ": " + e);
                    }
                    pause.take();
                }
            } catch (InterruptedException _) {
                // The seed has ended.
            } catch (RuntimeException e) {
                crashes.add(e);
            }
        }));
    }

    /** Throws if a client has ended with an exception. */
    void requireRunning() {
        if (!crashes.isEmpty()) {
            throw new AssertionError("a client has ended", crashes.peek());
        }
    }

    static String counterOf(Instance server) {
        return "counter-" + server;
    }

    /** A failed write has an unknown outcome, so a read follows it. */
    private static void count(Client client, AtomicReference<Optional<Value>> known)
            throws IOException, InterruptedException {
        String name = counterOf(client.server());
        Optional<Value> before = known.getAndSet(Optional.empty());
        if (before.isEmpty()) {
            before = client.get("configmaps/" + name);
        }
        known.set(Optional.of(before.isPresent()
                ? client.increment(name, before.get())
                : Client.value(client.create("configmaps", name, null, null))));
    }

    private static void read(Client client, RandomGenerator random) throws IOException, InterruptedException {
        if (random.nextBoolean()) {
            client.get("configmaps/" + counterOf(Instance.SERVERS.get(random.nextInt(Instance.SERVERS.size()))));
        } else {
            client.list(RECORDED_RESOURCES.get(random.nextInt(RECORDED_RESOURCES.size())));
        }
    }

    /** Creates an owner, and a ConfigMap that the garbage collector would delete without it. */
    JsonNode createOwned(Client client, String resource, @Nullable String spec)
            throws IOException, InterruptedException {
        int number = names.incrementAndGet();
        JsonNode owner = client.create(resource, "owner-" + number, null, spec);
        client.create("configmaps", "dependent-" + number, owner, null);
        return owner;
    }

    /** Half of the Services ask for an address and a port that another one may have. */
    private void allocate(Client client, RandomGenerator random) throws IOException, InterruptedException {
        String name = "service-" + random.nextInt(SERVICES);
        boolean chosen = random.nextBoolean();
        String service = """
                {"metadata": {"name": "%s"}, "spec": {"type": "NodePort", "clusterIP": "%s",
                  "ports": [{"port": 80, "nodePort": %d}]}}""".formatted(name,
                chosen ? "10.96.0." + (20 + random.nextInt(SERVICES)) : "",
                chosen ? 30_000 + random.nextInt(SERVICES) : 0);
        try {
            client.send("POST", "services", service);
        } catch (Endpoint.Refusal e) {
            if (e.status() == 409) {
                client.send("DELETE", "services/" + name, "");
            } else if (e.status() != 422) {
                throw e;
            }
        }
        client.listAllocations();
    }

    /** Changes the Deployment's template. */
    void beginRollout(Client client) throws IOException, InterruptedException {
        client.send("PATCH", "deployments/web", """
                {"spec": {"template": {"metadata": {"annotations": {"rollout": "%d"}}}}}"""
                .formatted(names.incrementAndGet()));
    }

    /** Throws unless the Deployment has exactly its pods, all of them new and available. */
    void requireRolledOut(Client client) throws IOException, InterruptedException {
        JsonNode web = client.send("GET", "deployments/web", "");
        JsonNode status = web.path("status");
        if (!status.path("observedGeneration").equals(web.at("/metadata/generation"))
                || List.of("replicas", "updatedReplicas", "availableReplicas").stream()
                        .anyMatch(field -> status.path(field).asInt(0) != REPLICAS)) {
            throw new IOException("generation " + web.at("/metadata/generation") + " has the status " + status);
        }
        // A binding that took effect after its timeout may make a node reject a pod, which then stays, as upstream.
        long pods = client.send("GET", "pods", "").path("items").valueStream()
                .filter(pod -> !pod.at("/status/phase").asString("").equals("Failed")).count();
        if (pods != REPLICAS) {
            throw new IOException("there are " + pods + " pods");
        }
    }

    @Override
    public void close() throws InterruptedException {
        stopped = true;
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) {
            thread.join();
        }
    }
}

package io.myriad.controller;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.springframework.context.ConfigurableApplicationContext;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.version.Features;
import io.myriad.apiserver.ApiserverApplication;
import io.myriad.apiserver.storage.EtcdConnection;
import io.myriad.apiserver.storage.EtcdStore;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.Pem;
import io.myriad.control.client.ApiClient;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.store.StoreApplication;
import io.myriad.testing.FreePorts;
import io.myriad.testing.StoreRelay;

/**
 * A store and an API server in this process, and all controllers against them. The controllers' time can be moved ahead; it
 * runs on by itself otherwise, and moving it wakes nobody.
 */
public final class ControlPlane implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final ConfigurableApplicationContext store;
    private final ConfigurableApplicationContext apiserver;
    private final InformerFactory factory;
    private final List<Controller> controllers;
    private final AtomicLong aheadNanos = new AtomicLong();
    public final ApiClient client;
    public final ClusterInformers informers;
    final String authority;
    /** Carries the API server's connections to the store. */
    final StoreRelay relay;

    public ControlPlane(Path directory, String... flags) throws Exception {
        CertificateAuthority made = CertificateAuthority.create("test-ca", InstantSource.system());
        authority = Pem.encode(made.credential().certificate());
        made.credential().write(directory.resolve("ca.crt"), directory.resolve("ca.key"));
        made.issueServer("kube-apiserver", List.of("127.0.0.1")).write(directory.resolve("apiserver.crt"),
                directory.resolve("apiserver.key"));
        made.issueClient("admin", List.of("system:masters")).write(directory.resolve("admin.crt"),
                directory.resolve("admin.key"));
        KeyPair accounts = KeyPairs.generate();
        Pem.writeSecret(directory.resolve("sa.key"), Pem.encode(accounts.getPrivate()));
        Pem.writePublic(directory.resolve("sa.pub"), Pem.encode(accounts.getPublic()));
        int storePort = FreePorts.one();
        String storeUrl = "http://127.0.0.1:" + storePort;
        String peerUrl = "http://127.0.0.1:" + FreePorts.one();
        int port = FreePorts.one();
        store = StoreApplication.start("--name", "s", "--data-dir", directory.resolve("store").toString(),
                "--listen-client-urls", storeUrl, "--advertise-client-urls", storeUrl, "--listen-peer-urls", peerUrl,
                "--initial-advertise-peer-urls", peerUrl, "--initial-cluster", "s=" + peerUrl, "--management-port", "0",
                "--log-level", "error", "--unsafe-no-fsync");
        relay = new StoreRelay(storePort);
        apiserver = ApiserverApplication.start("--etcd-servers", relay.url(), "--bind-address", "127.0.0.1",
                "--secure-port",
                Integer.toString(port), "--advertise-address", "127.0.0.1", "--tls-cert-file",
                directory.resolve("apiserver.crt").toString(), "--tls-private-key-file",
                directory.resolve("apiserver.key").toString(), "--client-ca-file",
                directory.resolve("ca.crt").toString(), "--authorization-mode", "Node,RBAC", "--service-account-issuer",
                "https://kubernetes.default.svc", "--service-account-key-file", directory.resolve("sa.pub").toString(),
                "--service-account-signing-key-file", directory.resolve("sa.key").toString(),
                "--service-cluster-ip-range", "10.0.0.0/16", "--management-port", "0");
        Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", certificate-authority: ca.crt}}]
                users: [{name: u, user: {client-certificate: admin.crt, client-key: admin.key}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(port));
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        KubeConfig config = KubeConfig.read(directory.resolve("kubeconfig"));
        client = ApiClient.create(config.options(List.of(), "controllers-test"), registry);
        factory = new InformerFactory(client, registry);
        informers = new ClusterInformers(factory);
        InstantSource clock = () -> Instant.now().plusNanos(aheadNanos.get());
        ControllerContext context = new ControllerContext("", Features.LATEST, client, informers, registry, clock,
                () -> System.nanoTime() + aheadNanos.get(), new Random(1), Runnable::run);
        String[] all = java.util.stream.Stream.concat(java.util.stream.Stream.of("--service-account-private-key-file",
                directory.resolve("sa.key").toString(), "--cluster-signing-cert-file",
                directory.resolve("ca.crt").toString(), "--cluster-signing-key-file",
                directory.resolve("ca.key").toString()), java.util.Arrays.stream(flags)).toArray(String[]::new);
        controllers = Controllers.create(TestOptions.parse(all), config.authorities(), context);
    }

    /** Starts the controllers; informers asked for before are started with theirs. */
    public void start() {
        CompletableFuture.allOf(controllers.stream().map(Controller::prepare).toArray(CompletableFuture[]::new))
                .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        factory.start();
        factory.allSynced().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        controllers.forEach(Controller::start);
    }

    /** Waits until the controllers that watch this resource know what was written. */
    public void awaitKnown(GroupVersionResource resource, String version) {
        factory.seen(Map.of(resource.groupResource(), Long.parseLong(version)))
                .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Returns the number of objects that the controllers have examined in their informers, or that were listed. */
    long examined() {
        return factory.examined()
                + (long) apiserver.getBean(MeterRegistry.class).find("apiserver_cache_list_returned_objects")
                        .summaries().stream().mapToDouble(DistributionSummary::totalAmount).sum();
    }

    /** Returns the number of list requests for a resource that the API server has completed. */
    long lists(String resource) {
        return (long) apiserver.getBean(MeterRegistry.class).find("apiserver_request_total")
                .tags("verb", "LIST", "resource", resource).counters().stream().mapToDouble(Counter::count).sum();
    }

    /** Writes a value past the API server, and returns the previous one; empty if there was none. */
    byte[] overwrite(String key, byte[] value) throws IOException {
        try (EtcdStore direct = new EtcdStore(new EtcdConnection(List.of(URI.create(relay.url())), null, null, null,
                EtcdConnection.DEFAULT_REQUEST_TIMEOUT_MILLIS))) {
            KeyValueStore.KeyValue old = direct.get(key);
            direct.replace(key, old == null ? 0 : old.revision(), value, 0);
            return old == null ? new byte[0] : old.value();
        }
    }

    public void ahead(Duration time) {
        aheadNanos.addAndGet(time.toNanos());
    }

    /** Moves the time ahead, with the controllers stopped as when another replica leads: they start with all keys. */
    public void restart(Duration ahead) {
        controllers.forEach(controller -> controller.stop(1_000).orTimeout(10, TimeUnit.SECONDS).join());
        ahead(ahead);
        controllers.forEach(Controller::start);
    }

    @Override
    public void close() {
        controllers.forEach(controller -> controller.stop(1_000).orTimeout(10, TimeUnit.SECONDS).join());
        factory.close();
        client.close();
        apiserver.close();
        relay.close();
        store.close();
    }
}

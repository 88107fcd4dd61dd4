package io.myriad.local.balancer;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Reloaded;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.files.TextFile;
import io.myriad.local.cluster.Pki;

/**
 * The process at a cluster's address, which forwards each connection to an API server that passes {@code /readyz}.
 *
 * <p>Its arguments are the address, the port, the file with the servers' URLs, and the directory of the cluster's keys.
 * It follows these files, and keeps running through upgrades, since its restart would break all connections.
 */
public final class LoadBalancer {
    /** Twice the number of nodes that a cluster is made for. */
    private static final int MAX_CONNECTIONS = 20_000;
    /** For the probes, the JVM's files, and connections that are being refused. */
    private static final int RESERVED_FILES = 256;
    /** A quarter of the time for which a stopping API server fails {@code /readyz} and still accepts connections. */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration BIND_INTERVAL = Duration.ofMillis(10);

    private final Backends backends = new Backends();
    private final Set<URI> probing = ConcurrentHashMap.newKeySet();
    private final Supplier<List<URI>> servers;
    private final Supplier<HttpClient> client;

    private LoadBalancer(Path serversFile, Pki pki) throws IOException {
        Path authorities = pki.certificate(Pki.Authority.CLUSTER);
        Path certificate = pki.certificate(Pki.Identity.MONITORING);
        Path key = pki.key(Pki.Identity.MONITORING);
        servers = Reloaded.onUse(System::nanoTime, List.of(serversFile),
                () -> TextFile.read(serversFile).lines().map(URI::create).toList(), LoadBalancer::log,
                LoadBalancer::log);
        client = Reloaded.onUse(System::nanoTime, List.of(authorities, certificate, key),
                () -> HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY)
                        .sslContext(TrustedAuthorities.read(authorities)
                                .context(SingleKeyManager.of(CredentialChain.read(certificate, key))))
                        .build(),
                LoadBalancer::log, LoadBalancer::log);
        backends.set(servers.get());
    }

    public static void main(String... arguments) throws IOException, InterruptedException {
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        LoadBalancer balancer = new LoadBalancer(Path.of(arguments[2]), new Pki(Path.of(arguments[3])));
        Thread.ofPlatform().daemon().name("probes").start(balancer::probeForever);
        InetSocketAddress address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
        // Each connection has two sockets.
        int maxConnections = Math.clamp((ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class)
                .getMaxFileDescriptorCount() - RESERVED_FILES) / 2, 1, MAX_CONNECTIONS);
        try (Forwarder forwarder = new Forwarder(balancer.backends, maxConnections)) {
            Optional<Channel> listener = forwarder.listen(address);
            if (listener.isEmpty()) {
                log("Waiting until " + address + " is free");
            }
            // When a cluster gets its load balancer, an API server has the address until it is restarted.
            for (; listener.isEmpty(); listener = forwarder.listen(address)) {
                Thread.sleep(BIND_INTERVAL);
            }
            log("Listening on " + address + ", for up to " + maxConnections + " connections");
            listener.get().closeFuture().await();
        }
    }

    private void probeForever() {
        try {
            while (true) {
                List<URI> current = servers.get();
                backends.set(current);
                current.stream().filter(probing::add).forEach(this::probe);
                Thread.sleep(PROBE_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void probe(URI server) {
        var _ = client.get().sendAsync(HttpRequest.newBuilder(server.resolve("/readyz")).timeout(PROBE_TIMEOUT)
                .header("User-Agent", "myriad-load-balancer").build(), HttpResponse.BodyHandlers.discarding())
                .whenComplete((response, failure) -> {
                    boolean ready = failure == null && response.statusCode() == 200;
                    if (backends.report(server, ready)) {
                        log(server + (ready
                                ? " is ready"
                                : " is not ready: "
                                        + (failure == null ? response.statusCode() : failure.getMessage())));
                    }
                    probing.remove(server);
                });
    }

    private static void log(String message) {
        System.out.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " INFO  load-balancer " + message);
    }
}

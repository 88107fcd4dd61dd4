package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;

import org.slf4j.LoggerFactory;

import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.http.Proxy;
import io.myriad.control.http.Route;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A context with its cluster and user. Resolving it runs the user's credential plugin. It throws {@link IOException} if
 * a file cannot be read or no credentials can be obtained, and {@link IllegalArgumentException} if an entry is invalid.
 */
public final class KubeContext {
    /** kubectl has no timeout. kube-apiserver ends a request after a minute, but the transfer may take longer. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);
    /** The limit of client-go. */
    private static final int RETRIES_MAX = 10;

    private final String name;
    private final KubeConfigEntry context;
    private final ClusterEntry cluster;
    private final KubeConfigEntry user;

    KubeContext(String name, KubeConfigEntry context, ClusterEntry cluster, KubeConfigEntry user) {
        this.name = name;
        this.context = context;
        this.cluster = cluster;
        this.user = user;
    }

    public String name() {
        return name;
    }

    /** Returns the file that defines this context. */
    public Path file() {
        return context.file();
    }

    public String namespace() {
        return context.isSet("namespace") ? context.text("namespace") : "default";
    }

    /** Whether the user has a credential plugin, which may prompt on the terminal at any time. */
    public boolean hasPlugin() {
        return user.isSet("exec");
    }

    /** Returns the options with which kubectl would reach this cluster. It sends no credentials over plain HTTP. */
    public ClientOptions forUser(Host host, String userAgent) throws IOException {
        URI server = cluster.server();
        boolean secure = server.getScheme().equals("https");
        Proxy proxy = cluster.proxy().or(() -> ProxyVariables.select(server, host.environment())).orElse(null);
        TrustManager trust = secure ? cluster.trust() : null;
        UserEntry entry = new UserEntry(context.text("user"), secure ? user : user.without(UserEntry.CREDENTIALS));
        entry.requireComplete();
        return ClientOptions
                .of(List.of(server),
                        entry.credentials(cluster,
                                trust == null ? TrustedAuthorities.ofSystem(host.environment()) : trust, host),
                        userAgent)
                .withRoute(Route.remote(proxy, secure ? cluster.serverName() : "",
                        !cluster.entry().flag("disable-compression")))
                .withRequestTimeoutMillis(REQUEST_TIMEOUT.toMillis()).withRetriesMax(RETRIES_MAX);
    }

    /** Ignores the proxy variables, which Docker and others set in all containers for traffic that leaves the cluster. */
    KubeConfig forService(Host host) throws IOException {
        byte[] authorities = cluster.authorities();
        return new KubeConfig(cluster.server(),
                new UserEntry(context.text("user"), user).credentials(cluster, cluster.trust(), host),
                authorities == null ? "" : new String(authorities, UTF_8),
                Route.nearby(cluster.proxy().orElse(null), cluster.serverName()));
    }

    /**
     * Differs from {@link #forService} in keeping the URL's query and trailing slash. Of two contradictory settings, it
     * ignores the less secure one, since they must not keep an API server from starting.
     */
    KubeConfig forWebhook(Host host) throws IOException {
        KubeConfigEntry verified = cluster.entry().flag("insecure-skip-tls-verify") && cluster.authorities() != null
                ? ignore(cluster.entry(), "certificate-authority", "insecure-skip-tls-verify")
                : cluster.entry();
        KubeConfig config = new KubeContext(name, context, new ClusterEntry(verified),
                user.isSet("token") || user.isSet("tokenFile") ? ignore(user, "a token", "username", "password") : user)
                .forService(host);
        return new KubeConfig(cluster.endpoint(), config.credentials(), config.authorities(), config.route());
    }

    private static KubeConfigEntry ignore(KubeConfigEntry entry, String winner, String... keys) {
        Stream.of(keys).filter(entry::isSet).forEach(key -> LoggerFactory.getLogger(KubeContext.class)
                .warn("{}: {} is not allowed with {}, ignoring it", entry.file(), key, winner));
        return entry.without(List.of(keys));
    }
}

package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;

import org.slf4j.LoggerFactory;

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
                        entry.credentials(cluster, trust == null ? SystemAuthorities.trust(host) : trust, host),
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

    /** Keeps the URL as it is, and ignores the settings that the HTTP client of webhooks lacks. */
    KubeConfig forWebhook(Host host) throws IOException {
        KubeConfigEntry direct = ignore(cluster.entry(), "tls-server-name", "proxy-url");
        if (direct.flag("insecure-skip-tls-verify") && cluster.authorities() != null) {
            direct = ignore(direct, "insecure-skip-tls-verify");
        }
        KubeConfig config = new KubeContext(name, context, new ClusterEntry(direct),
                ignore(user, "auth-provider", "username", "password", "as", "as-uid", "as-groups", "as-user-extra"))
                .forService(host);
        return new KubeConfig(cluster.url(), config.credentials(), config.authorities(), Route.DIRECT);
    }

    private static KubeConfigEntry ignore(KubeConfigEntry entry, String... keys) {
        Stream.of(keys).filter(entry::isSet).forEach(key -> LoggerFactory.getLogger(KubeContext.class)
                .warn("{}: {} is not supported, ignoring it", entry.file(), key));
        return entry.without(List.of(keys));
    }
}

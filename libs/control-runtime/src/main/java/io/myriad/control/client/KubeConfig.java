package io.myriad.control.client;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Reloaded;
import io.myriad.files.TextFile;

/**
 * The current context of a service's kubeconfig file: server, certificate authorities, client certificate and key,
 * token, and credential plugin. Unsupported settings, such as proxies, are rejected rather than ignored.
 *
 * @param server the context's server URL
 * @param credentials the client's identity and trusted CAs
 * @param authorities the trusted CA certificates in PEM format; empty if the file names none
 */
public record KubeConfig(URI server, Credentials credentials, String authorities) {
    /** Token and certificate files are reread after this time, since they may be rotated. */
    private static final long REREAD_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final Path IN_CLUSTER = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    /**
     * Reads a kubeconfig file.
     *
     * @throws IOException if the file, or one that it references, cannot be read
     * @throws IllegalArgumentException if it is not a usable kubeconfig; the message names the problem
     */
    public static KubeConfig read(Path file) throws IOException {
        return read(file, System::nanoTime, InstantSource.system(), KubeConfig::reject);
    }

    /**
     * Reads a service's kubeconfig file and follows its user's credentials, so that a renewed certificate or token is
     * used without a restart. The server and the CAs stay those of the first read. Throws like {@link #read(Path)}.
     */
    static KubeConfig follow(Path file, LongSupplier nanoTime) throws IOException {
        KubeConfig first = read(file);
        if (!Files.isRegularFile(file)) {
            return first; // a pipe can be read only once
        }
        Logger log = LoggerFactory.getLogger(KubeConfig.class);
        AtomicBoolean started = new AtomicBoolean();
        Supplier<Credentials> current = Reloaded.onUse(nanoTime, List.of(file),
                () -> started.getAndSet(true) ? renewed(file) : read(file).credentials, log::info, log::warn);
        return new KubeConfig(first.server, new Credentials(() -> current.get().identity().get(),
                first.credentials.trust(), () -> current.get().bearerToken().get()), first.authorities);
    }

    /** Reads credentials to replace working ones. A file that is only partly written can be valid YAML. */
    private static Credentials renewed(Path file) throws IOException {
        Credentials credentials = read(file).credentials;
        CredentialChain identity = credentials.identity().get();
        if (identity == null && credentials.bearerToken().get() == null) {
            throw new IOException("the user has neither a client certificate and key nor a token");
        }
        if (identity != null && !identity.keyMatches()) {
            throw new IOException("the client key does not match the client certificate");
        }
        return credentials;
    }

    /**
     * Reads a webhook's kubeconfig file. Unsupported settings are logged and ignored, since they must not keep a server
     * from starting. Otherwise throws like {@link #read(Path)}.
     */
    public static KubeConfig readWebhook(Path file) throws IOException {
        return read(file, System::nanoTime, InstantSource.system(),
                problem -> LoggerFactory.getLogger(KubeConfig.class).warn("{}, ignoring it", problem));
    }

    /** Builds a configuration from already parsed cluster and user entries. Throws like {@link #read(Path)}. */
    public static KubeConfig of(KubeConfigEntry cluster, KubeConfigEntry user) throws IOException {
        return of(cluster, user, System::nanoTime, InstantSource.system(), KubeConfig::reject);
    }

    static void reject(String problem) {
        throw new IllegalArgumentException(problem);
    }

    static KubeConfig read(Path file, LongSupplier nanoTime, InstantSource clock, Consumer<String> unsupported)
            throws IOException {
        return read(file, "", nanoTime, clock, unsupported);
    }

    /** Reads the named context instead of the current one. Throws like {@link #read(Path)}. */
    public static KubeConfig read(Path file, String context) throws IOException {
        return read(file, context, System::nanoTime, InstantSource.system(), KubeConfig::reject);
    }

    private static KubeConfig read(Path file, String name, LongSupplier nanoTime, InstantSource clock,
            Consumer<String> unsupported) throws IOException {
        KubeConfigEntry document = KubeConfigEntry.read(file);
        KubeConfigEntry context = document.named("context", name.isEmpty() ? document.text("current-context") : name);
        String user = context.text("user");
        return of(document.named("cluster", context.text("cluster")),
                user == null ? new KubeConfigEntry(file, Map.of()) : document.named("user", user), nanoTime, clock,
                unsupported);
    }

    private static void report(Consumer<String> unsupported, KubeConfigEntry entry, String... keys) {
        for (String key : keys) {
            if (entry.isSet(key)) {
                unsupported.accept(entry.file() + ": " + key + " is not supported");
            }
        }
    }

    private static KubeConfig of(KubeConfigEntry cluster, KubeConfigEntry user, LongSupplier nanoTime,
            InstantSource clock, Consumer<String> unsupported) throws IOException {
        report(unsupported, cluster, "tls-server-name", "proxy-url");
        report(unsupported, user, "auth-provider", "username", "password", "as", "as-groups");
        URI server;
        try {
            server = new URI(cluster.required("server"));
        } catch (URISyntaxException e) {
            throw cluster.invalid("server is not a URL: " + e.getMessage());
        }
        byte[] authorities = data(cluster, "certificate-authority");
        boolean unverified = Boolean.TRUE.equals(cluster.values().get("insecure-skip-tls-verify"));
        if (unverified && authorities != null) {
            unsupported
                    .accept(cluster.file() + ": insecure-skip-tls-verify is not allowed with a certificate-authority");
            unverified = false;
        }
        TrustManager trust;
        try {
            trust = unverified ? new InsecureTrustManager() : Credentials.trust(authorities);
        } catch (GeneralSecurityException e) {
            throw cluster.invalid(String.valueOf(e.getMessage()));
        }
        Credentials credentials;
        try {
            credentials = new Credentials(identity(user, nanoTime), trust, token(user, nanoTime));
        } catch (GeneralSecurityException e) {
            throw user.invalid(String.valueOf(e.getMessage()));
        }
        // As in client-go, a static token or certificate takes precedence over the plugin.
        if (user.values().get("exec") instanceof Map<?, ?> exec && credentials.identity().get() == null
                && credentials.bearerToken().get() == null) {
            ExecPlugin plugin = new ExecPlugin(new KubeConfigEntry(user.file(), exec), cluster, authorities, clock);
            credentials = new Credentials(plugin::identity, trust, plugin::token);
        }
        return new KubeConfig(server, credentials,
                authorities == null ? "" : new String(authorities, StandardCharsets.UTF_8));
    }

    /**
     * Returns the in-cluster configuration: the service account's token and CA, and the server from the environment.
     */
    public static KubeConfig inCluster(Map<String, String> environment) throws IOException {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        String port = environment.get("KUBERNETES_SERVICE_PORT");
        if (host == null || port == null) {
            throw new IllegalArgumentException(
                    "not in a cluster: KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT are not set");
        }
        try {
            Path token = IN_CLUSTER.resolve("token");
            String authorities = TextFile.readAscii(IN_CLUSTER.resolve("ca.crt"));
            Credentials credentials = new Credentials(() -> null,
                    Credentials.trust(authorities.getBytes(StandardCharsets.UTF_8)),
                    new Reread<>(() -> TextFile.read(token).strip(), System::nanoTime));
            String bracketed = host.contains(":") ? "[" + host + "]" : host;
            return new KubeConfig(URI.create("https://" + bracketed + ":" + port), credentials, authorities);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(IN_CLUSTER + ": " + e.getMessage());
        }
    }

    /**
     * Returns the inline data of the field {@code KEY-data}, or else the content of the file named by {@code KEY}, as
     * client-go does.
     */
    private static byte @Nullable [] data(KubeConfigEntry entry, String key) throws IOException {
        String inline = entry.text(key + "-data");
        if (inline != null) {
            try {
                return Base64.getMimeDecoder().decode(inline);
            } catch (IllegalArgumentException e) {
                throw entry.invalid(key + "-data is not base64");
            }
        }
        String path = entry.text(key);
        return path == null ? null : TextFile.readAscii(entry.resolve(path)).getBytes(StandardCharsets.UTF_8);
    }

    private static Supplier<@Nullable CredentialChain> identity(KubeConfigEntry user, LongSupplier nanoTime)
            throws IOException, GeneralSecurityException {
        CredentialChain first = identity(user);
        boolean inline = user.text("client-certificate-data") != null && user.text("client-key-data") != null;
        return first == null || inline ? () -> first : new Reread<>(() -> identity(user), nanoTime);
    }

    private static @Nullable CredentialChain identity(KubeConfigEntry user)
            throws IOException, GeneralSecurityException {
        return Credentials.identity(data(user, "client-certificate"), data(user, "client-key"));
    }

    private static Supplier<@Nullable String> token(KubeConfigEntry user, LongSupplier nanoTime) {
        String inline = user.text("token");
        if (inline != null) {
            return () -> inline;
        }
        String path = user.text("tokenFile");
        return path == null ? () -> null : new Reread<>(() -> TextFile.read(user.resolve(path)).strip(), nanoTime);
    }

    /**
     * A value that is periodically reloaded from externally rotated files. The last good value stays in use while they
     * are unreadable.
     */
    private static final class Reread<T> implements Supplier<@Nullable T> {
        /** Reads the files. */
        private interface Source<T> {
            @Nullable
            T read() throws IOException, GeneralSecurityException;
        }

        private record Read<T>(@Nullable T value, long atNanos) {}

        private final Source<T> source;
        private final LongSupplier nanoTime;
        private volatile @Nullable Read<T> last;

        Reread(Source<T> source, LongSupplier nanoTime) {
            this.source = source;
            this.nanoTime = nanoTime;
        }

        @Override
        public @Nullable T get() {
            Read<T> known = last;
            long now = nanoTime.getAsLong();
            if (known == null || now - known.atNanos > REREAD_NANOS) {
                T value = known == null ? null : known.value;
                try {
                    T read = source.read();
                    value = read == null || read.equals(value) ? value : read; // keep the same instance while the value is unchanged
                } catch (IOException | GeneralSecurityException | RuntimeException e) {
                    // keep the old value; once it expires, the server responds with 401
                }
                known = new Read<>(value, now);
                last = known;
            }
            return known.value;
        }
    }
}

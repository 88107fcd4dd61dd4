package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Reloaded;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.http.Route;
import io.myriad.files.TextFile;

/**
 * The current context of a service's kubeconfig file.
 *
 * @param server the context's server URL
 * @param credentials the client's identity and trusted CAs
 * @param authorities the trusted CA certificates in PEM format; empty if the file names none
 */
public record KubeConfig(URI server, Credentials credentials, String authorities, Route route) {
    private static final Path IN_CLUSTER = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    /**
     * Reads a kubeconfig file.
     *
     * @throws IOException if the file, or one that it references, cannot be read
     * @throws IllegalArgumentException if it is not a usable kubeconfig; the message names the problem
     */
    public static KubeConfig read(Path file) throws IOException {
        return read(file, Host.system());
    }

    /** Throws like {@link #read(Path)}. */
    public static KubeConfig read(Path file, Host host) throws IOException {
        return KubeConfigFiles.read(List.of(file)).context("").forService(host);
    }

    /** Returns the default options for the given servers, or for the kubeconfig's server if the list is empty. */
    public ClientOptions options(List<URI> servers, String userAgent) {
        return ClientOptions.of(servers.isEmpty() ? List.of(server) : servers, credentials, userAgent).withRoute(route);
    }

    /**
     * Reads a service's kubeconfig file and follows its user's credentials, so that a renewed certificate or token is
     * used without a restart. The server and the CAs stay those of the first read. Throws like {@link #read(Path)}.
     */
    public static KubeConfig follow(Path file, LongSupplier nanoTime) throws IOException {
        KubeConfig first = read(file);
        if (!Files.isRegularFile(file)) {
            return first; // a pipe can be read only once
        }
        Logger log = LoggerFactory.getLogger(KubeConfig.class);
        AtomicBoolean started = new AtomicBoolean();
        Supplier<Credentials> current = Reloaded.onUse(nanoTime, List.of(file),
                () -> started.getAndSet(true) ? renewed(file) : read(file).credentials, log::info, log::warn);
        return new KubeConfig(first.server, new Credentials(() -> current.get().identity().get(),
                first.credentials.trust(), () -> current.get().bearerToken().get(), first.credentials.headers(),
                (token, identity) -> current.get().renewal().renew(token, identity)), first.authorities, first.route);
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

    /** Reads a webhook's kubeconfig file, whose server is the URL to post to. Throws like {@link #read(Path)}. */
    public static KubeConfig readWebhook(Path file) throws IOException {
        return KubeConfigFiles.read(List.of(file)).context("").forWebhook(Host.system());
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
                    new Reread<>(() -> TextFile.read(token).strip(), null, System::nanoTime));
            String bracketed = host.contains(":") ? "[" + host + "]" : host;
            return new KubeConfig(URI.create("https://" + bracketed + ":" + port), credentials, authorities,
                    Route.DIRECT);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(IN_CLUSTER + ": " + e.getMessage());
        }
    }
}

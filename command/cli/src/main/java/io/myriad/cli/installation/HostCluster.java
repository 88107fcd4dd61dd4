package io.myriad.cli.installation;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.http.Relay;
import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.terminal.UserError;

/** A namespace of the cluster into which the chart is installed. */
public final class HostCluster implements AutoCloseable {
    private static final int RETRIES_MAX = 3;
    private static final String SERVICE_ACCOUNT_VARIABLE = "MYRIAD_SERVICE_ACCOUNT";
    private static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

    private final KubernetesClient client;
    private final String server;
    private final Relay relay;

    /** fabric8 connects through a {@link Relay}, since it lacks several settings of kubeconfigs, and Go's rules for certificates. */
    private HostCluster(ClientOptions options, String namespace) {
        URI url = options.servers().getFirst();
        server = url.toString();
        relay = new Relay(url, options.credentials().trust(), options.route(), options.credentials()::authenticate);
        client = new KubernetesClientBuilder().withConfig(new ConfigBuilder(Config.empty()).withMasterUrl(relay.url())
                .withOauthToken(relay.token()).withHttp2Disable(true).withUserAgent("myriad")
                .withRequestTimeout((int) options.requestTimeoutMillis()).withRequestRetryBackoffLimit(RETRIES_MAX)
                .withNamespace(namespace).build()).build();
    }

    /**
     * Returns the namespace of this pod.
     *
     * @param purpose the flag or command that needs it
     * @throws UserError outside a pod
     */
    public static HostCluster ofPod(Map<String, String> environment, String purpose) throws IOException {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new UserError(purpose + " only works in a pod: KUBERNETES_SERVICE_HOST is not set");
        }
        return ofServiceAccount(
                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                        + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443"),
                Path.of(environment.getOrDefault(SERVICE_ACCOUNT_VARIABLE, SERVICE_ACCOUNT)));
    }

    /** Returns the namespace of the directory with a pod's {@code token}, {@code ca.crt} and {@code namespace}. */
    static HostCluster ofServiceAccount(String server, Path directory) throws IOException {
        String token = Files.readString(directory.resolve("token")).strip();
        Credentials credentials = new Credentials(() -> null, TrustedAuthorities.read(directory.resolve("ca.crt")),
                () -> token);
        return new HostCluster(ClientOptions.of(List.of(URI.create(server)), credentials, "myriad"),
                Files.readString(directory.resolve("namespace")).strip());
    }

    /**
     * Returns a namespace of a context in the user's kubeconfig files.
     *
     * @param context empty for the current context
     * @param namespace empty for the context's namespace
     * @throws UserError if the files have no such context
     */
    public static HostCluster ofKubeconfig(List<Path> files, String context, String namespace) throws IOException {
        ClientOptions options = UserKubeconfig.read(files, context, "myriad");
        String chosen = namespace.isEmpty() ? UserKubeconfig.context(files, context).namespace() : namespace;
        return new HostCluster(options, chosen);
    }

    public String server() {
        return server;
    }

    public String namespace() {
        return client.getNamespace();
    }

    /**
     * Makes requests.
     *
     * @param action completes "cannot …" in the exception's message
     */
    public <T> T call(String action, Function<KubernetesClient, T> requests) throws IOException {
        try {
            return requests.apply(client);
        } catch (KubernetesClientException e) {
            throw new IOException("cannot " + action + " at " + server() + ": " + reason(e), e);
        }
    }

    /** Returns the server's message, or else that of the root cause. */
    public static String reason(Throwable failure) {
        if (failure instanceof KubernetesClientException refused && refused.getStatus() != null
                && refused.getStatus().getMessage() != null) {
            return refused.getStatus().getMessage();
        }
        Throwable cause = failure.getCause();
        return cause != null && cause.getMessage() != null
                ? reason(cause)
                : Objects.requireNonNullElse(failure.getMessage(), "no response");
    }

    @Override
    public void close() {
        client.close();
        relay.close();
    }
}

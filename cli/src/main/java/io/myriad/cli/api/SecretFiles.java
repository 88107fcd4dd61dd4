package io.myriad.cli.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.Pem;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A directory of small files that is stored in a Secret of the host cluster, with one key per file. Keys cannot contain
 * slashes, so {@code etcd/ca.crt} becomes {@code etcd_ca.crt}.
 */
public final class SecretFiles {
    private static final int RETRIES_MAX = 3;

    private final Config config;
    private final String name;
    /** Null while the Secret does not exist. */
    private @Nullable String resourceVersion;

    private SecretFiles(Config config, String name) {
        this.config = config;
        this.name = name;
    }

    /**
     * Returns the files of a Secret in this pod's namespace. The Secret need not exist yet.
     *
     * @param server the URL of the host cluster's API server
     * @param serviceAccount the directory with the pod's {@code token}, {@code ca.crt} and {@code namespace}
     */
    public static SecretFiles inPod(String server, Path serviceAccount, String name) throws IOException {
        return new SecretFiles(new ConfigBuilder(Config.empty()).withMasterUrl(server)
                .withCaCertData(
                        Base64.getEncoder().encodeToString(Files.readAllBytes(serviceAccount.resolve("ca.crt"))))
                .withOauthToken(Files.readString(serviceAccount.resolve("token")).strip())
                .withNamespace(Files.readString(serviceAccount.resolve("namespace")).strip())
                .withUserAgent("myriad").withRequestRetryBackoffLimit(RETRIES_MAX).build(), name);
    }

    /** Writes the Secret's files into a directory. */
    public void download(Path directory) throws IOException {
        Secret secret = call("read", client -> client.secrets().withName(name).get());
        if (secret == null) {
            return;
        }
        resourceVersion = secret.getMetadata().getResourceVersion();
        for (Map.Entry<String, String> entry : secret.getData().entrySet()) {
            Path file = directory.resolve(entry.getKey().replace('_', '/')).normalize();
            if (!file.startsWith(directory)) {
                throw new IOException("Secret " + name + " has the invalid key " + entry.getKey());
            }
            Files.createDirectories(file.resolveSibling("."));
            Pem.writeSecret(file, new String(Base64.getDecoder().decode(entry.getValue()), UTF_8));
        }
    }

    /**
     * Stores the directory's files in the Secret.
     *
     * @throws IOException also if another client has created or changed the Secret since {@link #download}
     */
    public void upload(Path directory) throws IOException {
        Map<String, String> data = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                data.put(directory.relativize(file).toString().replace('/', '_'),
                        Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
            }
        }
        Secret secret = new SecretBuilder().withNewMetadata().withName(name).withNamespace(config.getNamespace())
                .withResourceVersion(resourceVersion).endMetadata().withType("Opaque").withData(data).build();
        call("write", client -> resourceVersion == null
                ? client.secrets().resource(secret).create()
                : client.secrets().resource(secret).update());
    }

    private @Nullable Secret call(String verb, Function<KubernetesClient, @Nullable Secret> request)
            throws IOException {
        try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
            return request.apply(client);
        } catch (KubernetesClientException e) {
            throw new IOException("cannot " + verb + " Secret " + name + " at " + config.getMasterUrl() + ": "
                    + reason(e), e);
        }
    }

    private static String reason(KubernetesClientException failure) {
        if (failure.getStatus() != null && failure.getStatus().getMessage() != null) {
            return failure.getStatus().getMessage();
        }
        Throwable cause = failure;
        while (cause.getCause() != null && cause.getCause().getMessage() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }
}

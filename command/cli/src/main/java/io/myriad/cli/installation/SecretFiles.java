package io.myriad.cli.installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.Pem;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A directory of small files that is stored in a Secret of the host cluster, with one key per file. Keys cannot contain
 * slashes, so {@code etcd/ca.crt} becomes {@code etcd_ca.crt}.
 */
public final class SecretFiles {
    private final HostCluster host;
    private final String name;
    /** The Secret as it was downloaded; null if it did not exist. */
    private @Nullable Secret downloaded;

    /** Creates a handle for a Secret, which need not exist yet. */
    public SecretFiles(HostCluster host, String name) {
        this.host = host;
        this.name = name;
    }

    /** Writes the Secret's files into a directory. */
    public void download(Path directory) throws IOException {
        Secret secret = host
                .call("read Secret " + name, client -> Optional.ofNullable(client.secrets().withName(name).get()))
                .orElse(null);
        downloaded = secret;
        if (secret == null) {
            return;
        }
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
     * Stores the directory's files in the Secret, and keeps its metadata.
     *
     * @throws IOException also if another client has created or changed the Secret since {@link #download}
     */
    public void upload(Path directory) throws IOException {
        Map<String, String> data;
        // The directory may be a volume's root, whose lost+found cannot be read.
        try (Stream<Path> entries = Files.list(directory)) {
            List<Path> files = new ArrayList<>();
            for (Path entry : entries.filter(entry -> !entry.endsWith("lost+found")).toList()) {
                try (Stream<Path> below = Files.walk(entry)) {
                    below.filter(Files::isRegularFile).forEach(files::add);
                }
            }
            data = encode(directory, files);
        }
        Secret before = downloaded;
        Secret secret = (before == null
                ? new SecretBuilder().withNewMetadata().withName(name).endMetadata().withType("Opaque")
                : new SecretBuilder(before)).withData(data).build();
        host.call("write Secret " + name, client -> before == null
                ? client.secrets().resource(secret).create()
                : client.secrets().resource(secret).update());
    }

    /** Replaces some files in the existing Secret. */
    public void update(Path directory, List<Path> files) throws IOException {
        Map<String, String> data = encode(directory, files);
        host.call("write Secret " + name,
                client -> client.secrets().withName(name).edit(secret -> secret.edit().addToData(data).build()));
    }

    private static Map<String, String> encode(Path directory, List<Path> files) throws IOException {
        Map<String, String> data = new TreeMap<>();
        for (Path file : files) {
            data.put(directory.relativize(file).toString().replace('/', '_'),
                    Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
        }
        return data;
    }
}

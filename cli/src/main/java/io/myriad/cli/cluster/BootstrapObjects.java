package io.myriad.cli.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Collectors;

import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The objects that the API server creates when it starts and they are missing, beside those of every cluster: the roles
 * of the hollow nodes, role bindings for each controller ({@code docs/design/identities.md}), what {@code kubeadm join}
 * reads and its nodes may do, and the default StorageClass.
 */
public final class BootstrapObjects {
    /** The name of the file beside the certificates. */
    public static final String FILE = "bootstrap-objects.jsonl";

    private BootstrapObjects() {}

    /**
     * Writes the objects into a file, one a line, as the API server's flag {@code --bootstrap-objects} takes it.
     *
     * @param pki
     *            the cluster's certificates
     * @param serverUrl
     *            URL at which nodes reach the API server
     * @param services
     *            the addresses of Services
     * @param update
     *            whether a cluster that exists and tells nodes another URL is to tell this one
     */
    public static void write(Path file, Pki pki, String serverUrl, ServiceRange services, boolean update)
            throws IOException {
        byte[] authority = Files.readAllBytes(pki.certificate(Pki.Authority.CLUSTER));
        TextFile.replace(file, template()
                .replace("$CERTIFICATE_AUTHORITY", Base64.getEncoder().encodeToString(authority))
                .replace("$SERVICE_RANGE", services.text())
                .replace("$DNS_ADDRESS", services.dnsAddress().orElse(""))
                .replace("$SERVER", serverUrl).replace("\"$UPDATE\"", Boolean.toString(update)));
    }

    /** The same with the default StorageClass and its driver only. */
    public static void writeStorage(Path file) throws IOException {
        writeMatching(file, "\"apiVersion\":\"storage.k8s.io/");
    }

    /** The same with only the binding that lets the API server use kubelets. */
    public static void writeKubeletAccess(Path file) throws IOException {
        writeMatching(file, "\"myriad:kubelet-client\"");
    }

    private static void writeMatching(Path file, String text) throws IOException {
        TextFile.replace(file,
                template().lines().filter(line -> line.contains(text)).collect(Collectors.joining("\n", "", "\n")));
    }

    private static String template() throws IOException {
        try (InputStream resource = BootstrapObjects.class.getResourceAsStream(FILE)) {
            return new String(Objects.requireNonNull(resource, FILE).readAllBytes(), UTF_8);
        }
    }
}

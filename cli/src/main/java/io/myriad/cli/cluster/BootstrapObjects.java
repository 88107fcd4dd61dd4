package io.myriad.cli.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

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
        try (InputStream resource = BootstrapObjects.class.getResourceAsStream(FILE)) {
            if (resource == null) {
                throw new IllegalStateException(FILE + " is not on the class path");
            }
            byte[] authority = Files.readAllBytes(pki.certificate(Pki.Authority.CLUSTER));
            TextFile.replace(file, new String(resource.readAllBytes(), UTF_8)
                    .replace("$CERTIFICATE_AUTHORITY", Base64.getEncoder().encodeToString(authority))
                    .replace("$SERVICE_RANGE", services.text())
                    .replace("$DNS_ADDRESS", services.dnsAddress().orElse(""))
                    .replace("$SERVER", serverUrl).replace("\"$UPDATE\"", Boolean.toString(update)));
        }
    }
}

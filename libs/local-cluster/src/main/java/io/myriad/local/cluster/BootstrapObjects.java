package io.myriad.local.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Collectors;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The additional objects that the API server creates at startup if they are missing: the administrator's binding, the roles of the simulated nodes,
 * role bindings for each controller ({@code docs/design/identities.md}), the configuration and RBAC for
 * {@code kubeadm join}, the default StorageClass, and the kind Stage.
 */
public final class BootstrapObjects {
    /** The name of the file, which is stored next to the certificates. */
    public static final String FILE = "bootstrap-objects.jsonl";
    private static final String STAGE_DEFINITION = "stage-definition.yaml";

    private BootstrapObjects() {}

    /**
     * Writes the objects to a file, one per line, for the API server's {@code --bootstrap-objects} flag.
     *
     * @param pki the cluster's certificates
     * @param version the version that kubeadm is told
     * @param serverUrl the URL at which nodes reach the API server
     * @param services the service CIDRs
     * @param update whether to overwrite the URL that an existing cluster publishes to nodes
     * @param simulated whether the cluster has a simulator, and therefore the kind Stage
     */
    public static void write(Path file, Pki pki, KubernetesVersion version, String serverUrl, ServiceRange services,
            boolean update,
            boolean simulated) throws IOException {
        byte[] authority = Files.readAllBytes(pki.certificate(Pki.Authority.CLUSTER));
        TextFile.replace(file, template()
                .replace("$CERTIFICATE_AUTHORITY", Base64.getEncoder().encodeToString(authority))
                .replace("$ADMIN_GROUP", pki.adminGroup()).replace("$VERSION", version.gitVersion())
                .replace("$SERVICE_RANGE", services.text())
                .replace("$DNS_ADDRESS", services.dnsAddress().orElse(""))
                .replace("$SERVER", serverUrl).replace("\"$UPDATE\"", Boolean.toString(update))
                + (simulated ? stageDefinition() + "\n" : ""));
    }

    /** Returns the entry for the kind Stage, as kubectl would apply it, so that users can apply KWOK's over it. */
    private static String stageDefinition() throws IOException {
        ObjectNode definition = (ObjectNode) YamlReader.read(resource(STAGE_DEFINITION));
        String applied = definition.toString();
        definition.withObject("/metadata/annotations").put("kubectl.kubernetes.io/last-applied-configuration", applied);
        return definition.objectNode().put("resource", "customresourcedefinitions").put("optional", true)
                .set("object", definition).toString();
    }

    /** Writes only the default StorageClass and its CSIDriver. */
    public static void writeStorage(Path file) throws IOException {
        writeMatching(file, "\"apiVersion\":\"storage.k8s.io/");
    }

    /** Writes only the binding that lets the API server access kubelets. */
    public static void writeKubeletAccess(Path file) throws IOException {
        writeMatching(file, "\"myriad:kubelet-client\"");
    }

    private static void writeMatching(Path file, String text) throws IOException {
        TextFile.replace(file,
                template().lines().filter(line -> line.contains(text)).collect(Collectors.joining("\n", "", "\n")));
    }

    private static String template() throws IOException {
        return new String(resource(FILE), UTF_8);
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream resource = BootstrapObjects.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(resource, name).readAllBytes();
        }
    }
}

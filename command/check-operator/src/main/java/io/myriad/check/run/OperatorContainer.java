package io.myriad.check.run;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.myriad.check.input.ContainerArguments;
import io.myriad.check.input.Installation;
import io.myriad.check.input.OperatorPod;
import io.myriad.check.input.Variables;
import io.myriad.check.input.Volumes;
import io.myriad.check.launch.CheckRequest;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.throwaway.ControlPlane;

import static java.nio.charset.StandardCharsets.UTF_8;

/** What the operator's process gets in the place of a container: variables, arguments and files. */
final class OperatorContainer {
    /** Where controller-runtime looks for its certificate, given the temporary directory. */
    private static final String CERTIFICATES = "tmp/k8s-webhook-server/serving-certs";
    private static final String KUBECONFIG = ".kube/config";

    private final ControlPlane cluster;
    private final Installation installation;
    private final Path home;
    private final boolean inCluster;
    private final OperatorPod pod;
    private final Variables variables;
    private final Launch launch;

    /**
     * Creates the container of an installation that the cluster has accepted.
     *
     * @param home the directory that is emptied before each start
     * @param proxy the URL of the proxy for other hosts
     */
    OperatorContainer(ControlPlane cluster, Installation installation, CheckRequest.Program program, Path home,
            int webhookPort, String proxy) {
        this.cluster = cluster;
        this.installation = installation;
        this.home = home;
        this.inCluster = program.inCluster();
        this.pod = installation.pod();
        Map<String, String> own = new HashMap<>(Map.of("HOME", home.toString(),
                "KUBECONFIG", home.resolve(KUBECONFIG).toString(), "TMPDIR", home.resolve("tmp").toString(),
                "WEBHOOK_CERT_DIR", home.resolve(CERTIFICATES).toString(),
                "WEBHOOK_PORT", Integer.toString(webhookPort),
                "HTTP_PROXY", proxy, "HTTPS_PROXY", proxy, "http_proxy", proxy, "https_proxy", proxy));
        if (inCluster) {
            URI server = URI.create(cluster.url());
            String port = Integer.toString(server.getPort());
            own.putAll(Map.of("KUBERNETES_SERVICE_HOST", server.getHost(), "KUBERNETES_SERVICE_PORT", port,
                    "KUBERNETES_SERVICE_PORT_HTTPS", port));
        }
        this.variables = Launch.variables(pod, program, own);
        List<String> arguments = program.deploymentArgs()
                ? ContainerArguments.missingFrom(program.command(), pod.container())
                : List.of();
        this.launch = Launch.of(program, variables.values(), arguments.stream().map(variables::expand).toList(), own);
    }

    /** Returns what the process lacks, compared with its container. */
    List<String> notes() throws IOException {
        List<String> notes = new ArrayList<>();
        if (!variables.leftOut().isEmpty()) {
            notes.add("variables left out: " + String.join(", ", variables.leftOut()));
        }
        List<String> paths = inCluster
                ? volumes(credentials()).leftOut()
                : pod.container().path("volumeMounts").findValuesAsString("mountPath");
        if (!paths.isEmpty()) {
            notes.add(
                    "volumes left out" + (inCluster ? "" : " without --in-cluster") + ": " + String.join(", ", paths));
        }
        return notes;
    }

    /** Writes new files, as a new pod has, and returns the command that starts the operator. */
    Launch prepare() throws IOException {
        ClusterDirectory.delete(home);
        Files.createDirectories(home.resolve(KUBECONFIG).resolveSibling("cache"));
        Volumes.Credentials credentials = credentials();
        write(home.resolve(KUBECONFIG),
                cluster.kubeconfig(installation.namespace(), credentials.token()).getBytes(UTF_8));
        write(home.resolve(CERTIFICATES, "tls.crt"), credentials.certificate().getBytes(UTF_8));
        write(home.resolve(CERTIFICATES, "tls.key"), credentials.key().getBytes(UTF_8));
        if (!inCluster) {
            return launch;
        }
        List<Bubblewrap.Bind> binds = new ArrayList<>();
        for (Volumes.Mount mount : volumes(credentials).mounts()) {
            Path volume = home.resolve(".volumes", mount.volume());
            for (Map.Entry<String, byte[]> file : mount.files().entrySet()) {
                write(volume.resolve(file.getKey()), file.getValue());
            }
            Path source = volume.resolve(mount.subPath());
            binds.add(new Bubblewrap.Bind(Files.exists(source) ? source : Files.createDirectories(source), mount.path(),
                    mount.writable()));
        }
        return Bubblewrap.wrap(launch, binds);
    }

    private Volumes volumes(Volumes.Credentials credentials) {
        return new Volumes(pod, variables, credentials, installation.webhookPort().isPresent());
    }

    private Volumes.Credentials credentials() throws IOException {
        Pki pki = cluster.pki();
        return new Volumes.Credentials(
                cluster.serviceAccountToken(installation.namespace(), installation.serviceAccount()),
                Files.readString(pki.certificate(Pki.Authority.CLUSTER)),
                Files.readString(pki.certificate(Pki.Identity.COMPONENT)),
                Files.readString(pki.key(Pki.Identity.COMPONENT)));
    }

    /** Writes a file that only this user can read. A script is executable. */
    private static void write(Path file, byte[] content) throws IOException {
        boolean script = content.length > 1 && content[0] == '#' && content[1] == '!';
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.deleteIfExists(file);
        Files.write(Files.createFile(file, PosixFilePermissions
                .asFileAttribute(PosixFilePermissions.fromString(script ? "rwx------" : "rw-------"))), content);
    }
}

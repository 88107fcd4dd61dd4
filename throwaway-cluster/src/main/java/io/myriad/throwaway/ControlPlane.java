package io.myriad.throwaway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.allinone.AllInOneApplication;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.Resources;
import io.myriad.files.TextFile;
import io.myriad.local.client.NodeCount;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.AllInOneArguments;
import io.myriad.local.cluster.BootstrapObjects;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.Ports;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ClusterSize;
import io.myriad.model.pool.NodePools;
import io.myriad.terminal.UserError;

/** The running services, and the credentials for them. */
public final class ControlPlane {
    private static final Duration TOKEN_VALIDITY = Duration.ofDays(7);

    private final Cluster cluster;
    private final ClusterOptions options;
    private final Pki pki;
    private final ApiClient client;
    /** Tests get a token: some clients read only RSA keys, and generating one takes as long as the whole start. */
    private final String adminToken;

    private ControlPlane(Cluster cluster, ClusterOptions options, String adminToken) throws IOException {
        this.cluster = cluster;
        this.options = options;
        this.pki = cluster.directory().pki();
        this.client = AdminClients.of(cluster);
        this.adminToken = adminToken;
    }

    /**
     * Runs the services on this thread as soon as {@link #start} has written their arguments.
     *
     * @param beans creates beans that the services can inject
     */
    public static void runServices(ClusterDirectory directory, Supplier<List<Object>> beans) {
        AllInOneApplication.run(beans, "--arguments=" + directory.arguments(),
                "--spring.main.web-application-type=none");
    }

    /** Writes the files for which the services wait, and returns when the cluster is ready. */
    public static ControlPlane start(ClusterDirectory directory, ClusterOptions options) throws IOException {
        String token = UUID.randomUUID().toString();
        Path tokenFile = directory.root().resolve("tokens.csv");
        TextFile.replace(tokenFile, token + ",kubernetes-admin,kubernetes-admin,system:masters\n");
        Function<Ports, Cluster> withPorts = ports -> new Cluster("test", options.version(), options.size(),
                Cluster.ADDRESS, false,
                options.serviceFlags(tokenFile), ports, directory);
        Cluster cluster = withPorts.apply(freePorts(withPorts.apply(Ports.none())));
        writeFiles(cluster);

        Await.until("the services have not started", () -> AllInOneArguments.appliedGeneration(directory) > 0);
        AllInOneArguments.failure(directory).ifPresent(failure -> {
            throw new UserError(failure);
        });
        ControlPlane started = new ControlPlane(cluster, options, token);
        started.namespaces().awaitUsable(Namespaces.DEFAULT);
        if (options.hasNodes()) {
            Await.until("the nodes are not ready",
                    () -> NodeCount.of(started.client).ready() >= options.pools().nodes());
        }
        return started;
    }

    private static Ports freePorts(Cluster cluster) {
        try {
            return cluster.withEveryService(new SecureRandom()).ports();
        } catch (UserError e) {
            throw new UserError(e.getMessage() + "; stop the programs that use them, and allow the build to listen on "
                    + Cluster.ADDRESS, e);
        }
    }

    private static void writeFiles(Cluster cluster) throws IOException {
        ClusterDirectory directory = cluster.directory();
        Files.createDirectories(directory.run());
        directory.pki().ensureServices(cluster.certificates(), InstantSource.system());
        if (cluster.size().controllers() > 0) {
            BootstrapObjects.write(directory.bootstrapObjects(), directory.pki(), cluster.version(),
                    cluster.apiServerUrls().getFirst(),
                    cluster.serviceRange(), false, false);
        }
        if (cluster.size().definesPools()) {
            TextFile.replace(directory.pools(), cluster.size().pools().fileText());
        }
        writeArguments(cluster);
    }

    private static void writeArguments(Cluster cluster) throws IOException {
        TextFile.replace(cluster.directory().arguments(), AllInOneArguments.render(cluster, List.of(ServiceKind.STORE,
                ServiceKind.APISERVER, ServiceKind.CONTROLLER, ServiceKind.SCHEDULER, ServiceKind.HOLLOW_NODES)));
    }

    /** Grows the default pool, and returns when its nodes are ready. */
    public void growTo(int nodes) throws IOException {
        writeArguments(
                cluster.with(cluster.size().with(NodePools.of(ClusterSize.defaultPool(nodes))), cluster.ports()));
        Await.until("the nodes are not ready", () -> NodeCount.of(client).ready() >= nodes);
    }

    public Pki pki() {
        return pki;
    }

    public ClusterOptions options() {
        return options;
    }

    /** Returns an administrator's client. It calls the API server in process, so faults do not affect it. */
    public ApiClient client() {
        return client;
    }

    public Namespaces namespaces() {
        return new Namespaces(client, options.createsServiceAccounts());
    }

    public String url() {
        return cluster.apiServerUrls().getFirst();
    }

    public String caBundle() throws IOException {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(pki.certificate(Pki.Authority.CLUSTER)));
    }

    public SSLContext tls(Pki.Identity identity) throws IOException {
        try {
            return Credentials.tls(Files.readAllBytes(pki.certificate(Pki.Authority.CLUSTER)), false,
                    Files.readAllBytes(pki.certificate(identity)), Files.readAllBytes(pki.key(identity)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }

    public String adminKubeconfig(String namespace) throws IOException {
        return kubeconfig(Namespaces.orDefault(namespace), adminToken);
    }

    public String serviceAccountKubeconfig(String namespace, String name) throws IOException {
        return kubeconfig(namespace, serviceAccountToken(namespace, name));
    }

    public String serviceAccountToken(String namespace, String name) {
        ObjectNode request = Manifest.newObject("authentication.k8s.io/v1", "TokenRequest", name);
        request.putObject("spec").put("expirationSeconds", TOKEN_VALIDITY.toSeconds());
        ApiPath path = ApiPath.of(Resources.SERVICE_ACCOUNTS).in(namespace).named(name).sub("token");
        return client.create(path, request).path("status").path("token").asString();
    }

    public String kubeconfig(String namespace, String token) throws IOException {
        return """
                apiVersion: v1
                kind: Config
                current-context: %1$s
                contexts:
                - name: %1$s
                  context: {cluster: %1$s, user: %1$s, namespace: "%2$s"}
                clusters:
                - name: %1$s
                  cluster: {server: "%3$s", certificate-authority-data: "%4$s"}
                users:
                - name: %1$s
                  user: {token: "%5$s"}
                """.formatted(cluster.contextName(), namespace, url(), caBundle(), token);
    }
}

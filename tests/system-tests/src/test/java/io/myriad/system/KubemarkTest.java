package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** The requests of simulated nodes in Kubemark mode, as the API server's audit log shows them. */
class KubemarkTest {
    private static final int NODES = 20;
    static final Pattern CONNECTIONS = Pattern.compile("(?m)^myriad_http_connections (\\S+)");
    private static final String POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules: [{level: Metadata}]
            """;
    private static final String OBJECTS = """
            ---
            {apiVersion: v1, kind: ServiceAccount, metadata: {name: web}, automountServiceAccountToken: false}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: b}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: frozen}, immutable: true}
            """;
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec:
              nodeName: node-1
              serviceAccountName: web
              volumes: [{name: key, secret: {secretName: key}}]
              containers:
              - name: web
                image: nginx
                envFrom: [{configMapRef: {name: settings}}, {configMapRef: {name: frozen}}]
                volumeMounts: [{name: key, mountPath: /key}]
            """;

    @TempDir
    Path home;

    @Test
    @Tag("faults")
    void nodesActAsKubeletsTowardsMyriad() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "kubemark", "--nodes", Integer.toString(NODES),
                "--node-flag=--kubemark", "--apiserver-flag=--audit-policy-file=" + policy(),
                "--apiserver-flag=--audit-log-path=" + auditLog(),
                "--apiserver-flag=--enable-admission-plugins=NodeRestriction");
                KubernetesClient client = cluster.client()) {
            // The nodes share the API server's process, and must not bypass the network.
            assertThat(ServerFigures.sum(CONNECTIONS, client.raw("/metrics"))).isGreaterThan(NODES);
            runPod(client);
        }
    }

    @Test
    @Tag("peers")
    void nodesActAsKubeletsTowardsKubeApiserver() throws Exception {
        Program java = new Program(Path.of(System.getProperty("java.home"), "bin", "java"), home.resolve("real"),
                Map.of(), "-XX:TieredStopAtLevel=1", "-Xmx512m", "-jar",
                ExecutableJarsTest.jar("hollow-node-service").toString());
        try (RealControlPlane real = RealControlPlane.start(home.resolve("real"), "", "--audit-policy-file=" + policy(),
                "--audit-log-path=" + auditLog(), "--enable-admission-plugins=NodeRestriction");
                Running _ = java.start(home.resolve("nodes.log"), "--kubeconfig=kubeconfig", "--nodes=" + NODES,
                        "--secure-port=0", "--management-port=0", "--kubemark", "--cluster-signing-cert-file=ca.crt",
                        "--cluster-signing-key-file=ca.key");
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(real.directory().resolve("kubeconfig").toFile())).build()) {
            runPod(client);
        }
    }

    private void runPod(KubernetesClient client) throws IOException {
        client.resourceList(OBJECTS).inNamespace("default").create();
        client.resource(POD).inNamespace("default").create();
        PodResource pod = client.pods().inNamespace("default").withName("web");
        await("the pod waits for its Secret", () -> client.v1().events().inNamespace("default").list().getItems()
                .stream().anyMatch(event -> event.getMessage().endsWith("secret \"key\" not found")));
        assertThat(pod.isReady()).isFalse();

        client.resource("apiVersion: v1\nkind: Secret\nmetadata: {name: key}").inNamespace("default").create();
        await("the pod is ready", pod::isReady);
        await("only the watch of the immutable ConfigMap has ended", () -> openWatches()
                .equals(Set.of("nodes/node-1", "pods/", "secrets/key", "configmaps/settings")));

        pod.delete();
        await("the pod is deleted", () -> pod.get() == null);
        await("the watches of its objects have ended", () -> openWatches().equals(Set.of("nodes/node-1", "pods/")));

        await("every node has renewed its Lease", () -> users("update", "leases").size() == NODES);
        assertThat(users("update", "leases")).allMatch(user -> user.matches("system:node:node-\\d+"));
        assertThat(users("patch", "pods")).containsExactly("system:node:node-1");
        assertThat(users("delete", "pods")).contains("system:node:node-1");
        assertThat(users("create", "events")).contains("system:node:node-1");
        assertThat(users("get", "secrets")).isEmpty();

        client.nodes().withName("node-1").delete();
        await("the watches of a deleted node have ended", () -> openWatches().isEmpty());
    }

    /** Returns the resources and names of the watches that node-1 has open. */
    private Set<String> openWatches() throws IOException {
        return requests().stream()
                .filter(event -> user(event).equals("system:node:node-1") && text(event, "/verb").equals("watch"))
                .collect(Collectors.groupingBy(event -> text(event, "/auditID"))).values().stream()
                .filter(stages -> stages.stream().allMatch(event -> text(event, "/stage").equals("ResponseStarted")))
                .map(List::getFirst)
                .map(event -> text(event, "/objectRef/resource") + "/" + text(event, "/objectRef/name"))
                .collect(Collectors.toSet());
    }

    /** Returns the users of the successful requests in the namespaces of the test and of the node Leases. */
    private Set<String> users(String verb, String resource) throws IOException {
        return requests().stream()
                .filter(event -> text(event, "/verb").equals(verb)
                        && text(event, "/objectRef/resource").equals(resource)
                        && Set.of("default", "kube-node-lease").contains(text(event, "/objectRef/namespace"))
                        && event.at("/responseStatus/code").asInt(0) < 300)
                .map(KubemarkTest::user).collect(Collectors.toSet());
    }

    private List<JsonNode> requests() throws IOException {
        String log = Files.readString(auditLog());
        return log.substring(0, log.lastIndexOf('\n') + 1).lines().map(JsonMapper.shared()::readTree).toList();
    }

    private static String user(JsonNode event) {
        return text(event, "/user/username");
    }

    private static String text(JsonNode event, String pointer) {
        return event.at(pointer).asString("");
    }

    private Path policy() throws IOException {
        return Files.writeString(home.resolve("policy.yaml"), POLICY);
    }

    private Path auditLog() {
        return home.resolve("audit.log");
    }

    private static void await(String description, Callable<Boolean> condition) {
        Await.until(description, Duration.ofMinutes(2), condition);
    }
}

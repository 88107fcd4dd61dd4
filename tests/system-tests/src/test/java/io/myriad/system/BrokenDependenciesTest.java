package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
/** One broken dependency stops nothing else, in a running cluster, after a handover and after a restart, and is named. */
@Tag("faults")
final class BrokenDependenciesTest {
    private static final String CLOSED = "https://127.0.0.1:" + FreePorts.one();
    private static final String SECRET = "/registry/secrets/kube-public/broken";
    private static final String CONFIG_MAP = "/registry/configmaps/kube-public/broken";
    private static final String BUDGET = "/registry/poddisruptionbudgets/kube-public/broken";
    private static final String WIDGETS = "/apis/example.com/v2/namespaces/default/widgets";
    private static final String DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Widget, plural: widgets}
              conversion: %s
              versions:
                - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
                - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
            """;

    enum Dependency {
        CONVERSION_WEBHOOK("conversion webhook of widgets.example.com"),
        ADMISSION_WEBHOOK("admission webhook limits.example.com"),
        API_SERVICE("APIService v1.broken.example.com"),
        UNDECRYPTABLE_OBJECT(SECRET),
        UNDECODABLE_OBJECT(CONFIG_MAP),
        UNDECODABLE_BUDGET(BUDGET),
        OVERRIDE_STORE("store of events");

        private final String named;

        Dependency(String named) {
            this.named = named;
        }
    }

    @TempDir
    private Path home;

    @ParameterizedTest
    @EnumSource
    void aDeploymentIsUnaffectedByEach(Dependency broken) throws Exception {
        try (TestCluster cluster = create(EnumSet.of(broken))) {
            survives(cluster, EnumSet.of(broken));
        }
    }

    @Test
    @Tag("ci")
    void aDeploymentIsUnaffectedByAllTogetherAndWaitingControllersStartAfterARepair() throws Exception {
        Set<Dependency> all = EnumSet.allOf(Dependency.class);
        try (TestCluster cluster = create(all); KubernetesClient client = cluster.client()) {
            survives(cluster, all);

            client.resource("""
                    apiVersion: v1
                    kind: Secret
                    type: kubernetes.io/service-account-token
                    metadata: {name: token, annotations: {kubernetes.io/service-account.name: default}}
                    """).inNamespace("default").create();
            StoreGateway.delete(cluster, SECRET);
            StoreGateway.delete(cluster, CONFIG_MAP);
            StoreGateway.delete(cluster, BUDGET);
            Await.until("the token controller runs", TestCluster.PATIENCE,
                    () -> client.secrets().withName("token").get().getData().containsKey("token"));
            Await.until("the deleted objects are not reported", TestCluster.PATIENCE,
                    () -> !cluster.run("status").contains("/kube-public/broken"));
        }
    }

    private TestCluster create(Set<Dependency> broken) throws Exception {
        Path encryption = Files.writeString(home.resolve("encryption.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: one, secret: %s}]}}]}]
                """.formatted(Base64.getEncoder().encodeToString(new byte[32])));
        List<String> flags = new ArrayList<>(List.of("--nodes=2", "--controllers=2",
                "--apiserver-flag=encryption-provider-config=" + encryption));
        if (broken.contains(Dependency.OVERRIDE_STORE)) {
            flags.add("--apiserver-flag=etcd-servers-overrides=/events#" + CLOSED + ",batch/cronjobs#" + CLOSED);
        }
        return TestCluster.create(home, "broken-dependencies", flags.toArray(String[]::new));
    }

    private static void survives(TestCluster cluster, Set<Dependency> broken) throws Exception {
        try (KubernetesClient client = cluster.client()) {
            for (Dependency dependency : broken) {
                inject(cluster, client, dependency);
            }
        }
        assertIsolated(cluster, broken);
        cluster.run("restart", cluster.leader("controller").name());
        assertIsolated(cluster, broken);
        cluster.run("stop");
        cluster.run("start");
        assertIsolated(cluster, broken);
    }

    private static void inject(TestCluster cluster, KubernetesClient client, Dependency dependency) throws Exception {
        switch (dependency) {
            case CONVERSION_WEBHOOK -> breakConversion(client);
            case ADMISSION_WEBHOOK -> client.resource("""
                    apiVersion: admissionregistration.k8s.io/v1
                    kind: ValidatingWebhookConfiguration
                    metadata: {name: limits}
                    webhooks:
                      - name: limits.example.com
                        clientConfig: {url: "%s"}
                        rules: [{apiGroups: [""], apiVersions: [v1], resources: [limitranges], operations: ["*"]}]
                        admissionReviewVersions: [v1]
                        sideEffects: None
                    """.formatted(CLOSED)).create();
            case API_SERVICE -> client.resource("""
                    apiVersion: apiregistration.k8s.io/v1
                    kind: APIService
                    metadata: {name: v1.broken.example.com}
                    spec: {group: broken.example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1,
                           service: {namespace: default, name: missing}}
                    """).create();
            case UNDECRYPTABLE_OBJECT -> StoreGateway.put(cluster, SECRET, "k8s:enc:aescbc:v1:lost:garbage");
            case UNDECODABLE_OBJECT -> StoreGateway.put(cluster, CONFIG_MAP, "garbage");
            case UNDECODABLE_BUDGET -> StoreGateway.put(cluster, BUDGET, "garbage");
            case OVERRIDE_STORE -> {}
        }
    }

    /** The quota counts the broken resource too, and admits the next Deployment only if its usage of pods falls. */
    private static void breakConversion(KubernetesClient client) {
        client.resource(DEFINITION.formatted("{strategy: None}")).create();
        Await.until("a widget is created", TestCluster.PATIENCE, () -> client.raw(WIDGETS, "POST",
                Map.of("apiVersion", "example.com/v2", "kind", "Widget", "metadata", Map.of("name", "one"))) != null);
        client.resource(
                "---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: all}, spec: {hard: {pods: 2, count/widgets.example.com: 5}}}")
                .inNamespace("default").create();
        client.resource(DEFINITION.formatted(
                "{strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {url: '" + CLOSED
                        + "'}}}"))
                .update();
    }

    private static void assertIsolated(TestCluster cluster, Set<Dependency> broken) throws Exception {
        try (KubernetesClient client = cluster.client()) {
            Web.create(client, 2);
            Web.awaitAvailable(client, 2);
            client.apps().deployments().inNamespace("default").withName("web").delete();
            Await.until("its pods are collected", TestCluster.PATIENCE,
                    () -> Web.selectPods(client).list().getItems().isEmpty());
            if (broken.contains(Dependency.ADMISSION_WEBHOOK)) {
                assertThatThrownBy(
                        () -> client.resource("---\n{apiVersion: v1, kind: LimitRange, metadata: {name: one}}")
                                .inNamespace("default").create())
                        .hasMessageContaining("failed calling webhook");
            }
            if (broken.contains(Dependency.CONVERSION_WEBHOOK)) {
                assertThat(client.raw(WIDGETS + "?watch=true")).contains("ERROR", "conversion webhook");
            }
        }
        for (Dependency dependency : broken) {
            // The command has its warnings from the health endpoints.
            Await.until("the status names " + dependency.named, TestCluster.PATIENCE,
                    () -> cluster.run("status").contains(dependency.named));
            // A controller may name it before the API server's periodic check does.
            Await.until("the API server logs " + dependency.named, TestCluster.PATIENCE,
                    () -> Files.readString(cluster.directory().resolve("logs/apiserver.log"))
                            .contains(dependency.named));
        }
        try (KubernetesClient client = cluster.client()) {
            Await.until("the metric counts a failure", TestCluster.PATIENCE, () -> client.raw("/metrics").lines()
                    .anyMatch(line -> line.matches("myriad_failing_dependencies\\S* [1-9].*")));
        }
    }
}

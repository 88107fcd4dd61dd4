package io.myriad.whatif;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.whatif.launch.ManifestCheckRequest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** {@code check manifests} on plain manifests. Each test combines independent objects, since a cluster takes seconds. */
@Tag("imports")
final class ManifestCheckTest {
    private static final String OBJECT = "{apiVersion: %s, kind: %s, metadata: {name: %s}, %s}";
    private static final String DEFINITION = """
            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: carts.example.com},
             spec: {group: example.com, scope: Namespaced, names: {kind: Cart, plural: carts}, %s, versions: [
               {name: v1, served: true, storage: true, schema: &any {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}},
               {name: v2, served: true, storage: false, schema: *any}]}}""";

    @TempDir
    Path home;

    private static String deployment(String name, String container, String spec) {
        return """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}},
                   template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: app, image: app, %2$s}], %3$s}}}}"""
                .formatted(name, container, spec);
    }

    private static String reading(String name, String field, String object, String key) {
        return deployment(name, "env: [{name: A, valueFrom: {%s: {name: %s, key: %s}}}]".formatted(field, object, key),
                "");
    }

    private static String upgraded(String deployment) {
        return deployment.replace("image: app", "image: 'app:2'");
    }

    private static String core(String kind, String name, String fields) {
        return OBJECT.formatted("v1", kind, name, fields);
    }

    private List<String> file(String name, List<String> manifests) throws IOException {
        return manifests.isEmpty()
                ? List.of()
                : List.of(Files.writeString(home.resolve(name), String.join("\n---\n", manifests)).toString());
    }

    private JsonNode check(List<String> old, List<String> current, String... target) throws Exception {
        Path accept = home.resolve("accept.yaml");
        List<List<String>> targets = new ArrayList<>();
        for (String text : target) {
            targets.add(file("target-" + targets.size() + ".yaml", List.of(text)));
        }
        ManifestCheckRequest request = new ManifestCheckRequest(file("new.yaml", current), "", file("old.yaml", old),
                "", "shop",
                List.of(), List.of(), false, targets, "", Files.exists(accept) ? accept.toString() : "", 120_000,
                ManifestCheckRequest.Format.JSON);
        return JsonMapper.shared()
                .readTree(new ManifestCheck(request, FullCopies.cluster(Files.createTempDirectory(home, "run")),
                        FullCopies.cluster(Files.createTempDirectory(home, "second")),
                        Map.of(), FullCopies.SILENT).answer().output());
    }

    private static void assertFindings(JsonNode report, String verdict, String... findings) {
        assertThat(report.path("findings").valueStream().map(one -> Stream.of("severity", "code", "object")
                .map(field -> one.path(field).asString()).collect(Collectors.joining(" ")))).as(report.toPrettyString())
                .containsExactlyInAnyOrder(findings);
        assertThat(report.path("verdict").asString()).isEqualTo(verdict);
    }

    private static Stream<String> changes(JsonNode report) {
        return report.at("/runs/0/changes").valueStream()
                .filter(change -> !change.path("result").asString().equals("unchanged"))
                .map(change -> change.path("result").asString() + " " + change.at("/object/name").asString());
    }

    @Test
    @Tag("ci")
    void whatExistsElsewhereIsAssumedAndRemovedObjectsAreDeleted() throws Exception {
        String needy = deployment("needy", "envFrom: [{secretRef: {name: login}}]", """
                serviceAccountName: robot, priorityClassName: high, runtimeClassName: sandbox,
                volumes: [{name: data, persistentVolumeClaim: {claimName: shared}}]""");
        String monitor = "{apiVersion: monitoring.example.com/v1, kind: Monitor, metadata: {name: web, labels: {helm.sh/chart: %s}}}";
        String certificate = OBJECT.formatted("cert-manager.io/v1", "Certificate", "web", "spec: {secretName: tls}");
        String cronJob = OBJECT.formatted("batch/v1", "CronJob", "report",
                "spec: {schedule: '@daily', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}}");
        JsonNode report = check(
                List.of(needy, monitor.formatted("one"), certificate, cronJob, deployment("retired", "", ""),
                        core("Service", "retired", "spec: {selector: {app: retired}, ports: [{port: 80}]}")),
                List.of(upgraded(needy), monitor.formatted("two"), certificate, upgraded(cronJob),
                        reading("web", "secretKeyRef", "tls", "tls.key")));

        assertFindings(report, "safe");
        assertThat(changes(report)).containsExactlyInAnyOrder("changed needy", "changed web", "changed report",
                "created web", "deleted retired",
                "deleted retired");
        assertThat(report.path("assumed").valueStream().map(JsonNode::asString)).containsExactlyInAnyOrder(
                "Namespace shop",
                "Secret shop/login", "Secret shop/tls", "ServiceAccount shop/robot", "PriorityClass high",
                "RuntimeClass sandbox",
                "PersistentVolumeClaim shop/shared");
    }

    @Test
    @Tag("ci")
    void referencesAreProblemsIfTheyCertainlyFailAndOtherwiseUnknown() throws Exception {
        String settings = core("ConfigMap", "settings", "data: {url: a}");
        String robot = deployment("robot", "", "serviceAccountName: robot");
        String ingress = OBJECT.formatted("networking.k8s.io/v1", "Ingress", "front",
                "spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}");
        String monitor = OBJECT.formatted("monitoring.example.com/v1", "Monitor", "web", "spec: {port: %s}");
        String untouched = reading("untouched", "configMapKeyRef", "renamed", "a");
        JsonNode report = check(
                List.of(settings, core("ConfigMap", "renamed", "data: {a: b}"), untouched,
                        core("ServiceAccount", "robot", ""), robot,
                        core("Service", "front", "spec: {ports: [{port: 80}]}"), ingress, monitor.formatted("http")),
                List.of(settings, core("ConfigMap", "renamed-2", "data: {a: b}"), untouched, upgraded(robot), ingress,
                        monitor.formatted("web"),
                        reading("key", "configMapKeyRef", "settings", "dbUrl"),
                        reading("typo", "configMapKeyRef", "setings", "url"),
                        deployment("gpu", "resources: {limits: {nvidia.com/gpu: 1}}", ""),
                        deployment("arm", "", "nodeSelector: {arch: arm}"),
                        core("Service", "arm", "spec: {selector: {app: arm}, ports: [{port: 80}]}")));

        assertFindings(report, "problems", "problem deleted-reference Deployment shop/untouched",
                "problem deleted-reference Deployment shop/robot",
                "problem deleted-reference Ingress shop/front", "problem pending Deployment shop/key",
                "unknown unresolved-reference Deployment shop/typo", "unknown no-definition Monitor shop/web",
                "unknown target Deployment shop/gpu",
                "unknown target Deployment shop/arm");
        assertThat(report.path("findings").findValuesAsString("place"))
                .allMatch(place -> place.matches(".*new.yaml:\\d+"));
        assertThat(String.join("\n", report.path("findings").findValuesAsString("cause")))
                .contains("ConfigMap shop/setings", "dbUrl");
    }

    @Test
    void oldProblemsAreWarningsAndAcceptedFindingsDoNotCount() throws Exception {
        String stuck = reading("stuck", "configMapKeyRef", "settings", "missing");
        List<String> broken = List.of(core("ConfigMap", "settings", "data: {url: a}"),
                core("Service", "invalid", "spec: {ports: [{port: 0}]}"),
                core("Service", "idle", "spec: {selector: {app: nothing}, ports: [{port: 80}]}"),
                deployment("arm", "", "nodeSelector: {arch: arm}"));
        Files.writeString(home.resolve("accept.yaml"),
                """
                        {apiVersion: config.myriad.io/v1alpha1, kind: AcceptedFindings, findings: [{code: refused, object: Deployment web, reason: recreated}]}""");
        JsonNode report = check(Stream.concat(broken.stream(), Stream.of(stuck, deployment("web", "", ""))).toList(),
                Stream.concat(broken.stream(),
                        Stream.of(upgraded(stuck), deployment("web", "", "").replace("app: web", "app: front")))
                        .toList());

        assertFindings(report, "safe", "warning pending Deployment shop/stuck", "warning refused Service shop/invalid",
                "warning no-endpoints Service shop/idle", "accepted refused Deployment shop/web");
    }

    @Test
    @Tag("ci")
    void whatTheRealDeploymentCanDoIsNoProblemButItsRisksAreWarnings() throws Exception {
        String job = """
                {apiVersion: batch/v1, kind: Job, metadata: {name: %s, annotations: {%s}},
                 spec: {%s template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}""";
        List<String> upgraded = List.of(job.formatted("flux", "kustomize.toolkit.fluxcd.io/force: enabled", ""),
                job.formatted("argo", "argocd.argoproj.io/sync-options: 'Force=true,Replace=true'", ""),
                job.formatted("brief", "", "ttlSecondsAfterFinished: 0,"),
                deployment("one", "", "nodeSelector: {pool: one}"), deployment("two", "", "nodeSelector: {pool: two}"),
                deployment("db", "", "volumes: [{name: data, persistentVolumeClaim: {claimName: grown}}]"),
                OBJECT.formatted("example.com/v1", "Cart", "mine", "spec: {image: app}"),
                DEFINITION.formatted("conversion: {strategy: None}"));
        String claim = core("PersistentVolumeClaim", "%s",
                "spec: {storageClassName: fast, accessModes: [ReadWriteMany], resources: {requests: {storage: %s}}}");
        JsonNode report = check(
                Stream.concat(upgraded.stream(),
                        Stream.of(claim.formatted("grown", "1Gi"), claim.formatted("cache", "1Gi")))
                        .toList(),
                Stream.concat(upgraded.stream().map(ManifestCheckTest::upgraded),
                        Stream.of(claim.formatted("grown", "2Gi"),
                                core("ConfigMap", "dashboard", "data: {a: " + "x".repeat(300_000) + "}"),
                                core("Secret", "login", "data: {a: 'ENC[AES256_GCM,data:a]'}, sops: {version: 3.9.0}")))
                        .toList());

        assertFindings(report, "safe", "warning controllers Cart shop/mine",
                "warning data-loss PersistentVolumeClaim shop/cache", "warning too-large ConfigMap shop/dashboard");
        assertThat(report.path("assumed").valueStream().map(JsonNode::asString)).contains("Nodes with pool=one",
                "Nodes with pool=two", "StorageClass fast", "the values of Secret login");
    }

    @Test
    void aChangeThatIsNeverAppliedIsUnknownAndARouteNeedsItsService() throws Exception {
        String variable = deployment("web", "", "").replace("selector:", "replicas: '${REPLICAS}', selector:");
        String route = OBJECT.formatted("gateway.networking.k8s.io/v1", "HTTPRoute", "web",
                "spec: {rules: [{backendRefs: [{name: front, port: 80}, {kind: Bucket, group: example.com, name: files}]}]}");
        String apart = deployment("apart", "", """
                affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                  {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: apart}}}]}}""")
                .replace("selector:", "replicas: 3, selector:");
        JsonNode report = check(
                List.of(variable, route, apart, core("Service", "front", "spec: {ports: [{port: 80}]}")),
                List.of(upgraded(variable), route, upgraded(apart),
                        deployment("device", "", "nodeSelector: {arch: arm}")));

        assertFindings(report, "problems", "unknown refused Deployment shop/web",
                "problem deleted-reference HTTPRoute shop/web", "problem pending Deployment shop/apart",
                "unknown target Deployment shop/device");
        assertThat(report.path("findings").findValuesAsString("cause")).anyMatch(cause -> cause.endsWith("arch=arm"));
    }

    @Test
    void aDescribedTargetDecides() throws Exception {
        String web = deployment("web", "", "nodeSelector: {myriad.io/pool: small}");
        JsonNode report = check(List.of(web),
                List.of(upgraded(web),
                        deployment("arm", "", "nodeSelector: {arch: arm}").replaceFirst("name: arm",
                                "name: arm, namespace: default"),
                        reading("key", "secretKeyRef", "login", "user").replaceFirst("name: key",
                                "name: key, namespace: default")),
                "{apiVersion: config.myriad.io/v1alpha1, kind: NodePools, pools: [{name: small, count: 1}]}",
                "{apiVersion: v1, kind: ResourceQuota, metadata: {name: pods, namespace: shop}, spec: {hard: {pods: 1}}}",
                core("Secret", "login", "stringData: {password: a}"));

        assertFindings(report, "problems", "problem pending Deployment shop/web",
                "problem pending Deployment default/arm",
                "problem pending Deployment default/key");
    }

    @Test
    void deletedNamespacesAndDefinitionsTakeTheirObjectsAlong() throws Exception {
        List<String> kept = List.of(core("ConfigMap", "settings", ""),
                OBJECT.formatted("example.com/v1", "Cart", "mine", ""));
        JsonNode report = check(Stream
                .concat(kept.stream(),
                        Stream.of(core("Namespace", "shop", ""), DEFINITION.formatted("conversion: {strategy: None}")))
                .toList(), kept);

        assertFindings(report, "problems", "problem deleted-reference ConfigMap shop/settings",
                "problem deleted-reference Cart shop/mine");
    }

    @Test
    @Tag("ci")
    void theServersThatObjectsNameAreNeverCalled() throws Exception {
        try (ServerSocket decoy = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String client = "clientConfig: {url: 'https://127.0.0.1:" + decoy.getLocalPort() + "'}";
            String webhooks = "webhooks: [{name: all.example.com, admissionReviewVersions: [v1], sideEffects: None, "
                    + client
                    + ", rules: [{apiGroups: [example.com], apiVersions: ['*'], operations: ['*'], resources: ['*']}]}]";
            List<String> servers = List.of(
                    OBJECT.formatted("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "all",
                            webhooks),
                    OBJECT.formatted("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", "all",
                            webhooks),
                    DEFINITION.formatted("conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], "
                            + client + "}}"),
                    core("Service", "extension", "spec: {type: ExternalName, externalName: localhost}"),
                    OBJECT.formatted("apiregistration.k8s.io/v1", "APIService", "v1.extension.example.com",
                            """
                                    spec: {group: extension.example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1, insecureSkipTLSVerify: true,
                                      service: {namespace: shop, name: extension, port: %d}}"""
                                    .formatted(decoy.getLocalPort())));
            JsonNode report = check(servers,
                    Stream.concat(servers.stream(), Stream.of(OBJECT.formatted("example.com/v2", "Cart", "mine", "")))
                            .toList());

            assertThat(changes(report)).containsExactly("created mine");
            assertThat(report.path("findings").findValuesAsString("code")).containsOnly("controllers", "webhooks");
            decoy.setSoTimeout(1);
            assertThatThrownBy(decoy::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void withoutAUsableOldRevisionAFirstInstallationIsChecked() throws Exception {
        JsonNode report = check(List.of("not: a manifest"), List.of(deployment("web", "", "")));

        assertFindings(report, "safe", "warning first-installation ");
        assertThat(report.at("/runs/0/name").asString()).isEqualTo("first installation");
    }
}

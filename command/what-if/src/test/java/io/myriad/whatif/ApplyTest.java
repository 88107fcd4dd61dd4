package io.myriad.whatif;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** {@code --apply} on full copies. Each test combines independent objects, since a copy takes seconds. */
@Tag("imports")
final class ApplyTest extends FullCopies {
    private static final String SERVICE = "{apiVersion: v1, kind: Service, metadata: {name: %s, namespace: shop}, spec: {%s}}";
    private static final String DATA = "{apiVersion: v1, kind: %s, metadata: {name: %s, namespace: shop}, %s}";
    private static final String INGRESS = """
            {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: %s, namespace: shop},
             spec: {defaultBackend: {service: {name: %s, port: {number: %d}}}}}""";
    private static final String JOB = """
            {apiVersion: batch/v1, kind: Job, metadata: {name: %s, namespace: shop, annotations: {%s}},
             spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: '%s'}]}}}}""";
    private static final String CRON_JOB = """
            {apiVersion: batch/v1, kind: CronJob, metadata: {name: %s, namespace: shop}, spec: {schedule: '@daily',
             jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app, %s}]}}}}}}""";
    private static final String MONITOR = """
            {apiVersion: monitoring.example.com/v1, kind: Monitor, metadata: {name: web, namespace: shop}, spec: {port: %s}}""";
    private static final String WEBHOOK = """
            {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: %1$s},
             webhooks: [{name: %1$s.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {url: 'https://%1$s.invalid'},
               rules: [{apiGroups: [%2$s], apiVersions: [v1], operations: [CREATE, UPDATE], resources: ['*']}]}]}""";

    private static String deployment(String name, String container, String spec) {
        return """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s, namespace: shop},
                 spec: {replicas: 1, selector: {matchLabels: {app: %1$s}},
                   template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: app, image: app, %2$s}], %3$s}}}}"""
                .formatted(name, container, spec);
    }

    private static String reading(String name, String field, String object, String key) {
        return deployment(name, "env: [{name: A, valueFrom: {%s: {name: %s, key: %s}}}]".formatted(field, object, key),
                "");
    }

    private static Fixture cluster(String... manifests) {
        Fixture cluster = new Fixture().nodes("a1");
        Stream.of(manifests).forEach(cluster::add);
        return cluster;
    }

    private JsonNode apply(Fixture cluster, String... manifests) throws Exception {
        return ask(cluster, Stream.of(manifests).map(manifest -> "apply=" + manifest).toArray(String[]::new));
    }

    private static Stream<String> results(JsonNode findings) {
        return findings.path("changes").valueStream()
                .map(change -> change.path("result").asString() + " " + change.at("/object/name").asString());
    }

    private static List<String> causes(JsonNode findings, String table) {
        return findings.path(table).findValuesAsString("cause");
    }

    @Test
    @Tag("ci")
    void unchangedObjectsOfAnyKindAreSafe() throws Exception {
        String[] all = {SERVICE.formatted("headless", "clusterIP: None, ports: [{port: 80}]"),
                SERVICE.formatted("outside", "type: ExternalName, externalName: example.com"),
                DATA.formatted("Secret", "fixed", "immutable: true, stringData: {a: b}"),
                JOB.formatted("once", "", "app"),
                MONITOR.formatted("http"), WEBHOOK.formatted("policy", "'*'"), CRON_JOB.formatted("report", ""),
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: disk.example.com}"};

        JsonNode findings = apply(cluster(all), all);

        assertSafe(findings);
        assertThat(results(findings)).hasSize(all.length).allMatch(result -> result.startsWith("unchanged"));
    }

    @Test
    void harmlessChangesOfOldManifestsAreSafe() throws Exception {
        String disks = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: disk.example.com, %s}";
        Fixture cluster = cluster(deployment("web", "readinessProbe: {httpGet: {port: 80}}", ""),
                deployment("api", "", ""),
                SERVICE.formatted("web", "selector: {app: web}, ports: [{port: 80}]"),
                SERVICE.formatted("peers", "clusterIP: None, selector: {app: web}, ports: [{port: 80}]"),
                CRON_JOB.formatted("report", ""), JOB.formatted("migrate", "helm.sh/hook: pre-upgrade", "app:1"),
                disks.formatted(""), reading("mail", "secretKeyRef", "elsewhere", "password"));

        JsonNode findings = apply(cluster, deployment("web", "readinessProbe: {tcpSocket: {port: 80}}", ""),
                deployment("api", "", "").replace("replicas: 1", "strategy: {type: Recreate}"),
                SERVICE.formatted("web", "selector: {app: web}, ports: [{port: 8080}]"),
                SERVICE.formatted("peers", "clusterIP: None, selector: {app: web}, ports: [{port: 8080}]"),
                CRON_JOB.formatted("report", "args: [weekly]"),
                JOB.formatted("migrate", "helm.sh/hook: pre-upgrade", "app:2"),
                JOB.formatted("check", "helm.sh/hook: test", "NOT AN IMAGE"),
                disks.formatted("allowVolumeExpansion: true"),
                reading("mail", "secretKeyRef", "elsewhere", "password").replace("image: app", "image: 'app:2'"));

        assertSafe(findings);
        assertThat(results(findings)).containsExactlyInAnyOrder("changed web", "changed api", "changed web",
                "changed peers",
                "changed report", "created migrate", "skipped check", "changed fast", "changed mail");
        assertThat(findings.path("warnings").toString()).contains("key password of Secret shop/elsewhere");
    }

    @Test
    @Tag("ci")
    void eachRefusalIsAProblemAndTheOtherObjectsAreApplied() throws Exception {
        String claims = Fixture.manifest("StatefulSet", "db", 0, Fixture.template("db", 1, "")).replace("replicas: 0",
                """
                        replicas: 0, volumeClaimTemplates: [{metadata: {name: data},
                          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]""");
        Fixture cluster = cluster(deployment("web", "", ""), claims, JOB.formatted("once", "", "app:1"),
                DATA.formatted("Secret", "fixed", "immutable: true, stringData: {a: first}"));

        JsonNode findings = apply(cluster, deployment("web", "", "").replace("app: web", "app: front"),
                claims.replace("{name: data}", "{name: data, labels: {v: two}}").replace("image: app",
                        "image: 'app:2'"),
                JOB.formatted("once", "", "app:2"),
                DATA.formatted("Secret", "fixed", "immutable: true, stringData: {a: second}"),
                deployment("typo", "", "nodeSelectr: {}"), deployment("large", "resources: {requests: {cpu: 64}}", ""),
                "{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: old, namespace: shop}}");

        assertProblems(findings, "refused web", "refused db", "refused once", "refused fixed", "refused typo",
                "refused old",
                "pending large");
        assertThat(String.join("\n", causes(findings, "changes")))
                .contains("spec.selector.matchLabels.app: field is immutable", "nodeSelectr",
                        "data.a: field is immutable",
                        "spec.template.spec.containers[0].image: field is immutable", "policy/v1beta1")
                .containsPattern("(?m)^spec.volumeClaimTemplates\\[0].metadata.labels: field is immutable")
                .doesNotContain("second");
        assertThat(findings.path("problems").findValuesAsString("place"))
                .allMatch(place -> place.matches(".*new.yaml:\\d+"));
    }

    @Test
    @Tag("ci")
    void theKubeletChecksReferences() throws Exception {
        String mount = "volumeMounts: [{name: files, mountPath: /files}]";
        Fixture cluster = cluster(DATA.formatted("ConfigMap", "settings", "data: {url: a}"),
                DATA.formatted("Secret", "login", "stringData: {password: a}"),
                reading("web", "configMapKeyRef", "settings", "url"),
                reading("untouched", "secretKeyRef", "login", "password"));

        JsonNode findings = apply(cluster, reading("web", "configMapKeyRef", "settings", "dbUrl"),
                DATA.formatted("Secret", "login", "stringData: {token: a}"),
                reading("api", "secretKeyRef", "login", "user"),
                deployment("files", mount,
                        "volumes: [{name: files, configMap: {name: settings, items: [{key: x, path: x}]}}]"),
                reading("typo", "configMapKeyRef", "setings", "url"));

        assertProblems(findings, "pending web", "pending api", "pending files", "not-replaceable untouched");
        assertThat(String.join("\n", causes(findings, "pending"))).contains("dbUrl", "key user", "FailedMount");
        assertThat(causes(findings, "broken")).containsExactly("key password of Secret shop/login is missing");
        assertThat(findings.path("unknowns").findValues("subjects")).singleElement().asString()
                .contains("ConfigMap shop/setings");
    }

    @Test
    void servicesAndIngressesNeedTheirBackends() throws Exception {
        Fixture cluster = cluster(deployment("web", "ports: [{name: http, containerPort: 80}]", ""),
                SERVICE.formatted("web", "selector: {app: web}, ports: [{port: 80, targetPort: http}]"),
                SERVICE.formatted("idle", "selector: {app: nothing}, ports: [{port: 80}]"),
                INGRESS.formatted("old", "elsewhere", 80));

        JsonNode findings = apply(cluster, deployment("web", "ports: [{name: web, containerPort: 80}]", ""),
                SERVICE.formatted("front", "selector: {app: wbe}, ports: [{port: 80}]"),
                INGRESS.formatted("port", "web", 81),
                INGRESS.formatted("name", "wbe", 80));

        assertProblems(findings, "no-port web", "no-endpoints front", "no-route port");
        assertThat(causes(findings, "unserved")).singleElement().asString()
                .contains("app=wbe; the nearest has app=web");
        assertThat(findings.path("unknowns").findValues("subjects")).singleElement().asString()
                .contains("Ingress shop/name");
    }

    @Test
    void stricterRulesAreTriedOnTheNextPods() throws Exception {
        Fixture cluster = cluster(deployment("agent", "", "hostNetwork: true"), deployment("web", "", ""),
                CRON_JOB.formatted("report", "securityContext: {privileged: true}"));

        JsonNode restricted = apply(cluster,
                """
                        {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}}""",
                CRON_JOB.formatted("large", "resources: {requests: {cpu: 64}}"));
        assertProblems(restricted, "not-replaceable agent", "not-replaceable report", "pending large-trial");
        assertThat(causes(restricted, "broken")).allMatch(cause -> cause.contains("PodSecurity"));

        Fixture full = cluster(deployment("web", "", ""),
                deployment("api", "", "").replace("replicas: 1", "strategy: {type: Recreate}"));
        assertProblems(apply(full, DATA.formatted("ResourceQuota", "pods", "spec: {hard: {pods: 2}}")),
                "not-replaceable web");
    }

    @Test
    void aRemovedFieldIsUnknownWithoutThePreviousManifest() throws Exception {
        Fixture cluster = new Fixture().nodes("a1").deployment("web", 1, "nodeSelector: {pool: main}", "a1")
                .deployment("api", 1, "dnsPolicy: ClusterFirst", "a1")
                .edit("Deployment", "", "{metadata: {resourceVersion: '7'}}");

        JsonNode findings = ask(cluster, "assume=absent", "apply=" + web(1, 1, ""),
                "apply=" + web(1, 1, "").replace("web", "api"));

        assertThat(findings.path("verdict").asString()).isEqualTo("inconclusive");
        assertThat(results(findings)).containsExactly("changed web", "unchanged api");
        assertThat(findings.path("changes").findValues("possiblyRemoved")).map(JsonNode::toString)
                .containsExactly("[\"spec.template.spec.nodeSelector\"]", "[]");
    }

    @Test
    void anAssumptionCanNameOneWebhookOrObject() throws Exception {
        Fixture cluster = cluster(deployment("web", "", ""), MONITOR.formatted("http"),
                WEBHOOK.formatted("first", "apps"),
                WEBHOOK.formatted("second", "apps"));

        JsonNode findings = ask(cluster, "apply=" + deployment("web", "args: [a]", ""),
                "apply=" + MONITOR.formatted("https"),
                "assume=webhooks=first.example.com", "assume=absent=Monitor web");

        assertThat(findings.path("verdict").asString()).isEqualTo("inconclusive");
        assertThat(findings.path("unknowns").valueStream().filter(unknown -> !unknown.path("assumed").asBoolean()))
                .singleElement()
                .satisfies(unknown -> assertThat(unknown.path("subjects")).hasToString("[\"second.example.com\"]"));
    }

    @Test
    void riskyButValidChangesGetWarnings() throws Exception {
        Fixture cluster = cluster(deployment("web", "", "").replace("replicas: 1", "replicas: 3"),
                deployment("api", "", ""),
                SERVICE.formatted("api", "selector: {app: api}, ports: [{port: 80}]"));

        JsonNode findings = apply(cluster, deployment("web", "", "").replace("replicas: 1, ", ""),
                deployment("api", "", "").replace("replicas: 1", "replicas: 0"),
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {maxUnavailable: 0}}",
                "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: shop}, spec: {podSelector: {}}}");

        assertSafe(findings);
        assertThat(findings.path("warnings").toString()).contains("scales them up: Deployment shop/web",
                "scaled to zero: shop/api",
                "PodDisruptionBudget shop/web", "NetworkPolicy shop/deny");
    }

    @Test
    void manifestsWithoutNodesAreAnError() {
        assertThatThrownBy(
                () -> apply(new Fixture().add(deployment("web", "", "")), deployment("web", "args: [a]", "")))
                .isInstanceOf(UserError.class).hasMessageContaining("--add-nodes");
    }
}

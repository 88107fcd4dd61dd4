package io.myriad.whatif;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.api.patch.ClientSideApply;

import static org.assertj.core.api.Assertions.assertThat;

/** Changes on full copies, whose services run in this process. */
@Tag("imports")
final class QuestionTest extends FullCopies {
    private static final String SIDECAR = """
            {spec: {containers: [{name: app, image: app, resources: {requests: {cpu: 1}}},
              {name: proxy, image: proxy, resources: {requests: {cpu: 1}}}]}}""";
    private static final String QUOTA = """
            {apiVersion: v1, kind: ResourceQuota, metadata: {name: cpu, namespace: shop}, spec: {hard: {requests.cpu: %1$d}},
             status: {hard: {requests.cpu: %1$d}, used: {requests.cpu: 2}}}""";

    private static Fixture appliedBefore(Fixture cluster, String manifest) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").putObject("annotations").put(ClientSideApply.ANNOTATION,
                Fixture.yaml(manifest).toString());
        return cluster.edit("Deployment", "web", patch.toString());
    }

    @Test
    void replacementsHaveTheirSidecars() throws Exception {
        JsonNode findings = ask(
                new Fixture().nodes("a1", "a2").deployment("web", 1, "", "a1", "a1", "a2").edit("Pod", "web", SIDECAR),
                "drain=a1");

        assertProblems(findings, "degraded web");
        assertThat(cause(findings)).contains("Insufficient cpu");
    }

    @Test
    void standInsMoveOneByOneAndNeedRoom() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "b1", "c1").operator("kafka", 3, "a1", "b1", "c1").budget("kafka",
                "minAvailable: 2");

        JsonNode moved = ask(cluster, "drain=pool=main", "add=main", "add=main", "add=main");
        assertSafe(moved);
        assertThat(moved.at("/standIns/0/pods").asInt()).isEqualTo(3);
        assertProblems(ask(cluster, "drain=pool=main", "add=main"), "degraded kafka", "blocked kafka");
    }

    @Test
    void aLocalVolumeDoesNotFollowItsNode() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "a2").statefulSet("db", 1, "a1").without("PersistentVolume")
                .without("PersistentVolumeClaim").disk("data-db-0", "topology.topolvm.io/node", "a1")
                .edit("Node", "a1", "{metadata: {labels: {topology.topolvm.io/node: a1}}}");

        assertProblems(ask(cluster, "remove=a1", "add=main"), "down db");
    }

    @Test
    void aPodThatToleratesTheCordonGoesDownWithItsNode() throws Exception {
        assertProblems(ask(new Fixture().nodes("a1", "a2").deployment("web", 1,
                "tolerations: [{operator: Exists}], nodeSelector: {kubernetes.io/hostname: a1}", "a1").service("web"),
                "drain=a1"),
                "down web", "no-endpoints web");
    }

    @Test
    void aTerminatingPodStopsCountingAgainstTheQuota() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "b1", "c1").add(QUOTA.formatted(2)).deployment("web", 1, """
                affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
                  [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: web}}}]}}""", "a1",
                "b1");

        assertSafe(ask(cluster, "lose=a1"));
        assertSafe(ask(cluster, "lose=zone=a", "add=main"));
    }

    @Test
    void aJobWithoutRetriesFails() throws Exception {
        String template = Fixture.template("report", 1, "restartPolicy: Never");
        Fixture cluster = new Fixture().nodes("a1", "a2").add("""
                {apiVersion: batch/v1, kind: Job, metadata: {name: report, namespace: shop, uid: Job-report},
                 spec: {backoffLimit: 0, manualSelector: true, selector: {matchLabels: {app: report}}, template: %s}}"""
                .formatted(template)).pods("batch/v1", "Job", "report", template, "a1")
                .edit("Pod", "report", "{metadata: {finalizers: [batch.kubernetes.io/job-tracking]}}");

        assertProblems(ask(cluster, "remove=a1"), "down report");
        assertProblems(ask(cluster, "lose=a1"), "down report");
        assertSafe(ask(cluster.edit("Job", "report", "{spec: {backoffLimit: 1}}"), "remove=a1"));
    }

    @Test
    void aWebhookThatCoversItsOwnBackendStopsAllPods() throws Exception {
        Supplier<Fixture> cluster = () -> new Fixture().nodes("a1", "a2").deployment("web", 1, "", "a1")
                .deployment("policy", 1, "", "a1");

        JsonNode findings = ask(cluster.get().webhook("policy", ""), "drain=a1");
        assertProblems(findings, "no-backend policy.example.com", "no-endpoints policy", "down policy", "down web");
        assertThat(cause(findings)).contains("failed calling webhook");
        assertSafe(ask(cluster.get().webhook("policy", "objectSelector: {matchLabels: {app: web}}"), "lose=a1"));
    }

    @Test
    void applyRemovesFields() throws Exception {
        String tolerating = "tolerations: [{key: dedicated, operator: Exists}]";
        Fixture cluster = new Fixture().nodes("a1").deployment("web", 1, tolerating, "a1")
                .edit("Node", "a1", "{spec: {taints: [{key: dedicated, effect: NoSchedule}]}}");

        JsonNode findings = ask(appliedBefore(cluster, web(1, 1, tolerating)), "apply=" + web(1, 1, ""));

        assertProblems(findings, "pending web");
        assertThat(cause(findings)).contains("untolerated taint");
    }

    @Test
    void anAutoscalerRestoresItsMinimum() throws Exception {
        Fixture cluster = new Fixture().nodes("a1").deployment("web", 1, "", "a1", "a1")
                .add("""
                        {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: shop},
                         spec: {minReplicas: 2, maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}""");
        appliedBefore(cluster, web(2, 1, ""));

        assertProblems(ask(cluster, "apply=" + web(1, 3, "").replace("replicas: 1, ", "")), "pending web");
        assertSafe(ask(cluster, "apply=" + web(9, 1, "")));
    }

    @Test
    void aSurgePodCannotAttachTheVolumeOfTheOldOne() throws Exception {
        String volume = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]";
        UnaryOperator<String> mounted = text -> text.replace("volumeMounts: []",
                "volumeMounts: [{name: data, mountPath: /data}]");
        Fixture cluster = new Fixture().nodes("a1", "a2").disk("data", NodeInfo.ZONE_LABEL, "a")
                .add(mounted.apply(Fixture.manifest("Deployment", "web", 1, Fixture.template("web", 3, volume))))
                .pods("apps/v1", "ReplicaSet", "web-abc", mounted.apply(Fixture.template("web", 3, volume)), "a1")
                .edit("Pod", "web", "{metadata: {labels: {pod-template-hash: abc}}}");

        JsonNode findings = ask(cluster, "apply=" + mounted.apply(web(1, 2, volume)));
        assertProblems(findings, "pending web");
        assertThat(cause(findings)).startsWith("FailedAttachVolume");
        assertSafe(ask(cluster, "lose=a1", "add=main"));
    }

    @Test
    void aStatefulSetNamesWhatRefusesItsPod() throws Exception {
        JsonNode findings = ask(
                new Fixture().nodes("a1", "a2").statefulSet("db", 1, "a1", "a2").add(QUOTA.formatted(1)), "drain=a1");

        assertProblems(findings, "degraded db");
        assertThat(cause(findings)).contains("exceeded quota: cpu");
    }

    @Test
    void anAppliedQuotaTakesEffectBeforeTheRollout() throws Exception {
        Fixture cluster = new Fixture().nodes("a1").deployment("web", 1, "", "a1", "a1").add(QUOTA.formatted(9));

        JsonNode findings = ask(cluster, "apply=" + web(3, 1, ""), "apply=" + QUOTA.formatted(2));

        assertProblems(findings, "pending web");
        assertThat(cause(findings)).contains("exceeded quota: cpu");
    }

    @Test
    void aManifestsPodsRunBeforeTheirZoneIsLost() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "b1").add(Fixture.manifest("StatefulSet", "db", 1,
                Fixture.template("db", 1, "nodeSelector: {topology.kubernetes.io/zone: a}")));

        assertProblems(ask(cluster, "lose=zone=a"), "down db");
    }

    @Test
    void anUpgradeContinuesIfAnOperatorIsAssumedToLiftItsBudget() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "a2").operator("db", 1, "a1").budget("db", "minAvailable: 1")
                .edit("PodDisruptionBudget", "db",
                        """
                                {metadata: {ownerReferences: [{apiVersion: example.com/v1, kind: Queue, name: db, uid: Queue-db}]}}""");

        JsonNode findings = ask(cluster, "upgrade=pool=main", "assume=controllers=shop/db");

        assertSafe(findings);
        assertThat(findings.at("/upgrade/completedWaves").asInt()).isEqualTo(2);
        assertThat(findings.at("/unknowns/0/subjects/0").asString()).isEqualTo("budget shop/db");
    }

    /** A quorum of three with zonal disks, on one node in each zone, as in Azure/AKS#3292. */
    @Test
    void aSurgeNodeInAnotherZoneLeavesAPodPending() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "b1", "c1").statefulSet("consul", 1, "a1", "b1", "c1")
                .budget("consul", "maxUnavailable: 1").staticPods("kube-proxy", "a1", "b1", "c1")
                .add(Fixture.manifest("DaemonSet", "agent", 0, Fixture.template("agent", 1, ""))
                        .replace("replicas: 0, ", ""));

        JsonNode sameZone = ask(cluster, "upgrade=pool=main");
        assertSafe(sameZone);
        assertThat(sameZone.at("/upgrade/lowestAvailability/0/lowest").asInt()).isEqualTo(2);
        assertThat(sameZone.at("/allocation/0/after/pods/requested").asInt()).as("with the static and the daemon pod")
                .isEqualTo(3);

        JsonNode otherZone = ask(cluster, "upgrade=pool=main", "surge-zone=a");
        assertProblems(otherZone, "pending consul");
        assertThat(otherZone.at("/upgrade/waiting/0/wave").asInt()).isEqualTo(2);
        assertThat(otherZone.at("/upgrade/waiting/0/cause").asString()).contains("PersistentVolume's node affinity");
    }

    /** A single replica with a budget of 80%, as in canonical/bundle-kubeflow#1339; in another pool, as in Azure/AKS#4839. */
    @Test
    void aBudgetStallsOnlyTheUpgradeOfItsOwnPool() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "a2", "a3")
                .edit("Node", "a3", "{metadata: {labels: {pool: system}}}")
                .deployment("activator", 1, "", "a2").budget("activator", "minAvailable: 80%");

        JsonNode findings = ask(cluster, "upgrade=pool=main");
        assertProblems(findings, "blocked activator");
        assertThat(findings.at("/upgrade/stalled/wave").asInt()).isEqualTo(2);
        assertThat(findings.at("/upgrade/stalled/cause").asString()).contains("needs 1 healthy pods and has 1");
        assertSafe(ask(cluster, "upgrade=pool=system"));
    }

    /** The drain times out, as in Azure/AKS#2508: here because the replacement does not fit on the smaller nodes. */
    @Test
    void aPendingReplacementStallsTheNextWave() throws Exception {
        JsonNode findings = ask(
                new Fixture().nodes("a1", "a2").deployment("web", 3, "", "a1", "a2").budget("web", "maxUnavailable: 1"),
                "upgrade=pool=main", "replace-with=small", """
                        pools={apiVersion: config.myriad.io/v1alpha1, kind: NodePools,
                          pools: [{name: small, count: 0, resources: {cpu: 2}}]}""");

        assertProblems(findings, "degraded web", "blocked web");
        assertThat(findings.at("/upgrade/stalled/cause").asString()).contains("budget shop/web", "Insufficient cpu");
    }

    @Test
    void reportsTheCurrentCauseOfARefusal() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "a2")
                .add(Fixture.manifest("ReplicaSet", "legacy", 1, Fixture.template("legacy", 1, "hostNetwork: true")))
                .edit("ReplicaSet", "legacy", """
                        {status: {replicas: 0, conditions: [
                          {type: ReplicaFailure, status: 'True', reason: FailedCreate, message: exceeded quota}]}}""")
                .edit("Namespace", "shop", "{metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}}}");

        assertThat(cause(ask(cluster, "lose=a1"))).contains("violates PodSecurity");
    }

    @Test
    void theRankingFindsAPodThatAdmissionRefusesNow() throws Exception {
        Fixture cluster = new Fixture().nodes("a1", "a2", "b1", "b2", "c1").deployment("web", 1, "", "a1", "a1")
                .deployment("legacy", 1, "hostNetwork: true", "c1")
                .edit("Namespace", "shop", "{metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}}}");

        JsonNode findings = ask(cluster, "lose-each=node");

        assertProblems(findings, "down legacy");
        assertThat(findings.path("ranking").valueStream().map(rank -> rank.path("name").asString())).startsWith("c1",
                "a1");
        assertThat(cause(findings)).contains("violates PodSecurity");
    }
}

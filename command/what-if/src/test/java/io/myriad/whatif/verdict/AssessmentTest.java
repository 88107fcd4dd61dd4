package io.myriad.whatif.verdict;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import org.junit.jupiter.api.Test;

import io.myriad.analysis.NodeInfo;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Schema;
import io.myriad.control.client.Resources;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Key;
import io.myriad.terminal.Json;
import io.myriad.terminal.Verdict;
import io.myriad.whatif.Fixture;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Scenario;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.report.FindingsText;
import io.myriad.whatif.report.HtmlReport;

import static io.myriad.whatif.FakeSimulator.draining;
import static io.myriad.whatif.FakeSimulator.losing;
import static io.myriad.whatif.FakeSimulator.run;
import static io.myriad.whatif.FakeSimulator.upgrading;
import static org.assertj.core.api.Assertions.assertThat;

final class AssessmentTest {
    private static final String BUDGETS = "PodDisruptionBudget.policy";
    private static final String CLAIM = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]";

    private static Fixture shop(String spec) {
        return new Fixture().nodes("a1", "a2", "b1").deployment("web", 1, spec, "a1", "a2");
    }

    private static Findings judge(Outcome outcome, Unknown.Kind... assumed) {
        return new Assessment(new Policy(Set.of(assumed), Map.of(), false), Set.of("default-scheduler")).of(outcome);
    }

    private static Findings judgeNew(Outcome outcome) {
        return new Assessment(Policy.of(List.of(), true), Set.of("default-scheduler")).of(outcome);
    }

    private static void assertSafe(Outcome outcome) {
        Findings findings = judge(outcome);
        assertThat(findings.unknowns()).isEmpty();
        assertThat(findings.verdict()).isEqualTo(Verdict.SAFE);
    }

    private static void assertUnknown(Outcome outcome, Unknown.Kind kind, String text) {
        Findings findings = judge(outcome);
        assertThat(findings.unknowns()).extracting(Unknown::kind).containsOnly(kind);
        assertThat(findings.unknowns().getFirst().message()).contains(text);
        assertThat(findings.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    private static List<String> problems(Findings findings) {
        return findings.problems().stream().map(one -> one.state().text() + " " + one.object().name()).toList();
    }

    private static Outcome applied(Fixture cluster, Key key, GroupVersionResource resource, boolean surges) {
        return run(cluster, draining(),
                copy -> copy.applies(
                        new Simulator.Applied("new.yaml:1", key, resource, Map.of(),
                                Schema.builtin().resource(resource) == null, false, false, surges)));
    }

    private static Outcome rolledOut(Fixture cluster) {
        return applied(cluster, new Key(Key.DEPLOYMENT, "shop", "web"), Resources.DEPLOYMENTS, true);
    }

    @Test
    void unreadBudgetsBearOnADrainButNotOnALoss() {
        assertUnknown(run(shop("").exported(), draining("a1")), Unknown.Kind.ABSENT, "no PodDisruptionBudgets");
        assertUnknown(run(shop("").gap(Gaps.Cause.FORBIDDEN, BUDGETS, ""), upgrading("1", "0", "")),
                Unknown.Kind.FORBIDDEN, "PodDisruptionBudgets");
        assertSafe(run(shop("").exported(), losing("a1")));
        assertSafe(run(shop("").exported(), draining("b1")));
    }

    @Test
    void aLeftOutObjectBearsOnItsNamespaceOnly() {
        assertUnknown(
                run(shop("").budget("web", "minAvailable: 1").gap(Gaps.Cause.LEFT_OUT, BUDGETS, "shop"),
                        draining("a1")),
                Unknown.Kind.LEFT_OUT, "dump.yaml:7");
        assertSafe(run(shop("").budget("web", "minAvailable: 1").gap(Gaps.Cause.LEFT_OUT, BUDGETS, "other"),
                draining("a1")));
    }

    @Test
    void aSkippedFileBearsUnlessItsKindIsIrrelevant() {
        assertUnknown(run(shop("").gap(Gaps.Cause.SKIPPED_FILE, "", ""), losing("a1")), Unknown.Kind.LEFT_OUT,
                "skipped");
        assertSafe(run(shop("").gap(Gaps.Cause.UNAVAILABLE, "", ""), losing("a1")));
        assertSafe(run(shop("").gap(Gaps.Cause.SKIPPED_FILE, "ConfigMap", ""), losing("a1")));
        assertSafe(run(shop("").gap(Gaps.Cause.SKIPPED_FILE, "", ""), losing()));
    }

    @Test
    void anAssumedUnknownIsListedButDoesNotDecide() {
        Findings findings = judge(run(shop("").exported(), draining("a1")), Unknown.Kind.ABSENT);

        assertThat(findings.verdict()).isEqualTo(Verdict.SAFE);
        assertThat(findings.unknowns()).extracting(Unknown::assumed).containsExactly(true);
    }

    @Test
    void aProblemOutweighsAnUnknown() {
        assertThat(judge(run(shop("").exported(), draining("pool=main"))).verdict()).isEqualTo(Verdict.PROBLEMS);
    }

    @Test
    void unreadPodsAndOwnersAreUnknowns() {
        Supplier<Fixture> real = () -> shop("").edit("Node", "", "{status: {images: [{names: [app]}]}}")
                .staticPods("proxy", "b1").exported();
        assertSafe(run(real.get(), losing("a1")));
        assertUnknown(run(real.get().without("Namespace"), losing("a1")), Unknown.Kind.ABSENT, "only some namespaces");
        assertUnknown(run(shop("").edit("Node", "", "{status: {images: [{names: [app]}]}}").exported(), losing("a1")),
                Unknown.Kind.ABSENT, "only some namespaces");
        assertUnknown(run(shop("").without("Pod").without("Deployment").exported(), losing("a1")), Unknown.Kind.ABSENT,
                "no Pods");
        assertUnknown(run(shop("").without("Deployment"), draining("a1")), Unknown.Kind.ABSENT,
                "ReplicaSet shop/web-abc");
    }

    @Test
    void aPlaceholderVolumeBearsOnlyIfItsPodMoves() {
        Supplier<Fixture> cluster = () -> shop("").deployment("wiki", 1, CLAIM, "b1");

        assertUnknown(run(cluster.get(), draining("b1")), Unknown.Kind.PLACEHOLDERS, "shop/data");
        assertSafe(run(cluster.get(), draining("a1")));
    }

    @Test
    void aReplacementNeedsWhatMayHaveBeenDeletedSinceItsPredecessorStarted() {
        String other = "{apiVersion: v1, kind: %s, metadata: {name: other, namespace: shop}}";
        String volume = "volumes: [{name: settings, configMap: {name: web, optional: %s}}]";

        assertSafe(run(shop("serviceAccountName: web").exported(), losing("a1")));
        assertUnknown(
                run(shop("serviceAccountName: web").add(other.formatted("ServiceAccount")).exported(), losing("a1")),
                Unknown.Kind.PLACEHOLDERS, "ServiceAccount shop/web");
        assertUnknown(run(shop(volume.formatted(false)).add(other.formatted("ConfigMap")).exported(), losing("a1")),
                Unknown.Kind.PLACEHOLDERS, "ConfigMap shop/web");
        assertSafe(run(shop(volume.formatted(true)).add(other.formatted("ConfigMap")).exported(), losing("a1")));
    }

    @Test
    void otherSchedulersAndOperatorsOfAppliedObjectsDoNotRun() {
        assertUnknown(run(shop("schedulerName: volcano"), losing("a1")), Unknown.Kind.CONTROLLERS,
                "Deployment shop/web");
        assertUnknown(applied(shop(""), new Key("Queue.example.com", "shop", "orders"),
                new GroupVersionResource("example.com", "v1", "queues"), false), Unknown.Kind.CONTROLLERS,
                "new.yaml:1");
    }

    @Test
    void anOperatorMayLiftItsOwnBudget() {
        Supplier<Fixture> cluster = () -> shop("").operator("db", 1, "b1").budget("db", "minAvailable: 1");
        assertThat(problems(judge(run(cluster.get(), draining("b1"))))).containsExactly("blocked db");

        Outcome owned = run(cluster.get().edit("PodDisruptionBudget", "db", """
                {metadata: {ownerReferences: [{apiVersion: example.com/v1, kind: Queue, name: db, uid: Queue-db}]}}"""),
                draining("b1"));
        assertUnknown(owned, Unknown.Kind.CONTROLLERS, "budget shop/db");
        assertThat(problems(judge(owned, Unknown.Kind.CONTROLLERS))).containsExactly("blocked db");
    }

    @Test
    void aRolloutDependsOnQuotasAndWebhooks() {
        assertSafe(rolledOut(shop("")));
        assertUnknown(rolledOut(shop("").exported()), Unknown.Kind.ABSENT, "no ResourceQuotas");
        assertUnknown(rolledOut(shop("").deployment("policy", 0, "", "b1").webhook("policy", "")),
                Unknown.Kind.WEBHOOKS,
                "policy.example.com");
    }

    @Test
    void aSurgePodWithAnExclusiveVolumeStartsOnlyByChance() {
        Supplier<Fixture> cluster = () -> new Fixture().nodes("a1", "a2").deployment("web", 1, CLAIM, "a1")
                .disk("data", NodeInfo.ZONE_LABEL, "a");
        String mount = "{spec: {containers: [{name: app, volumeMounts: [{name: data, mountPath: /data}]}]}}";

        assertUnknown(rolledOut(cluster.get().edit("Pod", "web", mount)), Unknown.Kind.PLACEMENT, "ReadWriteOnce");
        assertSafe(run(cluster.get().edit("Pod", "web", mount), draining("a1")));
        assertUnknown(rolledOut(cluster.get()), Unknown.Kind.PLACEMENT, "ReadWriteOnce");
    }

    @Test
    void unreadWebhooksBearIfAPossibleBackendIsInterrupted() {
        Supplier<Fixture> cluster = () -> shop("").deployment("policy", 0, "", "b1").service("policy").exported();

        assertUnknown(run(cluster.get(), losing("b1")), Unknown.Kind.ABSENT, "shop/policy");
        assertSafe(run(cluster.get(), losing("a1")));
    }

    @Test
    void aSimulationThatDoesNotSettleProvesNothing() {
        assertUnknown(run(shop(""), losing("pool=main"), copy -> copy.timeOutAfter(1)), Unknown.Kind.UNSETTLED,
                "still changing");
        assertUnknown(run(shop(""), draining("a1"), copy -> copy.failEvictions(Integer.MAX_VALUE)),
                Unknown.Kind.UNSETTLED,
                "conflict");
    }

    @Test
    void namesWhatIsLeftWithoutEndpoints() {
        Fixture cluster = shop("").deployment("policy", 0, "tolerations: [{operator: Exists}]", "b1")
                .webhook("policy", "objectSelector: {matchLabels: {checked: 'true'}}").service("idle").add("""
                        {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.example.com},
                         spec: {group: example.com, version: v1, service: {namespace: shop, name: policy}}}""");

        assertThat(problems(judge(run(cluster, losing("b1"))))).containsExactly("no-backend policy.example.com",
                "no-backend v1.example.com", "down policy", "no-endpoints policy");
    }

    @Test
    void etcdNeedsAMajorityAlsoAfterADrainAndInEachWave() {
        Supplier<Fixture> cluster = () -> new Fixture().nodes("a1", "a2", "b1").staticPods("etcd", "a1", "a2", "b1");

        assertSafe(run(cluster.get(), losing("b1")));
        assertSafe(run(cluster.get(), upgrading("0", "1", "")));
        for (Scenario scenario : List.of(losing("zone=a"), draining("zone=a"), upgrading("0", "2", ""))) {
            assertThat(judge(run(cluster.get(), scenario)).controlPlane())
                    .containsExactly(new ControlPlane.Loss("etcd", 3, 1, 2));
        }
    }

    @Test
    void anInvisibleEtcdMayLoseItsQuorum() {
        Fixture cluster = new Fixture().nodes("a1", "a2", "b1").edit("Node", "",
                "{metadata: {labels: {node-role.kubernetes.io/control-plane: ''}}}");

        assertUnknown(run(cluster, losing("zone=a")), Unknown.Kind.CONTROLLERS, "etcd");
    }

    @Test
    void existingProblemsCountUnlessOnlyNewOnesDo() {
        Supplier<Fixture> cluster = () -> shop("").deployment("broken", 1, "", "b1").failing("broken");

        for (String node : List.of("a1", "b1")) {
            Outcome outcome = run(cluster.get(), draining(node));
            assertThat(problems(judge(outcome))).containsExactly("degraded broken");
            assertThat(judgeNew(outcome).verdict()).isEqualTo(Verdict.SAFE);
            assertThat(judgeNew(outcome).ignoredProblems()).isEqualTo(1);
        }
        assertThat(problems(judgeNew(run(cluster.get(), draining("pool=main"))))).containsExactly("down web");
    }

    @Test
    void aReplacementMayFailLikeItsSibling() {
        Findings findings = judgeNew(run(shop("").failing("web-abc-1"), draining("a1")));

        assertThat(findings.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(findings.unknowns()).extracting(Unknown::kind).containsExactly(Unknown.Kind.UNHEALTHY);
    }

    @Test
    void warningsDoNotChangeTheVerdict() {
        Outcome outcome = run(shop("volumes: [{name: cache, emptyDir: {}}]").edit("Pod", "web",
                "{metadata: {annotations: {karpenter.sh/do-not-disrupt: 'true'}}}"), draining("a1"));

        assertSafe(outcome);
        assertThat(judge(outcome).warnings().toString()).contains("emptyDir volumes: Deployment shop/web",
                "karpenter.sh/do-not-disrupt of: Deployment shop/web");
    }

    @Test
    void theVerdictEndsTheTextAndHeadsThePage() throws Exception {
        Outcome outcome = run(shop("").exported(), draining("a1"));
        Findings findings = judge(outcome);
        String verdict = "Verdict: inconclusive. No problem is certain, but the answer depends on 1 unknown.";

        assertThat(FindingsText.of(findings)).contains("--assume absent").endsWith("\n" + verdict + "\n");
        assertThat(HtmlReport.of(findings, outcome.before(), outcome.after(), "myriad")).contains(verdict + "</h1>");
        assertThat(Json.of(findings)).contains("\"verdict\": \"inconclusive\"", "\"kind\": \"absent\"");
    }
}

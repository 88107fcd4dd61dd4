package io.myriad.check.checks;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.check.Yaml;
import io.myriad.check.input.Installation;
import io.myriad.check.input.Samples;
import io.myriad.check.launch.Assumptions;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.launch.Fault;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Report;
import io.myriad.check.report.Result;
import io.myriad.check.run.NoResponse;
import io.myriad.check.run.Plan;
import io.myriad.check.run.Runner;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.Verdict;
import io.myriad.throwaway.findings.Acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** The runs that each check chooses, and what it concludes from them. */
class ScenariosTest {
    private static final String GUARDED = "{apiVersion: example.com/v1, kind: Shop, metadata: {name: books, finalizers: [example.com/a]}}";
    private static final String STUCK = GUARDED.replace("finalizers", "deletionTimestamp: now, finalizers");
    private static final String MANIFESTS = """
            {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: a},
             rules: [{apiGroups: [""], resources: [shops/status, pods], verbs: [update]}]}
            ---
            {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: a}, roleRef: {kind: ClusterRole, name: a},
             subjects: [{kind: ServiceAccount, name: default}]}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: a},
             spec: {template: {spec: {containers: [{name: a, resources: {limits: {memory: 10Mi}}}]}}}}
            """;

    private final List<Plan> plans = new ArrayList<>();

    private final List<Acceptance> acceptances = new ArrayList<>();
    private String manifests = MANIFESTS;

    private Result check(Check check, Function<Plan, Script> operator, String... assumed) throws Exception {
        return checks(operator, assumed).run(Set.of(check), Fault.NONE).getFirst();
    }

    private Report report(Set<Check> selected, Function<Plan, Script> operator, String... assumed) throws Exception {
        Checks checks = checks(operator, assumed);
        List<Result> results = checks.run(selected, Fault.NONE);
        return new Report(results, checks.tried(), checks.work().orElse(null), checks.notes(),
                checks.unusedAcceptances(results), new CheckRequest.ReplayCommands("--only \0", "--replay \0"));
    }

    private void accept(String code, String kind, String name, String cause) {
        acceptances.add(new Acceptance("entry " + (acceptances.size() + 1), code, "", kind, name, cause, "intended"));
    }

    private Checks checks(Function<Plan, Script> operator, String... assumed) {
        Runner runner = new Runner() {
            @Override
            public Run run(Plan plan) {
                plans.add(plan);
                return operator.apply(plan).run();
            }

            @Override
            public void addUnrelatedObjects(Progress.Step progress) {}
        };
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        Samples samples = Samples.of(
                Yaml.manifests(String.join("\n---\n", Script.object("Secret", "parent"), Script.SHOP, Script.SHOP)));
        return new Checks(
                new Runs(runner, samples, CheckRequest.Limits.DEFAULT, new Assumptions(List.of(assumed)), acceptances,
                        new Progress(new Terminal(discarded, discarded, false, false))),
                Installation.of(Yaml.manifests(manifests), "system", ""));
    }

    @ParameterizedTest
    @EnumSource(names = {"REVERSE", "FILE_ORDER", "NAMESPACE"})
    void aHangInAnyOrderIsAFinding(Plan.Deletion order) throws Exception {
        Result result = check(Check.CLEANS_UP, plan -> plan.deletion() == order
                ? new Script().writes().applied(GUARDED).deleted(STUCK)
                : new Script().writes().applied(GUARDED).deleted());

        assertThat(result.findings()).singleElement().extracting(Finding::message).asString()
                .contains("keeps the finalizer example.com/a");
        assertThat(plans).filteredOn(plan -> plan.deletion() == order).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"REVERSE", "FILE_ORDER", "NAMESPACE"})
    void aDeletionThatHasNotSettledIsNoFinding(Plan.Deletion order) throws Exception {
        Result result = check(Check.CLEANS_UP, plan -> plan.deletion() == order
                ? new Script().writes().applied(GUARDED).deleted(STUCK)
                        .with(script -> script.gaps.add("a pod is terminating"))
                : new Script().writes().applied(GUARDED).deleted());

        assertThat(result.findings()).isEmpty();
        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @ParameterizedTest
    @EnumSource(names = {"SCALES", "SURVIVES_CRASHES", "SURVIVES_STALE_CACHE"})
    void aFailedRequestAfterTheFirstRunMakesOnlyItsCheckInconclusive(Check check) throws Exception {
        Result result = check(check, _ -> {
            if (plans.size() > 1) {
                throw new StatusException(Status.of(StatusReason.TIMEOUT, "Too large resource version"));
            }
            return new Script().writes().applied(Script.SHOP).deleted();
        });

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.unknowns()).singleElement().asString().contains("Too large resource version");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRequestWithoutAResponseDoesNotEndTheCommand(int failingRun) throws Exception {
        Report report = report(Set.of(Check.SETTLES, Check.SURVIVES_CRASHES), _ -> {
            if (plans.size() == failingRun) {
                throw new NoResponse(new TransportException("the request timed out", true, null));
            }
            return new Script().writes().applied(Script.SHOP).deleted();
        });

        assertThat(report.results()).map(Result::verdict)
                .containsExactly(failingRun == 1 ? Verdict.INCONCLUSIVE : Verdict.SAFE, Verdict.INCONCLUSIVE);
        assertThat(report.format("text")).contains("has failed: the request timed out");
    }

    @ParameterizedTest
    @CsvSource({"false, PROBLEMS", "true, INCONCLUSIVE"})
    void aHotLoopIsAFindingUnlessTheOperatorIsBlocked(boolean blocked, Verdict verdict) throws Exception {
        Report report = report(Set.of(Check.SETTLES), _ -> new Script()
                .calls("1 list nodes/ " + (blocked ? "403 denied" : "200"), "60 update shops/books 200 status.phase",
                        "70 update shops/books 200 status.phase")
                .with(script -> {
                    script.settled = false;
                    script.unready = List.of("books is Pending");
                }).applied());

        assertThat(report.verdict()).isEqualTo(verdict);
        assertThat(report.format("text")).containsSubsequence("the operator keeps writing shops/books",
                "what keeps changing: status.phase", "Requests:", "Replay: --only settles");
    }

    private static Script failing(String write, String... objects) {
        return new Script().calls(write).with(script -> script.log.add(new LogLine(101_000, "KeyError: 'motto'")))
                .applied(objects).deleted();
    }

    @Test
    void errorsInThePlaceOfWorkAreUnknown() throws Exception {
        Function<Plan, Script> operator = _ -> failing("0 patch shops/books 200 metadata.finalizers");
        Report report = report(Set.of(Check.SETTLES), operator);

        assertThat(report.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(report.format("text")).containsSubsequence("--assume errors", "KeyError", "Created: nothing",
                "Changed: shops/books");
        assertThat(
                JsonMapper.shared().readTree(report.format("json")).at("/checks/0/unknownDetails/0/log/0").asString())
                .endsWith("KeyError: 'motto'");
        assertThat(check(Check.SETTLES, operator, "errors").verdict()).isEqualTo(Verdict.SAFE);
    }

    @Test
    void aChildThatHasVanishedIsNoWork() throws Exception {
        assertThat(check(Check.SETTLES, _ -> failing("0 create pods/a 201")).unknowns()).map(Unknown::kind)
                .containsExactly(Unknown.Kind.ERRORS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json", "junit"})
    void errorsBesideWorkAreListedWithIt(String format) throws Exception {
        Report report = report(Set.of(Check.SETTLES), _ -> failing("0 create pods/a 201", Script.object("Pod", "a")));

        assertThat(report.verdict()).isEqualTo(Verdict.SAFE);
        assertThat(report.format(format)).containsSubsequence("pods/a", "KeyError");
    }

    @Test
    void anAcceptedFindingDoesNotDecideTheVerdictOrHideAnother() throws Exception {
        accept("operator/permissions", "namespaces", "", "");
        accept("operator/permissions", "secrets", "", "");
        accept("operator/scales", "pods", "", "");
        Function<String, Script> denied = request -> new Script().writes()
                .calls("1 list namespaces/ 403 denied", request).applied().deleted();

        Report report = report(Set.of(Check.PERMISSIONS), _ -> denied.apply("2 list nodes/ 200"));

        assertThat(report.format("text")).contains(
                "Accepted: the operator may not list namespaces in the whole cluster (intended)",
                "Verdict: safe. No finding in 1 check; 1 finding accepted");
        assertThat(report.unusedAcceptances()).containsExactly("entry 2 (operator/permissions) matches nothing");
        assertThat(check(Check.PERMISSIONS, _ -> denied.apply("2 list nodes/ 403 denied")).findings())
                .map(Finding::message).containsExactly("the operator may not list nodes in the whole cluster");
    }

    @Test
    void anAcceptedCrashDoesNotAcceptTheSameDeviationAfterAnother() throws Exception {
        accept("operator/survives-crashes", "", "", "* after its write 1");

        Result result = check(Check.SURVIVES_CRASHES, plan -> plan.fault().kind() == Fault.Kind.CRASH
                ? new Script().writes().writes().faulty().applied()
                : new Script().writes().writes().faulty().applied(Script.SHOP));

        assertThat(result.accepted()).hasSize(1);
        assertThat(result.findings()).map(finding -> finding.excerpt().fault().toString()).containsExactly("crash:2");
    }

    @Test
    void anAcceptedFinalizerLeavesTheOtherOrdersUnknown() throws Exception {
        accept("operator/cleans-up", "shops", "b*", "");

        Result result = check(Check.CLEANS_UP, _ -> new Script().writes().applied(GUARDED).deleted(STUCK));

        assertThat(result.findings()).isEmpty();
        assertThat(result.unknowns()).map(Unknown::name).containsExactly("orders");
    }

    @ParameterizedTest
    @CsvSource({"check-apps, INCONCLUSIVE", "apps, PROBLEMS"})
    void aDenialExplainsAFinalizerOnlyInANamespaceThatTheCheckHasChosen(String namespace, Verdict verdict)
            throws Exception {
        Result result = check(Check.CLEANS_UP, plan -> plan.deletion() == Plan.Deletion.NAMESPACE
                ? new Script().with(script -> script.namespace = namespace).writes().applied(GUARDED)
                        .calls("1 update shops/books 403 denied").deleted(STUCK)
                : new Script().with(script -> script.namespace = "apps").writes().applied(GUARDED).deleted());

        assertThat(result.verdict()).isEqualTo(verdict);
    }

    @Test
    void aWorkloadWithAnUnboundAccountIsUnknown() throws Exception {
        manifests = MANIFESTS.replace("spec: {containers", "spec: {serviceAccountName: other, containers");

        assertThat(check(Check.PERMISSIONS, _ -> new Script().writes().applied()).unknowns()).map(Unknown::message)
                .singleElement().asString().contains("system/other, which no binding names");
    }

    @Test
    void theRolesKeepALeaderElectionThatDidNotRun() throws Exception {
        manifests = MANIFESTS.replace("name: a, resources", "name: a, args: [--leader-elect], resources");
        Checks checks = checks(_ -> new Script().writes().applied());
        checks.run(Set.of(Check.PERMISSIONS), Fault.NONE);

        assertThat(checks.rbac()).contains("leases");
        assertThat(checks.notes()).singleElement().asString().contains("leader election", "--deployment-args");
    }

    @Test
    void anExitAfterTheParentIsGoneIsAFinding() throws Exception {
        assertThat(check(Check.CLEANS_UP, plan -> plan.deletion() == Plan.Deletion.FILE_ORDER
                ? new Script().writes().applied().with(script -> script.exit = "panic")
                : new Script().writes().applied().deleted()).findings()).flatMap(finding -> finding.excerpt().details())
                .containsExactly("panic");
    }

    @Test
    void aNamespaceThatTheOperatorIgnoresDoesNotCountAsTried() throws Exception {
        Result result = check(Check.CLEANS_UP, plan -> plan.deletion() == Plan.Deletion.NAMESPACE
                ? new Script().applied(Script.SHOP).deleted()
                : new Script().writes().applied(GUARDED).deleted());

        assertThat(result.covered()).doesNotContain("namespace");
        assertThat(result.unknowns()).singleElement().asString().contains("was not tested");
    }

    @Test
    void aNamespaceThatIsLeftBehindIsOneFinding() throws Exception {
        String[] left = {Script.object("Namespace", "team"),
                Script.object("ConfigMap", "kube-root-ca.crt, namespace: team")};

        Result result = check(Check.CLEANS_UP, plan -> plan.deletion() == Plan.Deletion.NONE
                ? new Script()
                : new Script().writes().applied(left).deleted(left));

        assertThat(result.findings()).singleElement().extracting(Finding::message).asString()
                .startsWith("namespaces/team is left behind");
    }

    @Test
    void aPodInItsGracePeriodIsNotLeftBehind() throws Exception {
        assertThat(check(Check.CLEANS_UP,
                _ -> new Script().writes().applied().deleted(Script.object("Pod", "a, deletionTimestamp: now")))
                .verdict()).isEqualTo(Verdict.SAFE);
    }

    @ParameterizedTest
    @CsvSource({"ConfigMap, false, PROBLEMS", "ConfigMap, true, SAFE", "PersistentVolumeClaim, false, SAFE",
            "ControllerRevision, false, SAFE"})
    void aChildThatTheLastRevisionDoesNotCreateIsObsolete(String kind, boolean deletedLate, Verdict verdict)
            throws Exception {
        String child = Script.object(kind, "old");

        assertThat(check(Check.CLEANS_UP, plan -> switch (plan.deletion()) {
            case REVERSE -> new Script().writes().applied(child).applied(child).deleted();
            case NONE -> new Script().writes().applied(child).applied(deletedLate ? Script.SHOP : child);
            default -> new Script().writes().applied(Script.SHOP).deleted();
        }).verdict()).isEqualTo(verdict);
    }

    @Test
    void aChildIsNotObsoleteIfTheOperatorFailsToCreateItInTheDirectRun() throws Exception {
        String child = Script.object("ConfigMap", "needed");

        Result result = check(Check.CLEANS_UP, plan -> switch (plan.deletion()) {
            case REVERSE -> new Script().writes().applied(child).applied(child).deleted();
            case NONE -> new Script().writes().applied(child).applied(child);
            default -> failing("0 patch shops/books 200 metadata.annotations", Script.SHOP);
        });

        assertThat(result.findings()).isEmpty();
        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void anExitDuringTheDeletionIsUnknownAndHidesNoHotLoop(boolean inFirst, boolean inSecond) throws Exception {
        Result result = check(Check.SETTLES, _ -> {
            Script script = new Script()
                    .calls("70 update shops/books/status 200 status.at", "80 update shops/books/status 200 status.at")
                    .with(each -> each.settled = false).applied().with(each -> each.settled = true).applied();
            boolean exits = plans.size() == 1 ? inFirst : inSecond;
            return exits ? script.with(each -> each.exit = "the operator exited") : script.deleted();
        });

        assertThat(result.findings()).singleElement().extracting(Finding::message).asString().contains("keeps writing");
        assertThat(result.unknowns()).extracting(Unknown::message).filteredOn(text -> text.contains("exited"))
                .hasSize(1);
    }

    @Test
    void aChildWithARandomNameIsNotObsolete() {
        String child = Script.object("ConfigMap", "abc");

        assertThat(Remains.obsolete(new Script().applied(child).applied(child).run(),
                Yaml.snapshot(Script.object("ConfigMap", "xyz")))).isEmpty();
    }

    @Test
    void memoryAboveTheLimitIsAFindingEvenIfItGrowsLinearly() throws Exception {
        assertThat(check(Check.SCALES,
                plan -> new Script().writes()
                        .with(script -> script.bytes = (long) plan.revisions().getFirst().size() << 20).applied())
                .findings()).map(Finding::message)
                .containsExactly("the operator's memory exceeds its limit of 10 MiB with 21 samples");
    }

    @Test
    void aRuleThatIsUsedThroughAnotherRoleIsNotCalledUnused() throws Exception {
        assertThat(check(Check.PERMISSIONS, _ -> new Script().writes().applied()).notes())
                .containsExactly("granted, but not used for these samples: pods (update)");
    }

    /** An operator that sends its second write only in runs without a fault. */
    private static Function<Plan, Script> skipping(String secondWrite) {
        return plan -> {
            Script script = new Script().writes();
            if (plan.fault().equals(Fault.NONE)) {
                return script.calls(secondWrite).applied();
            }
            return (plan.fault().write() == 1 ? script.faulty() : script).applied();
        };
    }

    @Test
    void oneFaultWithoutEffectMakesTheCheckInconclusive() throws Exception {
        Result result = check(Check.SURVIVES_CRASHES, skipping("1 create pods/a 201"));

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(
                new Report(List.of(result), "this", null, List.of(), List.of(), new CheckRequest.ReplayCommands("", ""))
                        .format("text"))
                .containsSubsequence("2 of 3 faults took effect", "--assume untried=crash:2",
                        "Tried: this. Cannot see: ");
        assertThat(check(Check.SURVIVES_CRASHES, skipping("1 create pods/a 201"), "untried=crash:2").verdict())
                .isEqualTo(Verdict.SAFE);
    }

    @Test
    void aFaultMovesToTheLastWriteIfUpdatesWereMerged() throws Exception {
        Result result = check(Check.SURVIVES_CRASHES, skipping("1 update shops/books/status 200"));

        assertThat(result.verdict()).isEqualTo(Verdict.SAFE);
        assertThat(plans).map(plan -> plan.fault().toString()).endsWith("crash:1", "crash:2", "crash:1", "down:1");
    }

    @ParameterizedTest
    @CsvSource({"true, true, SAFE", "true, false, PROBLEMS", "false, false, SAFE"})
    void aChildThatIsRecreatedWhileUpMustBeRecreatedAfterADowntime(boolean whileUp, boolean afterDowntime,
            Verdict verdict) throws Exception {
        String child = Script.object("Pod", "a");

        assertThat(check(Check.SURVIVES_CRASHES, plan -> {
            Script script = new Script().faulty().calls("1 create pods/a 201").applied(child);
            boolean recreates = plan.deletion() == Plan.Deletion.CHILDREN
                    && (plan.fault().equals(Fault.NONE) ? whileUp : afterDowntime);
            return recreates ? script.deleted(child) : script.deleted();
        }).verdict()).isEqualTo(verdict);
    }
}

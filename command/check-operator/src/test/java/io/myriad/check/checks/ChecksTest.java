package io.myriad.check.checks;

import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.tree.JsonNodes;
import io.myriad.check.Yaml;
import io.myriad.check.input.Installation;
import io.myriad.check.input.Samples;
import io.myriad.check.launch.Assumptions;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.launch.Fault;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.model.SecretValues;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.check.run.Plan;
import io.myriad.check.run.Runner;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.Verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Judges scripted runs, for the cases that a real operator shows only by chance. */
class ChecksTest {
    private static final String SHOP = "{apiVersion: example.com/v1, kind: Shop, metadata: {name: books}, status: {size: %d}}";
    private static final ObjectKey BOOKS = new ObjectKey("", "shops", "", "books");

    private final List<Plan> plans = new ArrayList<>();
    private boolean large;

    private static ApiCall write(int code, ApiCall.Trait... traits) {
        return new ApiCall(1, 1, "update", BOOKS, "", "", code, "", Set.of(traits), null);
    }

    private static Run run(Plan plan, int size, ApiCall... calls) {
        return run(plan, size, true, List.of(), calls);
    }

    private static Run run(Plan plan, int size, boolean settled, List<String> gaps, ApiCall... calls) {
        Function<Run.Action, Run.Step> step = action -> new Run.Step(action, "a step", settled, 0,
                action == Run.Action.APPLY ? Yaml.snapshot(SHOP.formatted(size)) : Yaml.snapshot(), false, List.of(),
                List.of(), Set.of(), 0);
        return new Run(Stream.of(Run.Action.values()).map(step).toList(), List.of(calls), Map.of(), Set.of(),
                new Run.Injection(plan.fault().equals(Fault.NONE) ? -1 : 1, "", null), List.of(), Set.of(), gaps, "",
                List.of(), new SecretValues());
    }

    private Result check(Check check, int maxFaults, Function<Plan, Run> operator) throws Exception {
        Runner runner = new Runner() {
            @Override
            public Run run(Plan plan) {
                plans.add(plan);
                return operator.apply(plan);
            }

            @Override
            public void addUnrelatedObjects(Progress.Step progress) {
                large = true;
            }
        };
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        Runs runs = new Runs(runner, Samples.of(Yaml.manifests(SHOP.formatted(0))),
                new CheckRequest.Limits(Duration.ofSeconds(1), Duration.ofSeconds(1), maxFaults),
                new Assumptions(List.of()), List.of(),
                new Progress(new Terminal(discarded, discarded, false, false)));
        return new Checks(runs,
                new Installation(List.of(), "default", "default", "operator", JsonNodes.FACTORY.missingNode(),
                        Optional.empty(), List.of()))
                .run(Set.of(check), Fault.NONE).getFirst();
    }

    private long faultyRuns() {
        return plans.stream().filter(plan -> !plan.fault().equals(Fault.NONE)).count();
    }

    @Test
    void aDeviationThatRepeatsIsReportedOnce() throws Exception {
        Result result = check(Check.SURVIVES_CRASHES, 9,
                plan -> run(plan, plan.fault().equals(Fault.NONE) ? 1 : 2, write(200), write(200)));

        assertThat(result.findings()).singleElement().extracting(finding -> finding.excerpt().fault())
                .hasToString("crash:1");
        assertThat(result.notes()).containsExactly("the same happens when the operator is killed after its write 2",
                "the same happens when the operator is down during step 2",
                "the same happens when the operator is down during step 1");
    }

    private Result crashes(int writes, ToIntFunction<Fault> sizeAfter) throws Exception {
        return check(Check.SURVIVES_CRASHES, 99, plan -> run(plan, sizeAfter.applyAsInt(plan.fault()),
                Stream.generate(() -> write(200)).limit(writes).toArray(ApiCall[]::new)));
    }

    @Test
    void oneBugDoesNotKeepTheOtherFaultsFromBeingTried() throws Exception {
        Result result = crashes(20,
                fault -> fault.kind() == Fault.Kind.CRASH && fault.write() >= 2 && fault.write() <= 4 ? 2 : 1);

        assertThat(result.covered()).isEqualTo("22 faults took effect, each in a run of its own.");
    }

    @Test
    void aBugThatEachCrashShowsLeavesRoomForDowntimesAndLateWrites() throws Exception {
        Result result = crashes(20, fault -> fault.kind() == Fault.Kind.CRASH ? 2 : 1);

        assertThat(plans).map(plan -> plan.fault().toString()).containsSubsequence("crash:2", "down:2", "down:1",
                "crash:20", "crash:11");
        assertThat(result.covered()).isEqualTo("9 faults took effect, each in a run of its own; 13 more not tried.");
        assertThat(result.notes().getLast()).startsWith("stopped after 7 deviations; --replay injects one of the rest");
    }

    @Test
    void aDeviationThatDoesNotRepeatIsUnknown() throws Exception {
        Result result = check(Check.SURVIVES_CRASHES, 9,
                plan -> run(plan, !plan.fault().equals(Fault.NONE) && faultyRuns() == 1 ? 2 : 1, write(200)));

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.unknowns()).singleElement().satisfies(unknown -> {
            assertThat(unknown.excerpt().fault()).hasToString("crash:1");
            assertThat(unknown.excerpt().requests()).anyMatch(line -> line.endsWith("[crash:1]"));
        });
    }

    @Test
    void whatTheOperatorDoesLateIsNoDeviation() throws Exception {
        assertThat(check(Check.SURVIVES_CRASHES, 9, plan -> run(plan, (int) plan.quietPeriod().toSeconds(), write(200)))
                .verdict())
                .isEqualTo(Verdict.SAFE);
        assertThat(faultyRuns()).as("the interrupted run is repeated").isEqualTo(4);
    }

    @Test
    void faultsThatWereLeftOutAreUnknown() throws Exception {
        Result result = check(Check.SURVIVES_CRASHES, 2,
                plan -> run(plan, 1, write(200), write(200), write(409), write(200), write(200)));

        assertThat(plans).map(plan -> plan.fault().toString()).endsWith("crash:1", "crash:4");
        assertThat(result.unknowns()).map(Unknown::message)
                .containsExactly("only 2 of 6 faults were chosen; raise --max-faults");
    }

    @Test
    void conflictsAreNumberedForEachResource() throws Exception {
        Set<ApiCall.Trait> conditional = Set.of(ApiCall.Trait.CONDITIONAL);
        ApiCall status = new ApiCall(1, 1, "update", BOOKS, "status", "", 200, "", conditional, null);
        check(Check.SURVIVES_STALE_CACHE, 9,
                plan -> run(plan, 1, status, status, write(200, ApiCall.Trait.CONDITIONAL)));

        assertThat(plans).map(plan -> plan.fault().toString()).endsWith("conflict:shops/status:1",
                "conflict:shops/status:2", "conflict:shops:1");
    }

    @Test
    void aDenialInOneOfTwoRunsIsUnknown() throws Exception {
        assertThat(check(Check.PERMISSIONS, 1,
                plan -> run(plan, 1, plans.size() == 1 ? write(403, ApiCall.Trait.DENIED) : write(200)))
                .verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void aRejectionByAdmissionIsNoMissingPermission() throws Exception {
        assertThat(check(Check.PERMISSIONS, 1, plan -> run(plan, 1, write(200), write(403))).verdict())
                .isEqualTo(Verdict.SAFE);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SETTLES")
    void aRejectedWriteIsNoWork(Check check) throws Exception {
        assertThat(check(check, 1, plan -> run(plan, 1, write(422))).unknowns()).map(Unknown::message)
                .contains("none of the operator's writes for the samples has changed anything");
    }

    @ParameterizedTest
    @EnumSource(Check.class)
    void aRunThatWasNotObservedCompletelyPassesNothing(Check check) throws Exception {
        Result result = check(check, 1, plan -> run(plan, 1, true, List.of("a gap"), write(200)));

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.unknowns()).map(Unknown::message).contains("a gap");
    }

    @Test
    void aDeviationInAnIncompleteRunIsUnknown() throws Exception {
        Result result = check(Check.SURVIVES_CRASHES, 1, plan -> plan.fault().equals(Fault.NONE)
                ? run(plan, 1, write(200))
                : run(plan, 2, true, List.of("a gap"), write(200)));

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void requestsThatGrowWithTheClusterRepeatIfTheirVerbDoes() throws Exception {
        Result result = check(Check.SCALES, 1, plan -> {
            ObjectKey collection = new ObjectKey("", "kind" + plans.size(), "default", "");
            Stream<ApiCall> lists = Stream
                    .generate(() -> new ApiCall(1, 2, "list", collection, "", "", 200, "", Set.of(), null));
            return run(plan, 1,
                    Stream.concat(Stream.of(write(200)), lists.limit(large ? 200 : 0)).toArray(ApiCall[]::new));
        });

        assertThat(result.findings()).singleElement().extracting(Finding::message).asString()
                .startsWith("requests grow with unrelated objects: list kind");
    }

    @Test
    void writesThatContinueInTheLargeClusterAreUnknown() throws Exception {
        assertThat(check(Check.SCALES, 1, plan -> run(plan, 1, !large, List.of(), write(200))).unknowns())
                .map(Unknown::message).singleElement().asString()
                .startsWith("in the large cluster: the operator keeps writing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SETTLES", "PERMISSIONS", "CLEANS_UP", "SURVIVES_CRASHES", "SURVIVES_STALE_CACHE"})
    void anOperatorThatDoesNothingPassesNothing(Check check) throws Exception {
        assertThat(check(check, 1, plan -> run(plan, 1)).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }
}

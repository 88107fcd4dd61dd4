package io.myriad.controller.statefulset;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.controller.model.Pod;
import io.myriad.controller.model.PodSample;
import io.myriad.controller.model.Samples;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What is done for which pods. A pod is written as its ordinal and letters: {@code a} available, {@code p} pending,
 * {@code r} running but not ready, {@code f} failed, {@code s} succeeded, {@code d} being deleted, {@code o} of an older
 * revision.
 */
class StatefulSetPlanTest {
    private static final Instant NOW = Samples.START.plusSeconds(1000);

    private static Pod pod(String text) {
        String ordinal = text.replaceAll("[a-z]", "");
        PodSample pod = new PodSample("db-" + ordinal).label(StatefulSetPlan.POD_NAME, "db-" + ordinal)
                .label(StatefulSetPlan.REVISION, text.contains("o") ? "old" : "new");
        if (text.contains("a")) {
            pod.ready(0);
        }
        if (text.contains("d")) {
            pod.deleting();
        }
        pod.phase(text.contains("p")
                ? "Pending"
                : text.contains("f") ? "Failed" : text.contains("s") ? "Succeeded" : "Running");
        return pod.build();
    }

    private static StatefulSetView set(String spec) {
        return StatefulSetView.of(Samples.json("{'metadata':{'name':'db'},'spec':{" + spec + "}}"));
    }

    /** The claims of these ordinals are leftovers; those of no pod need other owners. */
    private static StatefulSetPlan.ClaimStates claims(Integer... leftovers) {
        return new StatefulSetPlan.ClaimStates() {
            @Override
            public boolean isStale(int ordinal) {
                return Set.of(leftovers).contains(ordinal);
            }

            @Override
            public boolean fit(Pod pod) {
                return true;
            }
        };
    }

    private static String plan(String spec, String pods, Integer... leftovers) {
        List<Pod> owned = new ArrayList<>();
        for (String text : pods.isEmpty() ? new String[0] : pods.split(" ")) {
            owned.add(pod(text));
        }
        StatefulSetPlan plan = StatefulSetPlan.of(set(spec), owned, claims(leftovers), "new", NOW);
        List<String> done = new ArrayList<>();
        plan.ended().forEach(pod -> done.add("restart " + pod.meta().name()));
        plan.pending().forEach(pod -> done.add("claims " + pod.meta().name()));
        plan.missing().forEach(ordinal -> done.add("create db-" + ordinal));
        plan.condemned().forEach(pod -> done.add("remove " + pod.meta().name()));
        plan.outdated().forEach(pod -> done.add("replace " + pod.meta().name()));
        return String.join(", ", done).replace("db-", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "none", value = {
            // pods | what is done
            "''             | create 0",
            "0p             | claims 0",
            "0r             | ''",
            "0a             | create 1",
            "0ad            | ''",
            "1a             | create 0",
            "0f 1a          | restart 0",
            "0s 1a          | restart 0",
            "0fd 1a         | ''",
            "0a 1a 2a       | ''",
            // too many: the last first, and only if all before are available
            "0a 1a 2a 3a 4a | remove 4",
            "0a 1a 2a 3a 4ad | ''",
            "0a 1a 2r 3a    | ''",
            "0a 1a 2a 3a 4r | remove 4",
            "0a 1a 2a 3r 4r | ''",
            "0a 1a 2a 3r 4a | remove 4",
            // outdated: from the last, one at a time
            "0ao 1ao 2ao    | replace 2",
            "0ao 1ao 2a     | replace 1",
            "0ao 1ao 2r     | ''",
            "0ao 1ao 2ro    | ''",
            "0ao 1ao 2aod   | ''",
            "0ao 1ao        | create 2"})
    void anOrderedOneDoesOneThingAtATime(String pods, String done) {
        assertThat(plan("'replicas':3", pods)).isEqualTo(done);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "''                 | create 0, create 1, create 2",
            "1p                 | claims 1, create 0, create 2",
            "0f 1a              | restart 0, create 2",
            "0a 1r 2a 3a 4r 5ad | remove 3, remove 4",
            "0ao 1ao 2ao        | replace 2",
            "0ao 1ao 2r         | ''",
            // those that are not available are no loss
            "0ro 1ao 2ro        | replace 2, replace 0",
            "0ao 1ao 2aod       | ''"})
    void aParallelOneDoesAllAtOnce(String pods, String done) {
        assertThat(plan("'replicas':3,'podManagementPolicy':'Parallel'", pods)).isEqualTo(done);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "{'type':'OnDelete'}                                          | ''",
            "{'type':'RollingUpdate','rollingUpdate':{'partition':3}}      | replace 4",
            "{'type':'RollingUpdate','rollingUpdate':{'partition':5}}      | ''",
            "{'type':'RollingUpdate','rollingUpdate':{'partition':2147483647}} | ''",
            "{'type':'RollingUpdate','rollingUpdate':{'maxUnavailable':2}} | 'replace 4, replace 3'",
            "{'type':'RollingUpdate','rollingUpdate':{'maxUnavailable':'50%'}} | 'replace 4, replace 3'",
            "{'type':'RollingUpdate','rollingUpdate':{'maxUnavailable':'10%'}} | replace 4"})
    void anUpdateKeepsToItsStrategy(String strategy, String done) {
        assertThat(plan("'replicas':5,'updateStrategy':" + strategy, "0ao 1ao 2ao 3ao 4ao")).isEqualTo(done);
    }

    @Test
    void ordinalsCanStartAnywhere() {
        assertThat(plan("'replicas':2,'ordinals':{'start':3}", "3a")).isEqualTo("create 4");
        assertThat(plan("'replicas':2,'ordinals':{'start':3}", "2a 3a 4a")).isEqualTo("remove 2");
        assertThat(plan("'replicas':2,'ordinals':{'start':3},'updateStrategy':{'rollingUpdate':{'partition':1}}",
                "3ao 4ao")).isEqualTo("replace 4");
    }

    @Test
    void aPodWaitsForTheClaimOfItsPredecessorToGo() {
        assertThat(plan("'replicas':3", "0a", 1)).isEmpty();
        assertThat(plan("'replicas':3,'podManagementPolicy':'Parallel'", "0a", 1)).isEqualTo("create 2");
    }

    @Test
    void readyIsNotAvailable() {
        assertThat(plan("'replicas':3,'minReadySeconds':1001", "0a")).isEmpty();
        assertThat(plan("'replicas':3,'minReadySeconds':1000", "0a")).isEqualTo("create 1");
    }

    @Test
    void anyNumberOfReplicasCostsNoMoreThanWhatIsDone() {
        StatefulSetPlan plan = StatefulSetPlan.of(set("'replicas':2147483647,'podManagementPolicy':'Parallel'"),
                List.of(), claims(), "new", NOW);
        assertThat(plan.missing()).hasSize(StatefulSetPlan.BURST_MAX);
    }

    @Test
    void onlyItsOwnNamesHaveOrdinals() {
        assertThat(StatefulSetView.ordinal("db", "db-12")).isEqualTo(12);
        for (String name : List.of("db", "db-", "db-x", "db-01", "db-0-1", "dbx-1", "other-1", "db-99999999999")) {
            assertThat(StatefulSetView.ordinal("db", name)).as(name).isNegative();
        }
    }
}

package io.myriad.controller.job;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.Samples;

import static org.assertj.core.api.Assertions.assertThat;

/** Each pod is counted once, whenever the controller dies. */
class FinishedPodAccountingTest {
    private static final Outcome FAILURE = new Outcome(false, "Why", "");

    @ParameterizedTest(name = "{0} {1} [{2}]")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "'completions':5 | ``                                         | S F R P | p0 p1"
                    + " | 'uncountedTerminatedPods':{'succeeded':['uid-p0'],'failed':['uid-p1']}",
            // died after the uids were written
            "'completions':5 | 'uncountedTerminatedPods':{'succeeded':['uid-p0']} | S R | p0"
                    + " | 'uncountedTerminatedPods':{'succeeded':['uid-p0']}",
            // died after the finalizer was removed, with the pod still there or not
            "'completions':5 | 'succeeded':1,'uncountedTerminatedPods':{'succeeded':['uid-p0','uid-gone']} | s R | ``"
                    + " | 'succeeded':3,'uncountedTerminatedPods':{}",
            // died after the pod was counted
            "'completions':5 | 'succeeded':1,'uncountedTerminatedPods':{}  | s R | ``"
                    + " | 'succeeded':1,'uncountedTerminatedPods':{}",
            "'completions':5,'completionMode':'Indexed' | 'succeeded':1,'completedIndexes':'0' | 0:S 2:S 9:S 3:F | p0 p1 p2 p3"
                    + " | 'succeeded':2,'completedIndexes':'0,2','uncountedTerminatedPods':{'failed':['uid-p3']}",
            // the last failed pod of an index tells the next one how often that was
            "'completions':5,'completionMode':'Indexed','backoffLimitPerIndex':1 | `` | 0:F 1:F 1:R | p1"
                    + " | 'failedIndexes':'','uncountedTerminatedPods':{'failed':['uid-p1']}",
            "'podFailurePolicy':{'rules':[{'action':'Ignore','onExitCodes':{'operator':'In','values':[3]}}]} | `` | F=3 F=4"
                    + " | p0 p1 | 'uncountedTerminatedPods':{'failed':['uid-p1']}",
    })
    void writesPodsDownBeforeTheyMayGo(String spec, String status, String pods, String released, String expected) {
        JobSample job = new JobSample(spec, status, pods);

        assertThat(counted(job, null, false)).isEqualTo(released);
        assertThat(job.status.tree()).isEqualTo(normal("{" + expected + "}"));
    }

    @Test
    void podsThatRunWhenTheJobFailsHaveFailed() {
        JobSample job = new JobSample("'completions':5", "", "S R");

        assertThat(counted(job, FAILURE, false)).isEqualTo("p0 p1");
        assertThat(job.status.failedPods).containsExactly("uid-p1");
    }

    @Test
    void podsThatRunWhenTheJobSucceedsOrIsDeletedAreNotCounted() {
        JobSample succeeded = new JobSample("'completions':5", "", "S R");
        JobSample deleted = new JobSample("'completions':5", "", "S R");

        assertThat(counted(succeeded, Outcome.COMPLETE, false)).isEqualTo("p0 p1");
        assertThat(counted(deleted, null, true)).isEqualTo("p0 p1");
        assertThat(succeeded.status.failedPods).isEmpty();
        assertThat(deleted.status.failedPods).isEmpty();
    }

    @Test
    void writesDownSoManyAtATime() {
        JobSample job = new JobSample("'completions':1000", "",
                IntStream.range(0, 700).mapToObj(i -> "S").collect(Collectors.joining(" ")));

        FinishedPodAccounting counting = FinishedPodAccounting.into(job.status, job.spec, job.pods, job.tally, null,
                false);

        assertThat(counting.release()).hasSize(500);
        assertThat(counting.complete()).isFalse();
    }

    private static String counted(JobSample job, Outcome outcome, boolean ending) {
        return FinishedPodAccounting.into(job.status, job.spec, job.pods, job.tally, outcome, ending).release().stream()
                .map(pod -> pod.meta().name()).sorted().collect(Collectors.joining(" "));
    }

    private static ObjectNode normal(String status) {
        return Samples.json(status);
    }
}

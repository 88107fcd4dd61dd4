package io.myriad.controller.job;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What a Job does next, given its pods. */
class JobPlanTest {
    @ParameterizedTest(name = "{0} {1} [{2}]")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            // completions limit how many run
            "'parallelism':2,'completions':5                | ``             | ``        | create 2",
            "'parallelism':2,'completions':5                | ``             | R P       | ``",
            "'parallelism':2,'completions':5                | 'succeeded':4  | ``        | create 1",
            "'parallelism':2,'completions':5                | 'succeeded':3  | S R       | ``",
            "'parallelism':2,'completions':5                | 'succeeded':3  | s         | create 2",
            "'parallelism':2,'completions':5                | 'succeeded':5  | ``        | ``",
            "'parallelism':0,'completions':5                | ``             | ``        | ``",
            "'parallelism':1000000,'completions':1000000    | 'succeeded':7  | ``        | create 500",
            // too many: those that have come least far go
            "'parallelism':1,'completions':5                | ``             | R P R     | delete p0 p1",
            "'parallelism':2,'completions':5                | ``             | R P R     | delete p1",
            // without completions one success is enough
            "'parallelism':3                                | ``             | R         | create 2",
            "'parallelism':3                                | ``             | S R       | ``",
            "'parallelism':3                                | 'succeeded':1  | R         | ``",
            // pods that failed are replaced after a while, and later each time
            "'parallelism':1,'completions':1                | ``             | F@15      | wait 5",
            "'parallelism':1,'completions':1                | ``             | F@5 F@15  | wait 15",
            "'parallelism':1,'completions':1                | ``             | F@5       | create 1",
            "'parallelism':2,'completions':2                | ``             | F@12 S@13 | create 1",
            "'parallelism':2,'completions':2                | ``             | F@14 S@13 | wait 4",
            // pods that are being deleted are replaced, unless the Job waits for their end
            "'parallelism':1,'completions':1                | ``             | D@1       | create 1",
            "'parallelism':1,'completions':1,'podReplacementPolicy':'Failed' | `` | D@1  | ``",
            "'suspend':true,'parallelism':2                 | ``             | R P       | delete p0 p1",
            "'suspend':true,'parallelism':2                 | ``             | ``        | ``",
    })
    void createsAndDeletesPods(String spec, String status, String pods, String expected) {
        assertThat(new JobSample(spec, status, pods).plan(20)).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0} {1} [{2}]")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "'parallelism':3,'completions':5  | ``                         | ``          | create 0 1 2",
            "'parallelism':3,'completions':5  | ``                         | 1:R         | create 0 2",
            "'parallelism':3,'completions':5  | 'completedIndexes':'0,2-3' | ``          | create 1 4",
            "'parallelism':3,'completions':5  | ``                         | 0:S 1:S     | create 2 3 4",
            "'parallelism':3,'completions':5  | ``                         | 0:R 0:P 1:R | delete p1",
            "'parallelism':3,'completions':5  | ``                         | 7:R R 1:R   | delete p0 p1",
            "'parallelism':3,'completions':5,'podReplacementPolicy':'Failed' | `` | 0:D 1:R | create 2",
            // with a limit for each index, each waits for itself
            "'parallelism':3,'completions':3,'backoffLimitPerIndex':2 | `` | 0:F@15 1:F@5 | create 1 2, wait 5",
            "'parallelism':3,'completions':3,'backoffLimitPerIndex':2 | `` | 0:F@15#1 1:R 2:R | wait 15",
            "'parallelism':3,'completions':3,'backoffLimitPerIndex':2 | `` | 0:F@15#2 1:R | create 2",
            "'parallelism':3,'completions':3,'backoffLimitPerIndex':2 | 'failedIndexes':'0,2' | 1:R | ``",
    })
    void createsEachIndexOnce(String spec, String status, String pods, String expected) {
        assertThat(new JobSample("'completionMode':'Indexed'," + spec, status, pods).plan(20)).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0} {1} [{2}]")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "'backoffLimit':1                             | 'failed':1 | ``     | ``",
            "'backoffLimit':1                             | 'failed':1 | F      | BackoffLimitExceeded",
            "'backoffLimit':1                             | 'failed':1 | f D    | BackoffLimitExceeded",
            "'backoffLimit':1,'podReplacementPolicy':'Failed' | 'failed':1 | D  | ``",
            "'activeDeadlineSeconds':21                   | ``         | R      | ``",
            "'activeDeadlineSeconds':20                   | ``         | R      | DeadlineExceeded",
            "'activeDeadlineSeconds':20,'suspend':true    | ``         | R      | ``",
            "'completions':3,'completionMode':'Indexed','backoffLimitPerIndex':0,'maxFailedIndexes':1 | ``"
                    + " | 0:F 1:F | MaxFailedIndexesExceeded",
            "'completions':2,'completionMode':'Indexed','backoffLimitPerIndex':0 | `` | 0:F 1:R | ``",
            "'completions':2,'completionMode':'Indexed','backoffLimitPerIndex':0 | `` | 0:F 1:S | FailedIndexes",
            "'completions':2,'completionMode':'Indexed','backoffLimitPerIndex':1 | `` | 0:F 1:S | ``",
            "'completions':2,'completionMode':'Indexed','backoffLimitPerIndex':1 | `` | 0:F#1 1:S | FailedIndexes",
            // decided earlier, whatever the pods do now
            "'backoffLimit':1 | 'conditions':[{'type':'FailureTarget','status':'True','reason':'Why','message':''}]"
                    + " | S | Why",
    })
    void ends(String spec, String status, String pods, String expected) {
        Outcome outcome = new JobSample(spec, status, pods).outcome(20);

        assertThat(outcome == null ? "" : outcome.reason()).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "{'succeededIndexes':'0-2'}                     | 0-1   | -1",
            "{'succeededIndexes':'0-2'}                     | 0-2,4 | 0",
            "{'succeededIndexes':'0-2','succeededCount':2}  | 0,4   | -1",
            "{'succeededIndexes':'0-2','succeededCount':2}  | 0,2   | 0",
            "{'succeededCount':2}                           | 3     | -1",
            "{'succeededCount':3},{'succeededCount':2}      | 3,4   | 1",
            "{'succeededCount':0}                           | ``    | -1",
    })
    void someCompletionsSuffice(String rules, String succeeded, int rule) {
        JobSample job = new JobSample("'successPolicy':{'rules':[" + rules + "]}", "", "");

        assertThat(job.spec.successPolicy().met(Indexes.parse(succeeded, 5), 5)).isEqualTo(rule);
    }

    @ParameterizedTest(name = "{0} [{1}]")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "{'action':'FailJob','onExitCodes':{'operator':'In','values':[3,5]}}    | F=5 | FailJob"
                    + " | Container main for pod ns/p failed with exit code 5 matching FailJob rule at index 0",
            "{'action':'FailJob','onExitCodes':{'operator':'In','values':[3,5]}}    | F=4 | `` |",
            "{'action':'Ignore','onExitCodes':{'operator':'NotIn','values':[3,5]}}  | F=4 | Ignore |",
            "{'action':'Ignore','onExitCodes':{'operator':'NotIn','values':[3]}}    | F=0 | `` |",
            "{'action':'Count','onExitCodes':{'containerName':'other','operator':'In','values':[3]}} | F=3 | `` |",
            "{'action':'FailIndex','onPodConditions':[{'type':'DisruptionTarget','status':'True'}]}"
                    + " | F!DisruptionTarget | FailIndex |",
            "{'action':'Count','onExitCodes':{'operator':'In','values':[3]}},"
                    + "{'action':'FailJob','onPodConditions':[{'type':'DisruptionTarget','status':'True'}]}"
                    + " | F!DisruptionTarget | FailJob"
                    + " | Pod ns/p has condition DisruptionTarget matching FailJob rule at index 1",
    })
    void failuresMeanWhatThePolicySays(String rules, String pod, String action, String message) {
        JobSample job = new JobSample("'podFailurePolicy':{'rules':[" + rules + "]}", "", "");

        assertThat(job.spec.failurePolicy().judge(JobSample.pod("p", pod)))
                .isEqualTo(new FailurePolicy.Verdict(action, message));
    }

    @Test
    void theLongestActiveDeadlineIsNotExceeded() {
        assertThat(new JobSample("'activeDeadlineSeconds':" + Long.MAX_VALUE, "", "R").outcome(60)).isNull();
    }
}

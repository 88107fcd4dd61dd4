package io.myriad.check.run;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

import org.junit.jupiter.api.Test;

import io.myriad.check.launch.CheckRequest;

import static org.assertj.core.api.Assertions.assertThat;

/** Each test plays a step second by second, with the default limits: a quiet period of 15 s, and a wait of 60 s. */
class SettlingTest {
    private Plan plan = Plan.of(List.of(), Plan.Deletion.NONE, CheckRequest.Limits.DEFAULT.quietPeriod(),
            _ -> Plan.Status.OPEN);
    private IntPredicate writes = _ -> false;
    private IntPredicate clusterChanges = _ -> false;
    private IntPredicate terminating = _ -> false;
    private IntFunction<Plan.Status> status = _ -> Plan.Status.OPEN;
    private boolean unreadyPods;
    private int mostWrites = 1;

    private String outcome() {
        Settling settling = new Settling(plan, CheckRequest.Limits.DEFAULT);
        long lastWrite = 0;
        long lastActivity = 0;
        for (int second = 0; second < 1000; second++) {
            long now = second * 1000L;
            lastWrite = writes.test(second) ? now : lastWrite;
            lastActivity = writes.or(clusterChanges).test(second) ? now : lastActivity;
            Settling.State state = new Settling.State(status.apply(second), unreadyPods, terminating.test(second));
            Settling.Decision decision = settling.decide(
                    new Settling.Activity(now, lastWrite, lastActivity, false, mostWrites),
                    () -> state);
            if (decision != Settling.Decision.WAIT) {
                return decision + " at " + second;
            }
        }
        return "endless";
    }

    @Test
    void aStepEndsOneQuietPeriodAfterItsLastWrite() {
        writes = second -> second == 10;
        assertThat(outcome()).isEqualTo("SETTLED at 26");
    }

    @Test
    void writesBeyondTheLimitDoNotSettle() {
        writes = second -> second % 10 == 0;
        assertThat(outcome()).isEqualTo("KEEPS_WRITING at 70");
    }

    @Test
    void aClusterThatKeepsChangingIsNotBlamedOnTheOperator() {
        clusterChanges = _ -> true;
        assertThat(outcome()).isEqualTo("TIMED_OUT at 76");
    }

    @Test
    void aRetryAfterAMinuteIsAwaitedAndIsNoEndlessWrite() {
        writes = second -> second == 12 || second == 72 || second == 80;
        status = second -> second < 80 ? Plan.Status.DEVIATING : Plan.Status.REACHED;
        assertThat(outcome()).isEqualTo("SETTLED at 81");
    }

    @Test
    void missingWorkIsAwaitedOnlyByAPatientRun() {
        status = _ -> Plan.Status.OUTSTANDING;
        assertThat(outcome()).isEqualTo("SETTLED at 76");
        plan = plan.impatient();
        assertThat(outcome()).isEqualTo("SETTLED at 16");
    }

    @Test
    void slowRetriesDoNotExtendTheWaitForEver() {
        writes = second -> second % 20 == 0;
        status = _ -> Plan.Status.OUTSTANDING;
        assertThat(outcome()).isEqualTo("SETTLED at 76");
    }

    @Test
    void aGracePeriodIsAwaitedUpToALimit() {
        terminating = second -> second < 120;
        writes = second -> second == 120;
        assertThat(outcome()).isEqualTo("SETTLED at 136");
        terminating = _ -> true;
        assertThat(outcome()).isEqualTo("TIMED_OUT at 301");
    }

    @Test
    void rapidRetriesEndAStepEarlyOnlyIfNoWorkIsOutstanding() {
        mostWrites = 1000;
        writes = second -> second <= 130;
        terminating = second -> second < 120;
        assertThat(outcome()).isEqualTo("KEEPS_WRITING at 16");
        status = second -> second <= 130 ? Plan.Status.OUTSTANDING : Plan.Status.REACHED;
        assertThat(outcome()).isEqualTo("SETTLED at 131");
    }

    @Test
    void unreadyPodsAreAwaited() {
        unreadyPods = true;
        assertThat(outcome()).isEqualTo("SETTLED at 76");
    }
}

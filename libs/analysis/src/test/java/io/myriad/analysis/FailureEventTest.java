package io.myriad.analysis;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class FailureEventTest {
    @Test
    void theLatestEventGivesTheCause() {
        Workload db = new Workload("StatefulSet", "shop", "db");
        ClusterSnapshot cluster = ClusterSnapshot.of(List.of(), List.of(),
                List.of(new ControllerInfo(db, db, 1, 1, "", true, 0)));
        List<FailureEvent> events = List.of(new FailureEvent(db, "FailedCreate", "violates PodSecurity", 10),
                new FailureEvent(db, "FailedCreate", "exceeded quota", 9));

        assertThat(List.of(events, events.reversed()))
                .map(order -> FailureEvent.explain(cluster, order).controllers().get(db).failure())
                .containsOnly("violates PodSecurity");
    }
}

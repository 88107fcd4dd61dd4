package io.myriad.leader;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.leader.event.OnGrantedEvent;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(120)
class LeadershipAutoConfigurationTest {
    private static final String GRANTED = "OnGrantedEvent scheduler";
    private static final String REVOKED = "OnRevokedEvent scheduler";

    private final FakeLeadership leadership = new FakeLeadership("pod-a");

    @Test
    void publishesOneEventPerChangeOutsideOfAHostCluster() {
        leadership.acquire();
        Replica replica = Replica.start(leadership, context -> {});
        try (replica) {
            assertThat(replica.context().getBeanNamesForType(KubernetesClient.class)).isEmpty();
            leadership.loseTo("pod-b_1");
            leadership.acquire();
        }
        leadership.loseTo("");

        assertThat(replica.events()).containsExactly(GRANTED, REVOKED, GRANTED, REVOKED);
    }

    @Test
    void aListenerThatBlocksOrFailsDoesNotAffectTheElectionOrLaterEvents() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (Replica replica = Replica.start(leadership, context -> context.addApplicationListener(event -> {
            if (event instanceof OnGrantedEvent) {
                released.join();
                throw new IllegalStateException("a defect in a listener");
            }
        }))) {
            leadership.acquire();
            leadership.loseTo("pod-b_1");
            released.complete(null);

            Await.until("the revocation is published", () -> replica.events().contains(REVOKED));
        }
    }

    @Test
    void infoAndHealthReportLeadershipOnlyWithTheLease() {
        try (Replica replica = Replica.start(leadership, context -> {}, "--spring.cloud.kubernetes.leader.role=main")) {
            assertReported(replica, "Unknown", false);
            leadership.acquire();
            assertReported(replica, "pod-a", true);
            leadership.expire();
            assertReported(replica, "Unknown", false);
            leadership.loseTo("pod-b_1");
            assertReported(replica, "pod-b", false);
        }
    }

    private static void assertReported(Replica replica, String leaderId, boolean leader) {
        Health health = replica.context().getBean(HealthIndicator.class).health();
        Info.Builder info = new Info.Builder();
        replica.context().getBean(InfoContributor.class).contribute(info);

        assertThat(health.getStatus()).isEqualTo(Status.UP);
        assertThat(health.getDetails())
                .containsAllEntriesOf(Map.of("leaderId", leaderId, "role", "main", "isLeader", leader));
        assertThat(info.build().get("leaderElection")).isEqualTo(health.getDetails());
    }

    @Test
    void backsOffWithoutALeadershipBean() {
        try (var context = new AnnotationConfigApplicationContext(Replica.Application.class)) {
            assertThat(context.getBeanNamesForType(LeaseContext.class)).isEmpty();
        }
    }
}

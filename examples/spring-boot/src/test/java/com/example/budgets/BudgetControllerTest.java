package com.example.budgets;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

import io.myriad.test.MyriadCluster;
import io.myriad.test.MyriadNamespace;
import io.myriad.test.MyriadTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@SpringBootTest
@MyriadTest(nodes = 2)
class BudgetControllerTest {
    KubernetesClient client;
    MyriadNamespace namespace;

    @Test
    void catchesUpAfterAnOutage(MyriadCluster cluster) {
        cluster.outage(Duration.ofSeconds(2));
        namespace.apply("classpath:web.yaml");

        awaitOneAllowedDisruption();
    }

    @Test
    void allowsOneDisruption() {
        namespace.apply("classpath:web.yaml");

        awaitOneAllowedDisruption();
        assertThat(client.pods().resources().findFirst().orElseThrow().evict()).isTrue();
    }

    @Test
    void listsAgainAfterItsWatchHasExpired() {
        await().until(() -> namespace.expireWatches("deployments") == 1);
        namespace.apply("classpath:web.yaml");

        awaitOneAllowedDisruption();
    }

    private void awaitOneAllowedDisruption() {
        client.policy().v1().podDisruptionBudget().withName("web").waitUntilCondition(
                budget -> budget != null && budget.getStatus().getDisruptionsAllowed() == 1, 1, TimeUnit.MINUTES);
    }
}

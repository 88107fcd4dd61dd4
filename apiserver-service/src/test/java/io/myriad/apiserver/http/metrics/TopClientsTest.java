package io.myriad.apiserver.http.metrics;

import java.util.Set;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.http.call.ClientAccount;
import io.myriad.apiserver.http.call.ClientAccount.Cost;
import io.myriad.apiserver.http.call.Operation;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.http.call.RequestInfo;

import static org.assertj.core.api.Assertions.assertThat;

class TopClientsTest {
    private static final long SECOND = 1_000_000_000L;

    private final TopClients clients = new TopClients(0);

    @Test
    void largeClientsStayAmongAnyNumberOfSmallOnes() {
        clients.account("lister", "a", 0).add(Cost.SCANNED, 200_000);
        for (int i = 0; i < 10_000; i++) {
            clients.account("user", "agent-" + i, 0).add(Cost.REQUESTS, 1);
            if (i >= 5_000 && i % 10 == 0) {
                clients.account("latecomer", "b", 0).add(Cost.REQUESTS, 1);
            }
        }

        TopClients.Report report = clients.report(SECOND);

        assertThat(report.clients()).hasSize(TopClients.CLIENTS_MAX)
                .contains(new TopClients.Usage("lister", "a", 0, 0, 200_000, 0, 0, 0, null));
        assertThat(report.clients()).filteredOn(usage -> usage.requestsPerSecond() > 490).map(TopClients.Usage::user)
                .containsExactly("latecomer");
        assertThat(report.others().requestsPerSecond()
                + report.clients().stream().mapToDouble(TopClients.Usage::requestsPerSecond).sum()).isEqualTo(10_500);
    }

    @Test
    void ratesCoverTheLastMinuteWhileWatchesStayCounted() {
        clients.account("user", "agent", 0).add(Cost.WATCHES, 2);
        for (int second = 0; second < 120; second++) {
            clients.account("user", "agent", second * SECOND).add(Cost.REQUESTS, second < 60 ? 100 : 3);
        }

        assertThat(clients.report(120 * SECOND).clients())
                .containsExactly(new TopClients.Usage("user", "agent", 3, 0, 0, 0, 2, 0, null));
    }

    @Test
    void namesTheCostliestOperationAmongAnyNumberOfCheapOnes() {
        ClientAccount agent = clients.account("agent", "a", 0);
        for (int i = 0; i < 1_000; i++) {
            agent.addCpu(list("fieldSelector=spec.nodeName%3Dnode-" + i), SECOND / 2_000);
            agent.addCpu(list("labelSelector=app%3D" + i), SECOND / 1_000);
        }
        assertThat(clients.report(SECOND).clients()).singleElement().satisfies(usage -> {
            assertThat(usage.cpuCores()).isEqualTo(1.5);
            assertThat(usage.costliest()).isEqualTo(new Operation("list", "pods", "spec.nodeName=*"));
        });
    }

    private static Operation list(String query) {
        return Operation.of(RequestInfo.of("GET", "/api/v1/pods", QueryParameters.parse(query)));
    }

    @Test
    void onlyTheCostliestUsersAreMetrics() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        for (int i = 1; i <= 100; i++) {
            clients.account("user-" + i, "a", 0).add(Cost.CPU_NANOS, i * SECOND);
        }
        ClientGauges gauges = new ClientGauges(meters);
        TopClients.Report latest = clients.report(SECOND);
        gauges.update(latest, Set.of("user-100"));
        assertThat(meters.get("myriad_client_cpu_cores").gauges()).hasSize(ClientGauges.MAX_USERS);
        assertThat(meters.get("myriad_client_cpu_cores").tag("throttled", "true").gauge().value()).isEqualTo(100);

        // A concurrent scrape would find a replaced gauge twice, and fail.
        meters.config().onMeterRemoved(meter -> {
            throw new AssertionError("replaced " + meter.getId());
        });
        gauges.update(latest, Set.of("user-100"));
    }

    @Test
    void allKubeletsAreOneClient() {
        assertThat(clients.account("system:node:a", "kubelet", 0))
                .isSameAs(clients.account("system:node:b", "kubelet", 0));
    }
}

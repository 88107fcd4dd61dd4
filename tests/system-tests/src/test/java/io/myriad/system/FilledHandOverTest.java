package io.myriad.system;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.system.Journal.Role;
import io.myriad.system.TestCluster.Service;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Hand-overs in a cluster with as many pods as one is made for: the next leader knows them all and lists nothing. */
@Tag("long")
class FilledHandOverTest {
    private static final int NODES = Integer.getInteger("nodes", 10_000);
    private static final int PODS = Integer.getInteger("pods", 20 * NODES);
    private static final Pattern LISTS = Pattern.compile("(?m)^informer_lists_total\\{.*} (\\S+)");

    @TempDir
    static Path home;

    private interface Step {
        void run() throws Exception;
    }

    @Test
    void theNextLeaderListsNothing() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "filled-test", "--separate", "--controllers", "2",
                "--schedulers", "2", "--nodes", Integer.toString(NODES));
                KubernetesClient client = cluster.client()) {
            Web.fill(client, PODS);
            withoutLists(cluster, () -> HandOver.planned(cluster, "planned"));
            withoutLists(cluster, () -> HandOver.crash(cluster, "killed"));
        }
    }

    private static void withoutLists(TestCluster cluster, Step handOver) throws Exception {
        Map<Service, Double> next = new HashMap<>();
        for (Role role : Role.values()) {
            Service leader = cluster.leader(role.kind);
            for (Service service : cluster.services(role.kind)) {
                if (!service.name().equals(leader.name())) {
                    next.put(service, lists(service));
                }
            }
        }
        handOver.run();
        for (Map.Entry<Service, Double> service : next.entrySet()) {
            assertThat(lists(service.getKey())).as("lists of %s", service.getKey()).isEqualTo(service.getValue());
        }
    }

    /** How many lists the informers of a service have begun; a service that has just taken over may answer late. */
    private static double lists(Service service) {
        double[] sum = new double[1];
        Await.until("lists of " + service + " are known", TestCluster.PATIENCE, () -> {
            sum[0] = ServerFigures.sum(LISTS, service.actuator().body("prometheus"));
            return sum[0] > 0;
        });
        return sum[0];
    }

}

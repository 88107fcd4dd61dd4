package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.bench.TimeChart;
import io.myriad.system.TestCluster.Service;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three API servers without a load balancer, and 2,000 kubelets with a connection each. Two of the servers are restarted in
 * turn. Soon all have the same part of the load again, and few kubelets have read their pods anew. Draws it:
 * {@code target/shared-load.svg}.
 */
@Tag("long")
class SharedLoadTest {
    private static final int NODES = Integer.getInteger("nodes", 2_000);
    private static final Duration LEVEL_LIMIT = Duration.ofMinutes(5);
    /** How far a server's load may be from the average. */
    private static final double TOLERANCE = 0.1;
    private static final double READ_AGAIN_MAX = 0.03;
    /** What is drawn before, between and after the restarts. */
    private static final int PAUSE_SECONDS = 30;

    @TempDir
    static Path home;

    @Test
    void serversShareTheLoadAfterRestarts() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "shared-load-test", "--separate", "--apiservers", "3",
                "--nodes", Integer.toString(NODES)); KubernetesClient client = cluster.client()) {
            cluster.restartWith("hollow-nodes", "--separate-connections");
            Web.create(client, NODES);
            Web.awaitAvailable(client, NODES);
            try (ServerFigures figures = new ServerFigures(cluster.serverUrls().stream().map(cluster::client)
                    .toList())) {
                restartTwo(cluster, figures);
            }
        }
    }

    private static void restartTwo(TestCluster cluster, ServerFigures figures) throws Exception {
        List<Service> servers = cluster.services("apiserver");
        List<TimeChart.Mark> restarts = new ArrayList<>();
        try {
            pause(figures);
            double before = figures.podsSent();
            for (Service server : servers.subList(0, 2)) {
                restarts.add(new TimeChart.Mark(figures.seconds(), "restart " + server.name()));
                cluster.run("restart", server.name());
                pause(figures);
            }
            System.out.printf("level %.0f s after the last restart%n", PAUSE_SECONDS + awaitLevel(figures));
            pause(figures);
            double again = (figures.podsSent() - before) / NODES;
            System.out.printf("watches %s, requests per second %s, pods read again: %.1f %%%n", figures.watches(),
                    figures.requests(PAUSE_SECONDS), 100 * again);
            assertThat(figures.watches()).as("watches").allMatch(one -> isFair(one, figures.watches()));
            assertThat(again).as("part of the pods that was read again").isLessThanOrEqualTo(READ_AGAIN_MAX);
        } finally {
            Files.writeString(Path.of("target", "shared-load.svg"),
                    figures.chart(servers.stream().map(Service::name).toList(), restarts));
        }
    }

    private static void pause(ServerFigures figures) {
        double end = figures.seconds() + PAUSE_SECONDS;
        Await.until("some time has passed", TestCluster.PATIENCE, () -> figures.seconds() >= end);
    }

    /** Returns how many seconds it took. */
    private static double awaitLevel(ServerFigures figures) {
        double begin = figures.seconds();
        Await.until("watches and requests are level", LEVEL_LIMIT, () -> {
            List<Double> watches = figures.watches();
            List<Double> requests = figures.requests(PAUSE_SECONDS);
            if (watches.stream().allMatch(one -> isFair(one, watches))
                    && requests.stream().allMatch(one -> isFair(one, requests))) {
                return true;
            }
            throw new IllegalStateException("watches " + watches + ", requests per second " + requests);
        });
        return figures.seconds() - begin;
    }

    private static boolean isFair(double one, List<Double> all) {
        double share = all.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
        return share > 0 && Math.abs(one - share) <= TOLERANCE * share;
    }
}

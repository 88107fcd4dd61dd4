package io.myriad.system;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.system.TestCluster.Service;

/**
 * Stores and API servers are replaced under clients that do not retry: as in an upgrade, which must fail no request, and
 * then each by a crash. {@link ComposeTest} and {@link ChartOnNodeTest} do the same with containers and pods.
 */
@Tag("long")
class ReplacementTest {
    private static final int WRITERS = 16;
    private static final int LEADER_RESTARTS = Integer.getInteger("restarts.leader", 5);
    private static final int FOLLOWER_RESTARTS = Integer.getInteger("restarts.follower", 2);
    private static final int APISERVER_RESTARTS = Integer.getInteger("restarts.apiserver", 2);
    private static final int KILLS = Integer.getInteger("restarts.kill", 5);

    @TempDir
    static Path home;

    @Test
    void aPlannedRestartFailsNoRequestAndACrashLosesNoWrite() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "replacement-test", "--stores", "3", "--apiservers", "2",
                "--controllers", "0", "--schedulers", "0", "--nodes", "3")) {
            List<Replacement> replacements = new ArrayList<>(Collections.nCopies(LEADER_RESTARTS,
                    Replacement.seamless("restart the store's leader",
                            () -> cluster.run("restart", cluster.leader("store").name()))));
            IntStream.range(0, FOLLOWER_RESTARTS)
                    .forEach(i -> replacements.add(Replacement.seamless("restart a follower",
                            () -> cluster.run("restart",
                                    cluster.services("store").stream().filter(member -> !member.leader())
                                            .toList().get(i % 2).name()))));
            IntStream.range(0, APISERVER_RESTARTS).forEach(i -> replacements.add(
                    Replacement.seamless("restart an API server",
                            () -> cluster.run("restart", "apiserver-" + (i % 2 + 1)))));
            List<Service> replicas = new ArrayList<>(cluster.services("store"));
            replicas.addAll(cluster.services("apiserver"));
            for (int i = 0; i < KILLS; i++) {
                String name = replicas.get(i % replicas.size()).name();
                replacements.add(Replacement.disruptive("kill " + name, () -> cluster.run("restart", name, "--kill")));
            }
            Replacement.allUnderLoad(WRITERS, cluster.clients(), replacements);
        }
    }
}

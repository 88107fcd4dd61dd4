package io.myriad.system;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.system.TestCluster.Service;

/**
 * Each store and each API server of a cluster of processes is replaced in turn, first as an upgrade does it and then by a
 * crash. {@link ComposeTest} and {@link ChartOnNodeTest} do the same with containers and pods.
 */
@Tag("long")
class ReplacementTest {
    @TempDir
    static Path home;

    @Test
    void nothingAcknowledgedIsLost() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "replacement-test", "--separate", "--stores", "3",
                "--apiservers", "2", "--nodes", "3")) {
            List<Service> replicas = new ArrayList<>(cluster.services("store"));
            replicas.addAll(cluster.services("apiserver"));
            List<Replacement> replacements = new ArrayList<>();
            for (String how : List.of("--graceful", "--kill")) {
                for (Service replica : replicas) {
                    replacements.add(Replacement.disruptive("restart " + replica.name() + " " + how,
                            () -> cluster.run("restart", replica.name(), how)));
                }
            }
            Replacement.allUnderLoad(cluster.clients(), replacements);
        }
    }
}

package io.myriad.system.faults;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import io.myriad.system.Program;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The program in the namespaces of one cluster. It runs the seed in each line of its input, and answers with a line. It
 * exits at the first failure, or at the end of its input.
 */
final class SeedRunner {
    static final String PASSED = "passed";

    private SeedRunner() {}

    /** Takes the directory for the cluster and the histories. */
    public static void main(String[] arguments) {
        Path home = Path.of(arguments[0]);
        try {
            new Program(Path.of("ip"), home, Map.of()).run("link", "set", "lo", "up");
            new Program(Path.of("nft"), home, Map.of()).run(Network.marking());
            runSeeds(new FaultyCluster(home));
            System.exit(0);
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static void runSeeds(FaultyCluster cluster) throws Exception {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String seed = input.readLine(); seed != null; seed = input.readLine()) {
            try (History history = new History(cluster.home().resolve("history-" + seed + ".txt"))) {
                SeedRun.run(cluster, Long.parseLong(seed), history);
                System.out.println(PASSED + " with " + Checks.all(history.events(), Event.Write.class).count()
                        + " acknowledged writes");
            } catch (Exception | AssertionError e) {
                keepData(cluster);
                throw e;
            }
        }
    }

    /** The disks end with the mount namespace. Files may vanish during the copy, which is no further failure. */
    private static void keepData(FaultyCluster cluster) throws Exception {
        new Program(Path.of("cp"), cluster.home(), Map.of()).call("-a", cluster.directory().resolve("data").toString(),
                Files.createDirectories(cluster.home().resolve("failed")).toString());
    }
}

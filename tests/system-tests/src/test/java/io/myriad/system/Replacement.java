package io.myriad.system;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

import io.fabric8.kubernetes.client.KubernetesClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A store or an API server that is replaced by what users type, however it is deployed.
 *
 * @param command what is typed, as far as it tells replacements apart
 * @param seamless whether no request may fail meanwhile
 * @param action does it, and returns when the new one is ready
 */
record Replacement(String command, boolean seamless, Action action) {
    private static final int WRITERS = 4;
    /** Writes before and after each replacement. */
    private static final int WRITES = 200;

    interface Action {
        void run() throws Exception;
    }

    /** The clients keep an address that works, and whoever is replaced has time to finish. */
    static Replacement seamless(String command, Action action) {
        return new Replacement(command, true, action);
    }

    /** A crash, or an API server whose address goes with it. */
    static Replacement disruptive(String command, Action action) {
        return new Replacement(command, false, action);
    }

    /**
     * Carries them out one after the other while clients write. In the end every write that was acknowledged is there.
     * Prints for how long nobody could write.
     *
     * @param clients each for one address that users have; closed with this
     */
    static void allUnderLoad(List<KubernetesClient> clients, List<Replacement> replacements) throws Exception {
        allUnderLoad(WRITERS, clients, replacements);
    }

    static void allUnderLoad(int writers, List<KubernetesClient> clients, List<Replacement> replacements)
            throws Exception {
        Map<String, LongSummaryStatistics> pauses = new LinkedHashMap<>();
        try (AcknowledgedWrites writes = new AcknowledgedWrites(writers, clients)) {
            for (Replacement replacement : replacements) {
                writes.awaitMore(WRITES);
                writes.takeLongestGap();
                int failuresBefore = writes.failures().size();
                replacement.action.run();
                writes.awaitMore(WRITES);
                List<String> all = writes.failures();
                List<String> failures = all.subList(failuresBefore, all.size());
                long pauseMillis = writes.takeLongestGap().toMillis();
                pauses.computeIfAbsent(replacement.command, _ -> new LongSummaryStatistics()).accept(pauseMillis);
                System.out.printf("%s: %d ms without an acknowledged write, %d failed requests%n", replacement.command,
                        pauseMillis, failures.size());
                if (replacement.seamless) {
                    assertThat(failures).as("requests that failed during %s", replacement.command).isEmpty();
                }
            }
            pauses.forEach((command, millis) -> System.out.printf("%s, %d times: longest pause %d ms, mean %.0f ms%n",
                    command, millis.getCount(), millis.getMax(), millis.getAverage()));
            for (KubernetesClient client : clients) {
                writes.verify(client);
            }
            System.out.printf("%d acknowledged writes are there%n", writes.count());
        }
    }
}

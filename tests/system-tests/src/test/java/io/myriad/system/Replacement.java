package io.myriad.system;

import java.util.List;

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

    /** The clients' address stays, and whoever is replaced has time to finish. */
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
        try (AcknowledgedWrites writes = new AcknowledgedWrites(WRITERS, clients)) {
            for (Replacement replacement : replacements) {
                writes.awaitMore(WRITES);
                writes.takeLongestGap();
                int failuresBefore = writes.failures().size();
                replacement.action.run();
                writes.awaitMore(WRITES);
                List<String> all = writes.failures();
                List<String> failures = all.subList(failuresBefore, all.size());
                System.out.printf("%s: %d ms without an acknowledged write, %d failed requests%n", replacement.command,
                        writes.takeLongestGap().toMillis(), failures.size());
                if (replacement.seamless) {
                    assertThat(failures).as("requests that failed during %s", replacement.command).isEmpty();
                }
            }
            for (KubernetesClient client : clients) {
                writes.verify(client);
            }
            System.out.printf("%d acknowledged writes are there%n", writes.count());
        }
    }
}

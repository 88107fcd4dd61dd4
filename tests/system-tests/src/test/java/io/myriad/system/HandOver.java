package io.myriad.system;

import java.util.EnumMap;
import java.util.Map;

import io.fabric8.kubernetes.client.KubernetesClient;

import io.myriad.system.Journal.Role;
import io.myriad.system.TestCluster.Service;
import io.myriad.testing.Await;

/**
 * The leading controller and the leading scheduler are replaced under a steady load. No leader may write in another's term.
 * Prints for how long nobody wrote.
 */
final class HandOver {
    /** What a leader is to have done before its hand-over, and the next one before that counts as done. */
    private static final int DEEDS = 5;

    /** Ends the process of a leader. */
    interface Ending {
        /** @param holder its identity in the Lease */
        void end(Role role, String holder) throws Exception;
    }

    private interface ServiceEnding {
        void end(Service leader) throws Exception;
    }

    private HandOver() {}

    /** The leaders are restarted. */
    static void planned(TestCluster cluster, String namespace) throws Exception {
        run(cluster, namespace, leader -> cluster.run("restart", leader.name(), "--graceful", "--wait", "5m"));
    }

    /** The leaders are killed. */
    static void crash(TestCluster cluster, String namespace) throws Exception {
        run(cluster, namespace, leader -> TestCluster.kill(leader.pid()));
    }

    private static void run(TestCluster cluster, String namespace, ServiceEnding ending) throws Exception {
        Map<Role, Service> leaders = new EnumMap<>(Role.class);
        for (Role role : Role.values()) {
            leaders.put(role, cluster.leader(role.kind));
        }
        try (KubernetesClient client = cluster.client()) {
            run(client, namespace, (role, _) -> ending.end(leaders.get(role)));
        }
    }

    static void run(KubernetesClient client, String namespace, Ending ending) throws Exception {
        try (Journal journal = new Journal(client, namespace);
                SteadyLoad load = new SteadyLoad(client, namespace)) {
            Map<Role, Terms.Term> before = new EnumMap<>(Role.class);
            for (Role role : Role.values()) {
                before.put(role, journal.term(role));
                Await.until(role + " works", TestCluster.PATIENCE,
                        () -> journal.deeds(role, journal.term(role)) >= DEEDS);
            }
            for (Role role : Role.values()) {
                ending.end(role, before.get(role).holder());
            }
            for (Role role : Role.values()) {
                Await.until("somebody else works as " + role, TestCluster.PATIENCE,
                        () -> journal.term(role).begin() > before.get(role).begin()
                                && journal.deeds(role, journal.term(role)) >= DEEDS);
                System.out.printf("hand-over, %s: %s, %d ms from the old leader's last write to the new one's first%n",
                        namespace, role.kind, journal.gapMillis(role, journal.term(role).begin()));
            }
            journal.assertEachWroteInItsTermsOnly();
            load.assertServed();
        }
    }
}

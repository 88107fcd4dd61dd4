package io.myriad.system.faults;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

import io.myriad.system.faults.Fault.Direction;
import io.myriad.system.faults.Fault.Partition;

/**
 * Partitions the loopback interface of the cluster's network namespace with nftables. A connection is marked with the
 * group of the process that has opened it. The test's own connections have no mark, and always pass.
 */
final class Network {
    private final FaultyCluster cluster;
    private final Map<Partition, String> tables = new HashMap<>();
    private int created;

    Network(FaultyCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the nftables commands that mark connections, which must precede the start of the cluster. */
    static String marking() {
        return "add table inet marks; add chain inet marks out { type filter hook output priority 0; }; "
                + Instance.ALL.stream().map(instance -> "add rule inet marks out ct state new meta skgid "
                        + instance.group() + " ct mark set " + instance.group()).collect(Collectors.joining("; "));
    }

    void cut(Partition partition) {
        String table = "inet partition" + created++;
        StringBuilder rules = new StringBuilder();
        for (Instance other : partition.others()) {
            if (partition.direction() != Direction.INCOMING) {
                rules.append(rules(partition.victim(), other, partition.dropped()));
            }
            if (partition.direction() != Direction.OUTGOING) {
                rules.append(rules(other, partition.victim(), partition.dropped()));
            }
        }
        cluster.run("nft", "table " + table + " { chain in { type filter hook input priority 0; " + rules + "}; }");
        tables.put(partition, table);
    }

    private String rules(Instance client, Instance server, boolean dropped) {
        String rule = "ct mark " + client.group() + " tcp %s { "
                + cluster.ports(server).stream().map(String::valueOf).collect(Collectors.joining(", ")) + " } %s; ";
        return dropped
                ? rule.formatted("dport", "drop") + rule.formatted("sport", "drop")
                : rule.formatted("dport", "reject with tcp reset");
    }

    void heal(Partition partition) {
        cluster.run("nft", "delete table " + tables.remove(partition));
    }
}

package io.myriad.benchmarks.store;

import java.util.List;
import java.util.Map;

/**
 * A workload that is run against both etcd and Myriad's store.
 *
 * @param name its name on the command line
 * @param members the cluster size
 * @param run the implementation
 * @param rounds the maximum number of runs on one store; 1 for workloads that fill it
 * @param flags additional flags of both stores
 */
record Load(String name, int members, Run run, int rounds, List<String> flags) {

    static final int ANY_ROUNDS = Integer.MAX_VALUE;

    Load(String name, int members, Run run, int rounds) {
        this(name, members, run, rounds, List.of());
    }

    /** Runs a workload and returns its results. */
    @FunctionalInterface
    interface Run {
        Map<Metric, Double> on(StoreCluster cluster) throws Exception;
    }

    /**
     * Returns the workloads that the settings select.
     *
     * @throws IllegalArgumentException if they name an unknown one
     */
    static List<Load> selected(Settings settings) {
        List<Load> all = all(settings);
        List<String> names = all.stream().map(Load::name).toList();
        List<String> unknown = settings.only().stream().filter(name -> !names.contains(name)).sorted().toList();
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("--only: there is no load '" + unknown.getFirst() + "'; the loads are "
                    + String.join(", ", names));
        }
        return all.stream().filter(load -> settings.only().isEmpty() || settings.only().contains(load.name())).toList();
    }

    private static List<Load> all(Settings settings) {
        EtcdBenchmarkTool tool = new EtcdBenchmarkTool(settings.peers().resolve("bin/benchmark"));
        RangeLoad lists = new RangeLoad();
        RecoveryLoad pods = new RecoveryLoad(settings.gigabytes(), RecoveryLoad.OWN_BYTES_OF_A_POD);
        return List.of(
                new Load("put", 1, tool.put(1000, 100, 100_000), ANY_ROUNDS),
                new Load("put-3-members", 3, tool.put(1000, 100, 100_000), ANY_ROUNDS),
                new Load("put-1-client", 1, tool.put(1, 1, 10_000), ANY_ROUNDS),
                new Load("put-1-client-3-members", 3, tool.put(1, 1, 10_000), ANY_ROUNDS),
                new Load("range-linearizable", 1, tool.range("l", 120_000), ANY_ROUNDS),
                new Load("range-serializable", 1, tool.range("s", 120_000), ANY_ROUNDS),
                new Load("list", 1, lists::unary, ANY_ROUNDS),
                new Load("list-stream", 1, lists::stream, ANY_ROUNDS),
                new Load("kubernetes", 1, new TransactionLoad(1000, 20, 60_000, 1024), ANY_ROUNDS),
                new Load("watch", 1, new WatchLoad(10_000, 100, 2_000, 16_000), ANY_ROUNDS),
                new Load("heartbeats", 1, new HeartbeatLoad(10_000), ANY_ROUNDS),
                new Load("memory", 1, new MemoryLoad(1_000_000), 1),
                new Load("defragment", 1, new DefragmentLoad(settings.gigabytes()), 1),
                new Load("holes", 1, new FragmentationLoad(settings.gigabytes()), 1),
                new Load("snapshot", 3, pods, 1, RecoveryLoad.SHORT_LOG),
                new Load("snapshot-random", 3, new RecoveryLoad(settings.gigabytes(), RecoveryLoad.VALUE_BYTES), 1,
                        RecoveryLoad.SHORT_LOG),
                new Load("catch-up", 3, pods, 1));
    }
}

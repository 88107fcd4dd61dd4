package io.myriad.benchmarks.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Compares the store with etcd. Started by {@code tests/benchmarks/store}. */
public final class StoreBenchmark {

    /** Unmeasured rounds that let the JIT compiler warm up the store. */
    private static final int WARM_UP_ROUNDS = 4;

    private StoreBenchmark() {}

    /** Runs the workloads and prints the results. */
    public static void main(String[] arguments) throws Exception {
        Settings settings;
        List<Load> loads;
        try {
            settings = Settings.parse(arguments);
            loads = Load.selected(settings);
        } catch (IllegalArgumentException e) {
            System.err.println("store: " + e.getMessage());
            System.exit(2);
            return;
        }
        Report report = new Report();
        for (Load load : loads) {
            System.err.println(load.name() + " ...");
            measure(load, settings, report);
        }
        System.out.print(settings.json() ? report.json() : report.table());
        System.exit(0);
    }

    private static void measure(Load load, Settings settings, Report report) throws Exception {
        try (StoreCluster etcd = StoreCluster.etcd(settings, load);
                StoreCluster myriad = StoreCluster.myriad(settings, load)) {
            List<StoreCluster> both = List.of(etcd, myriad);
            int rounds = Math.min(settings.rounds(), load.rounds());
            boolean warm = load.rounds() > 1;
            Map<Metric, List<Double>> ofEtcd = new EnumMap<>(Metric.class);
            Map<Metric, List<Double>> ofMyriad = new EnumMap<>(Metric.class);
            for (int round = warm ? -WARM_UP_ROUNDS : 0; round < rounds; round++) {
                for (StoreCluster cluster : both) {
                    Duration before = ownCpuTime();
                    Map<Metric, Double> outcome = load.run().on(cluster);
                    System.err.printf("   %-8s %s, this process took %d ms of CPU%s%n", cluster.name(), outcome,
                            ownCpuTime().minus(before).toMillis(), round < 0 ? " (warming up)" : "");
                    if (round >= 0) {
                        Map<Metric, List<Double>> figures = cluster == etcd ? ofEtcd : ofMyriad;
                        outcome.forEach((metric, value) -> figures
                                .computeIfAbsent(metric, any -> new ArrayList<>()).add(value));
                    }
                }
            }
            report.add(load, medians(ofEtcd), medians(ofMyriad));
        }
    }

    /**
     * Returns the CPU time of this process, which the load generators take from the store under test. It excludes
     * etcd's {@code benchmark}, which is a separate process.
     */
    private static Duration ownCpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static Map<Metric, Double> medians(Map<Metric, List<Double>> values) {
        Map<Metric, Double> medians = new EnumMap<>(Metric.class);
        values.forEach((metric, each) -> {
            List<Double> sorted = new ArrayList<>(each);
            Collections.sort(sorted);
            medians.put(metric, sorted.get(sorted.size() / 2));
        });
        return medians;
    }
}

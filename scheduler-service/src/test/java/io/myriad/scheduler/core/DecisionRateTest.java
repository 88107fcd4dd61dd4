package io.myriad.scheduler.core;

import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.myriad.scheduler.core.Applications.Constraints;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints the CPU time that the scheduling algorithm takes to place a pod on 10,000 nodes, without watches and bindings.
 * The clock advances as if 500 pods arrived per second, so the decisions do not depend on the machine. Tests
 * run without the optimizing compiler unless {@code _JAVA_OPTIONS} has {@code -XX:TieredStopAtLevel=4}.
 */
@Tag("long")
class DecisionRateTest {
    private static final int NODES = 10_000;
    private static final int REPLICAS = 100;
    private static final int MILLIS_PER_POD = 2;

    private enum Arrival {
        /** The pods of an application are equal, and arrive together. */
        EQUAL,
        /** They are equal, but the applications take turns, so that each sample of nodes has expired. */
        INTERLEAVED,
        /** No two pods are equal. */
        DISTINCT
    }

    @Test
    void printsTheCostOfAPod() {
        var _ = run(Constraints.PRODUCTION, Arrival.DISTINCT, 20); // for the compiler
        var _ = run(Constraints.PRODUCTION, Arrival.EQUAL, 100);
        System.out.println(run(Constraints.PRODUCTION, Arrival.EQUAL, 200));
        System.out.println(run(Constraints.PRODUCTION, Arrival.EQUAL, 2_000));
        System.out.println(run(Constraints.PRODUCTION, Arrival.INTERLEAVED, 300));
        System.out.println(run(Constraints.PRODUCTION, Arrival.DISTINCT, 100));
        System.out.println(run(Constraints.DEFAULT_SPREAD, Arrival.EQUAL, 100));
        System.out.println(run(Constraints.APART, Arrival.EQUAL, 100));
    }

    private static String run(Constraints constraints, Arrival arrival, int applications) {
        ClusterState cluster = Applications.cluster(NODES, applications);
        SchedulingAlgorithm algorithm = new SchedulingAlgorithm(cluster, new Random(1));
        PodTemplate[] templates = IntStream.range(0, applications)
                .mapToObj(i -> Applications.template(constraints, i, 0)).toArray(PodTemplate[]::new);
        int pods = applications * REPLICAS;
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long startNanos = thread.getCurrentThreadCpuTime();
        long startBytes = thread.getCurrentThreadAllocatedBytes();
        int placed = 0;
        for (int i = 0; i < pods; i++) {
            Pod pod = Pods.waiting(switch (arrival) {
                case EQUAL -> templates[i / REPLICAS];
                case INTERLEAVED -> templates[i % applications];
                case DISTINCT -> Applications.template(constraints, i / REPLICAS, i % REPLICAS);
            }, "pod-" + i, 0);
            if (algorithm.decide(pod, (long) i * MILLIS_PER_POD) instanceof Decision.Scheduled place) {
                cluster.addPod(pod.on(place.node()));
                placed++;
            }
        }
        double micros = (thread.getCurrentThreadCpuTime() - startNanos) / 1e3 / pods;
        double kilobytes = (thread.getCurrentThreadAllocatedBytes() - startBytes) / 1e3 / pods;
        assertThat(placed).isEqualTo(pods);
        return String.format(Locale.ROOT, "%-14s %-11s %,7d pods: %6.1f us of CPU and %5.1f kB allocated per pod",
                constraints, arrival, pods, micros, kilobytes);
    }
}

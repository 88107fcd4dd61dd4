package io.myriad.scheduler.core;

import java.util.Arrays;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.myriad.scheduler.core.Applications.Constraints;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** The structures that keep the scheduler's work and memory per pod independent of the number of applications. */
class ManyApplicationsTest {
    private static final int REPLICAS = 3;

    @Test
    void theSelectorsTestedPerPodDoNotGrow() {
        for (Constraints constraints : Constraints.values()) {
            assertThat(examinedPerPod(constraints, 200)).as("%s", constraints).isPositive()
                    .isLessThanOrEqualTo(examinedPerPod(constraints, 20));
        }
    }

    private static double examinedPerPod(Constraints constraints, int applications) {
        ClusterState cluster = Applications.cluster(30, applications);
        SchedulingAlgorithm algorithm = new SchedulingAlgorithm(cluster, new Random(1));
        for (int i = 0; i < applications; i++) {
            PodTemplate template = Applications.template(constraints, i, 0);
            for (int replica = 0; replica < REPLICAS; replica++) {
                Pod pod = Pods.waiting(template, i + "-" + replica, 0);
                cluster.addPod(pod.on(((Decision.Scheduled) algorithm.decide(pod, 0)).node()));
            }
        }
        return (double) (cluster.counters.examined() + cluster.workloads.examined()) / (applications * REPLICAS);
    }

    @Test
    void domainSumsEqualAnArray() {
        for (int seed = 0; seed < 10; seed++) {
            Random random = new Random(seed);
            DomainSums sums = new DomainSums();
            long[] model = new long[1 << (3 + seed)];
            for (int step = 0; step < 20_000; step++) {
                int domain = random.nextInt(model.length);
                long delta = random.nextBoolean() ? -model[domain] : random.nextInt(201) - 100;
                sums.add(domain, delta);
                model[domain] += delta;
            }
            long[] found = new long[model.length];
            Arrays.setAll(found, sums::get);
            assertThat(found).as("seed %d", seed).isEqualTo(model);
            assertThat(sums.get(Topology.NO_DOMAIN)).isZero();
        }
    }
}

package io.myriad.scheduler.queue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.myriad.api.selector.LabelSelector;
import io.myriad.scheduler.core.Plugin;
import io.myriad.scheduler.core.Pods;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the indexed lookup of the pods that an event helps with a test of every pod. */
class UnschedulablePodsTest {
    private static final List<String> SELECTORS = List.of("", "app=0", "app in (1,2)", "app!=1", "app", "!app");

    @Test
    void findsWhatAScanFinds() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            List<PodTemplate> templates = random.ints(20).mapToObj(one -> template(new Random(one))).toList();
            UnschedulablePods pods = new UnschedulablePods();
            List<QueuedPod> model = new ArrayList<>();
            for (int step = 0; step < 200; step++) {
                Pod pod = Pods.waiting(templates.get(random.nextInt(templates.size())), "pod-" + step, 0);
                if (random.nextInt(3) == 0 && !model.isEmpty()) {
                    pods.remove(model.remove(random.nextInt(model.size())));
                } else {
                    QueuedPod queued = new QueuedPod(pod);
                    random.ints(random.nextInt(3), 0, Plugin.values().length)
                            .forEach(plugin -> queued.rejectedBy.add(List.of(Plugin.values()).get(plugin)));
                    pods.add(queued);
                    model.add(queued);
                }
                for (ClusterEvent event : List.of(new ClusterEvent.PodPlaced(pod), new ClusterEvent.PodRemoved(pod))) {
                    assertThat(pods.helpedBy(event).equals(scan(model, event))).as("seed %d, step %d", seed, step)
                            .isTrue();
                }
            }
        }
    }

    private static Set<QueuedPod> scan(List<QueuedPod> pods, ClusterEvent event) {
        Set<QueuedPod> helped = new HashSet<>(pods);
        helped.removeIf(queued -> !queued.rejectedBy.isEmpty() && queued.rejectedBy.stream()
                .noneMatch(plugin -> QueueingHints.mayHelp(plugin, queued.pod().template(), event)));
        return helped;
    }

    private static PodTemplate template(Random random) {
        Pods pods = Pods.pods().in("ns" + random.nextInt(2));
        for (int i = 0; i < 4; i++) {
            LabelSelector selector = LabelSelector.parse(SELECTORS.get(random.nextInt(SELECTORS.size())));
            switch (random.nextInt(7)) {
                case 0 -> pods.spreadHard(1, "zone", selector);
                case 1 -> pods.near(pods.term("zone", selector));
                case 2 -> pods.farFrom(pods.term("zone", selector));
                case 3 -> pods.port(80);
                case 4 -> pods.claim("data");
                default -> pods.label("app", Integer.toString(random.nextInt(3)));
            }
        }
        return pods.template();
    }
}

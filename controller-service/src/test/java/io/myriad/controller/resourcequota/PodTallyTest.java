package io.myriad.controller.resourcequota;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.Samples;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the usage of grouped pods with the sum over the whole pods. */
class PodTallyTest {
    private static final String HARD = "'hard':{'pods':'1','count/pods':'1','requests.cpu':'1','limits.memory':'1'}";
    private static final List<String> SCOPES = List.of("", "Terminating", "NotTerminating", "BestEffort",
            "NotBestEffort", "PriorityClass", "CrossNamespacePodAffinity");
    private static final String RESOURCES = "'resources':{'requests':{'cpu':'250m'},'limits':{'memory':'1Gi'}}";

    @Test
    void groupsUseWhatTheirPodsUse() {
        for (int seed = 0; seed < 10; seed++) {
            Random random = new Random(seed);
            PodTally tally = new PodTally();
            Map<ObjectKey, ObjectNode> pods = new HashMap<>();
            for (int step = 0; step < 500; step++) {
                ObjectKey key = new ObjectKey("ns", "pod-" + random.nextInt(200));
                ObjectNode before = pods.remove(key);
                if (before != null && random.nextInt(3) == 0) {
                    tally.deleted(key, Samples.pod(before));
                    continue;
                }
                ObjectNode now = pod(key, random);
                pods.put(key, now);
                if (before == null) {
                    tally.added(key, Samples.pod(now), false);
                } else {
                    tally.updated(key, Samples.pod(before), Samples.pod(now));
                }
            }
            for (String scope : SCOPES) {
                ObjectNode spec = Samples.json("{" + HARD + (scope.isEmpty() ? "}" : ",'scopes':['" + scope + "']}"));
                Usage grouped = new Usage(spec, Samples.START.plusSeconds(60));
                Usage summed = new Usage(spec, Samples.START.plusSeconds(60));
                tally.of("ns").forEach(grouped::add);
                pods.values().forEach(pod -> summed.add("pods", pod));
                assertThat(grouped.status()).as("seed %d, scope %s", seed, scope).isEqualTo(summed.status());
            }
        }
    }

    private static ObjectNode pod(ObjectKey key, Random random) {
        String deleted = ",'deletionTimestamp':'" + Samples.at(0) + "','deletionGracePeriodSeconds':"
                + (59 + random.nextInt(2));
        return Samples.json("{'metadata':{'namespace':'ns','name':'" + key.name() + "'" + rarely(random, deleted)
                + "},'spec':{'containers':[{'name':'c'" + (random.nextBoolean() ? "," + RESOURCES : "") + "}]"
                + rarely(random, "," + RESOURCES) + rarely(random, ",'overhead':{'cpu':'10m'}")
                + rarely(random,
                        ",'initContainers':[{" + RESOURCES + rarely(random, ",'restartPolicy':'Always'") + "}]")
                + rarely(random, ",'activeDeadlineSeconds':5") + rarely(random, ",'priorityClassName':'high'")
                + rarely(random, ",'affinity':{'podAntiAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':"
                        + "[{'topologyKey':'k'" + rarely(random, ",'namespaceSelector':{}") + "}]}}")
                + "},'status':{" + rarely(random, "'phase':'Failed'") + "}}");
    }

    private static String rarely(Random random, String text) {
        return random.nextInt(5) == 0 ? text : "";
    }
}

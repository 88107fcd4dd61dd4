package io.myriad.controller.volumeprotection;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.PodSample;
import io.myriad.controller.model.Samples;

import static org.assertj.core.api.Assertions.assertThat;

class ClaimUsageTest {
    @ParameterizedTest(name = "{0} volume of {1} pod that is {2}: keeps {3}, uses {4}")
    @CsvSource({"claim, scheduled, Running, true, true", "claim, scheduled, Succeeded, true, false",
            "claim, waiting, Pending, false, true", "claim, scheduled, shut-down, true, false",
            "ephemeral, scheduled, Running, true, true", "ephemeral, scheduled, shut-down, false, false",
            "ephemeral, waiting, Pending, false, true", "foreign, scheduled, Running, false, false",
            "other, scheduled, Running, false, false"})
    void claimsAreKeptByPodsOnNodes(String volume, String scheduled, String state, boolean keeps, boolean uses) {
        PodSample sample = new PodSample("p");
        ObjectNode tree = sample.tree();
        ObjectNode spec = tree.withObject("spec");
        if (scheduled.equals("scheduled")) {
            spec.put("nodeName", "n");
        }
        if (state.equals("shut-down")) {
            tree.withObject("metadata").put("deletionTimestamp", Samples.at(9)).put("deletionGracePeriodSeconds", 0);
        } else {
            tree.withObject("status").put("phase", state);
        }
        ObjectNode one = spec.withArray("volumes").addObject().put("name", "data");
        if (volume.equals("ephemeral") || volume.equals("foreign")) {
            one.putObject("ephemeral");
        } else {
            one.putObject("persistentVolumeClaim").put("claimName", volume.equals("claim") ? "p-data" : "q");
        }
        Pod pod = Samples.pod(tree);
        CachedClaim claim = Samples.claim(Samples.json(
                "{'apiVersion':'v1','kind':'PersistentVolumeClaim','metadata':{'namespace':'default','name':'p-data',"
                        + "'ownerReferences':[{'controller':true,'kind':'Pod','name':'p','uid':'"
                        + (volume.equals("foreign") ? "other" : "uid-p") + "'}]}}"));
        assertThat(ClaimUsage.keeps(pod, claim)).isEqualTo(keeps);
        assertThat(ClaimUsage.uses(pod, claim)).isEqualTo(uses);
    }
}

package io.myriad.controller.devicetainteviction;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.controller.model.Samples;
import io.myriad.model.taint.Taint;

import static org.assertj.core.api.Assertions.assertThat;

class AllocatedClaimTest {
    private static final Instant ADDED = Instant.parse("2026-01-01T00:00:00Z");
    private static final Taint TAINT = new Taint("k", "v", Taint.Effect.NO_EXECUTE, ADDED);

    private static AllocatedClaim claim(String tolerations) {
        return AllocatedClaim.of(Samples.json("{'status':{'reservedFor':[{'resource':'pods','name':'p','uid':'u'}],"
                + "'allocation':{'devices':{'results':[{'driver':'d','pool':'p','device':'x','tolerations':["
                + tolerations
                + "]}]}}}}"));
    }

    @ParameterizedTest(name = "{0}: after {1} s")
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"'' | 0",
            "{'operator':'Exists','effect':'NoExecute'} | -1",
            "{'key':'k','value':'v','effect':'NoExecute','tolerationSeconds':30} | 30",
            "{'key':'k','value':'other','effect':'NoExecute'} | 0", "{'operator':'Exists','effect':'NoSchedule'} | 0",
            "{'operator':'Exists','effect':'NoExecute','tolerationSeconds':60},{'key':'k','value':'v','effect':'NoExecute','tolerationSeconds':-5} | 0"})
    void podsGoWhenTheTaintIsNotToleratedAnyMore(String tolerations, int seconds) {
        String list = tolerations.equals("''") ? "" : tolerations;
        AllocatedClaim.Eviction eviction = claim(list).eviction(device -> List.of(TAINT), List.of());
        if (seconds < 0) {
            assertThat(eviction).isNull();
        } else {
            assertThat(eviction).extracting(AllocatedClaim.Eviction::when).isEqualTo(ADDED.plusSeconds(seconds));
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"'deviceSelector':{'driver':'d','device':'x'}, | true",
            "'deviceSelector':{}, | true", "'deviceSelector':{'pool':'other'}, | false", " | false"})
    void rulesTaintTheDevicesThatTheySelect(String selector, boolean evicted) {
        TaintRule rule = TaintRule.of(Samples.json("{'metadata':{'name':'r','uid':'r'},'spec':{"
                + (selector == null ? "" : selector)
                + "'taint':{'key':'k','effect':'NoExecute','timeAdded':'2026-01-01T00:00:00Z'}}}"));
        assertThat(claim("").eviction(device -> List.of(), List.of(rule)) != null).isEqualTo(evicted);
    }

    @Test
    void onlyTheNewestSlicesOfAPoolCount() {
        PoolSlice old = new PoolSlice("d/p", 1, Map.of("x", List.of(TAINT)));
        assertThat(PoolSlice.taints(List.of(old), "x")).containsExactly(TAINT);
        assertThat(PoolSlice.taints(List.of(old, new PoolSlice("d/p", 2, Map.of())), "x")).isEmpty();
    }

    @Test
    void aRuleTellsWhatItDoes() {
        assertThat(RuleReport.of(Taint.Effect.of("NoExecute"), 1, 1, 0, 0, 0)).isEqualTo(
                new RuleReport(true, "PodsPendingEviction", "1 pod needs to be evicted in 1 namespace."));
        assertThat(RuleReport.of(Taint.Effect.of("NoExecute"), 0, 0, 2, 0, 0)).isEqualTo(
                new RuleReport(false, "Completed", "2 pods evicted since starting the controller."));
        assertThat(RuleReport.of(Taint.Effect.of("NoExecute"), 0, 0, 0, 0, 0))
                .isEqualTo(new RuleReport(false, "NotStarted", ""));
        assertThat(RuleReport.of(Taint.Effect.of("None"), 3, 2, 0, 1, 2).message())
                .startsWith("1 published device selected. "
                        + "2 allocated devices selected. 3 pods would be evicted in 2 different namespaces if the effect was NoExecute.");
        assertThat(RuleReport.of(Taint.Effect.of("NoSchedule"), 0, 0, 0, 0, 0).reason()).isEqualTo("OtherEffect");
    }
}

package io.myriad.testserver;

import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class FaultAnnotationsTest {
    private static final Map<String, String> OWN = Map.of("fail", "own", "team", "shop");

    @Test
    void aFaultReplacesTheEarlierOneAndItsEndRestoresTheObject() {
        Map<String, String> first = FaultAnnotations.with(OWN, Map.of("fail", "first", "exit", "1"));
        Map<String, String> second = FaultAnnotations.with(first, Map.of("fail", "second"));

        assertThat(second).containsEntry("fail", "second").doesNotContainKey("exit");
        assertThat(FaultAnnotations.with(second, Map.of("fail", "second"))).isEqualTo(second);
        assertThat(FaultAnnotations.with(second, Map.of())).isEqualTo(OWN);
    }

    @Test
    void keepsAnOwnValueThatEqualsTheFaults() {
        assertThat(FaultAnnotations.with(FaultAnnotations.with(OWN, Map.of("fail", "own")), Map.of())).isEqualTo(OWN);
    }

    @Test
    void keepsAValueThatWasSetDuringTheFault() {
        Map<String, String> edited = new HashMap<>(FaultAnnotations.with(Map.of(), Map.of("fail", "first")));
        edited.putAll(OWN);

        assertThat(FaultAnnotations.with(edited, Map.of())).isEqualTo(OWN);
    }
}

package io.myriad.hollow.shell;

import java.util.Map;

import org.junit.jupiter.api.Test;

import io.myriad.hollow.program.Budget;

import static org.assertj.core.api.Assertions.assertThat;

final class VariableReferencesTest {
    @Test
    void referencesAreExpandedAsByAKubelet() {
        assertThat(
                new VariableReferences(new Budget(100)).expand("$(A) $$(A) $(B) $(echo $$) $A $( $",
                        Map.of("A", "a")::get))
                .isEqualTo("a $(A) $(B) $(echo $$) $A $( $");
    }
}

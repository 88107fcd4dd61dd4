package io.myriad.hollow.command;

import java.util.Map;

import org.junit.jupiter.api.Test;

import io.myriad.interpreter.limit.Budget;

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

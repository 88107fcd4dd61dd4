package io.myriad.check.launch;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class FaultTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            crash:3                             | when the operator is killed after its write 3
            down:2                              | when the operator is down during step 2
            conflict:4                          | when the operator's update 4 meets a conflict
            conflict:shops.example.com/status:2 | when the operator's update 2 of shops.example.com/status meets a conflict
            delay:deployments.apps              | when the events of deployments.apps arrive late
            """)
    void parsesWhatReportsPrint(String text, String description) {
        assertThat(Fault.parse(text)).hasToString(text).extracting(Fault::description).isEqualTo(description);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash:0", "crash:pods:1", "conflict:pods", "conflict:pods:0", "conflict::1",
            "delay:pods:1"})
    void rejectsOtherText(String text) {
        assertThatThrownBy(() -> Fault.parse(text)).isInstanceOf(UserError.class)
                .hasMessageContaining("is not a fault");
    }
}

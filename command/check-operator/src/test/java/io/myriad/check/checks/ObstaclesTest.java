package io.myriad.check.checks;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.check.launch.Assumptions;
import io.myriad.check.model.Contact;
import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ObstaclesTest {
    private static Obstacles obstacles(Script script, String... assumed) {
        return Obstacles.of(script.run(), new Assumptions(List.of(assumed)));
    }

    private static Script contacting(int step) {
        return new Script().writes().with(script -> script.contacts.add(Contact.byHttp(step, "example.com:443")));
    }

    @Test
    void aFailedRequestIsOptionalIfTheSamplesBecomeReady() {
        Obstacles obstacles = obstacles(contacting(0).calls("1 list nodes/ 403 denied")
                .with(script -> script.ready = true).applied().deleted());

        assertThat(obstacles.unknowns()).isEmpty();
        assertThat(obstacles.optional()).containsExactly("an HTTP request to example.com:443", "list nodes");
    }

    @Test
    void readinessDoesNotExcuseARequestOfAnIncompleteDeletion() {
        assertThat(
                obstacles(contacting(2).with(script -> script.ready = true).applied().deleted(Script.SHOP)).blocked())
                .isTrue();
    }

    @Test
    void withoutReadinessTheChecksRunButCannotPassUnlessTheServerIsAssumed() {
        Script silent = contacting(1).applied().deleted();

        assertThat(obstacles(silent).stuck()).isFalse();
        assertThat(obstacles(silent, "servers=example.org", "forbidden").any()).isTrue();
        assertThat(obstacles(silent, "servers=example.com").any()).isFalse();
        assertThat(obstacles(silent, "servers").blocked()).isFalse();
    }

    @Test
    void anUnreadySampleStopsTheChecksOfABlockedOperator() {
        assertThat(obstacles(contacting(1).with(script -> script.unready = List.of("pending")).applied()).stuck())
                .isTrue();
    }

    @Test
    void noAssumptionPassesAnOperatorThatDoesNothing() {
        assertThat(obstacles(new Script().applied(), Assumptions.kinds().toArray(String[]::new)).any()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no_result", "server", "servers="})
    void anInvalidAssumptionIsRefused(String value) {
        assertThatThrownBy(() -> new Assumptions(List.of(value))).isInstanceOf(UserError.class)
                .hasMessageStartingWith("--assume");
    }
}

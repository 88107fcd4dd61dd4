package io.myriad.test;

import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class OperatorCheckIT {
    private static final String OPERATOR = "../../tests/system-tests/src/test/resources/operator/";

    private static OperatorCheck check(String program, String... arguments) {
        return OperatorCheck.ofCommand(program, arguments).manifests(OPERATOR + "config")
                .samples(OPERATOR + "shop.yaml")
                .quietPeriod(Duration.ofSeconds(3));
    }

    @Test
    void aFindingFailsTheTestAndNamesItsReplay() {
        OperatorCheck.Result result = check("python3", OPERATOR + "shop_operator.py", "forgets-the-owner")
                .only("settles", "cleans-up").stepLimit(Duration.ofSeconds(20)).run();

        assertThat(result.checks())
                .isEqualTo(Map.of("settles", OperatorCheck.Verdict.SAFE, "cleans-up", OperatorCheck.Verdict.PROBLEMS));
        assertThat(result.rbac()).contains("kind: ClusterRole", "shops/status");
        assertThatThrownBy(result::assertSafe).isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("configmaps/books in default is left behind", "Replay: .only(\"cleans-up\")");
    }

    @Test
    void anOperatorThatExitsIsAnError() {
        assertThatThrownBy(check("sh", "-c", "echo \"$CAUSE\"; exit 7").environment("CAUSE", "a & b")::run)
                .isInstanceOf(MyriadException.class).hasMessageContainingAll("exited with code 7", "a & b");
    }
}

package io.myriad.interpreter.shell;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.LimitException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The memory limit of a session, whose work limit is far away. */
class ShellLimitsTest {
    /** Sets {@code x} to a text of one MiB. */
    private static final String BIG = "x=a; for i in $(seq 20); do x=$x$x; done; ";

    private long reserved;

    private int run(String script) throws Exception {
        Budget budget = new Budget(TestShell.WORK_MAX, () -> {}, bytes -> (reserved += bytes) > 0);
        return TestShell.exec(budget, script);
    }

    @ParameterizedTest
    @ValueSource(strings = {"while :; do x=$x$x; done", "while :; do eval v$((i+=1))='$x'; done",
            "y=$(while :; do echo $x; done)",
            "f() { local y=$x; f; }; f", "f() { set -- $x; f; }; f", "f() { (trap \": $x\" EXIT; f); }; f",
            "while :; do eval \"f$((i+=1))() { : $x; }\"; done", "for i in $(seq 900000); do :; done"})
    void whatAScriptKeepsIsLimited(String script) {
        assertThatThrownBy(() -> run(BIG + script)).isInstanceOf(LimitException.class)
                .hasMessage("exceeded the memory limit of 32 MiB");
    }

    @Test
    void whatAScriptNoLongerNeedsIsFreed() throws Exception {
        assertThat(run("""
                f() { local a=$1; set -- b c; echo $a; }
                while [ $((i+=1)) -lt 3000 ]; do
                  x=$(f $i | cat); echo $x >/tmp/f; read y </tmp/f; rm /tmp/f; eval 'g() { :; }'; sh -c 'export a=1'
                  export z=1; unset z; trap 'echo' EXIT
                done""")).isZero();
        assertThat(reserved).isLessThanOrEqualTo(32 << 10);
    }
}

package io.myriad.interpreter.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.LimitException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Scripts print and return what a real shell makes of them. The file {@code scripts.cases} has what dash does;
 * {@code -Dmyriad.shell=/bin/sh} compares it with that of this machine.
 */
class ScriptsTest {
    static Stream<ScriptCase> cases() throws IOException {
        return ScriptCase.all();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void runsLikeARealShell(ScriptCase expected) throws Exception {
        TestShell.Result result = TestShell.exec(expected.script());

        assertThat(new ScriptCase(expected.script(), result.exitCode(), result.out())).as("errors: %s", result.err())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource("cases")
    @EnabledIfSystemProperty(named = "myriad.shell", matches = ".+", disabledReason = "needs a real shell to compare with")
    void theExpectedValuesAreTrue(ScriptCase expected) throws Exception {
        ProcessBuilder program = new ProcessBuilder(System.getProperty("myriad.shell"), "-c", expected.script())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        program.environment().keySet().retainAll(List.of("PATH"));
        Process process = program.start();
        process.getOutputStream().close();
        String prints = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(new ScriptCase(expected.script(), process.waitFor(), prints)).isEqualTo(expected);
    }

    /** Whatever a script does, it comes to an end, and it does not need much memory. */
    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', value = {"while :; do :; done", "f() { f; }; f",
            "x=a; while :; do x=$x$x; done", "f() { f | f; }; f", "while :; do echo a; done",
            "x=$(while :; do echo a; done)",
            "seq 1 1000000000", "for i in $(seq 1 1000000000); do :; done", "while :; do touch /tmp/a$((i+=1)); done",
            "eval \"$(printf '(%.0s' $(seq 1 5000))\"", "x='eval \"$x\"'; eval \"$x\"", "trap 'exit' EXIT; exit",
            "echo $(($(printf '(%.0s' $(seq 1 5000))))", "cat /dev/zero", "printf '%9999s' $(seq 1 100000)"})
    void comesToAnEnd(String script) throws Exception {
        try {
            TestShell.exec(new Budget(1_000_000), script);
        } catch (LimitException e) {
            assertThat(e).hasMessageContaining("limit");
        }
    }
}

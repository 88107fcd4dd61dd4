package io.myriad.system;

import java.nio.file.Path;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The commands in {@code benchmarks} start: they are run from their sources, with the libraries of the product only. */
class BenchmarkCommandsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource("store, --rounds")
    void rejectAValueThatIsNoNumber(String command, String option) throws Exception {
        new MyriadCommand(directory).run("build");

        Program.Output output = new Program(MyriadCommand.checkout().resolve("tests/benchmarks").resolve(command),
                directory,
                MyriadCommand.TRAINING).call(option, "many");

        assertThat(output.exitCode()).as(output.err()).isEqualTo(2);
        assertThat(output.err()).contains(command + ": " + option);
    }
}

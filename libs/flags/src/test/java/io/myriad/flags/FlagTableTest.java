package io.myriad.flags;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class FlagTableTest {
    private static final FlagTable TABLE = FlagTable.of(FlagTableTest.class, "server", "Serves.");

    @Test
    void hasDefaults() {
        Flags flags = TABLE.parse();
        assertThat(flags.values()).containsEntry("port", 80L);
        assertThat(flags.values()).containsEntry("name", "");
        assertThat(flags.values()).containsEntry("hosts", List.of("a", "b"));
        assertThat(flags.values()).containsEntry("issuer", List.of());
        assertThat(flags.values()).containsEntry("patience", Duration.ofMinutes(1));
        assertThat(flags.values()).containsEntry("secure", true);
        assertThat(flags.isGiven("--port")).isFalse();
    }

    @Test
    void showsNoPasswordOfAUrl() {
        assertThat(TABLE.parse("--name=https://me:pw@host").shown()).containsEntry("name", "https://me:***@host");
    }

    @ParameterizedTest
    @CsvSource({"--port=1 --name=n", "--port 1 --name n", "-port=1 -name n", "--port=5 --port=1 --former-name=n",
            "--port=1 --name=n --storage-backend=etcd3 --profiling=false --lookup --storage_backend etcd3"})
    void takesEachWayToWriteAFlag(String line) {
        Flags flags = TABLE.parse(line.split(" "));
        assertThat(flags.values()).containsEntry("port", 1L);
        assertThat(flags.values()).containsEntry("name", "n");
    }

    @ParameterizedTest
    @CsvSource({"--secure,true", "--secure=T,true", "--secure=0,false", "--secure false,false",
            "--secure --port=1,true"})
    void aSwitchNeedsNoValue(String line, boolean on) {
        assertThat(TABLE.parse(line.split(" ")).values()).containsEntry("secure", on);
    }

    @ParameterizedTest
    @CsvSource({"-v=4", "-v 4", "-v4", "--v=4"})
    void verbosity(String line) {
        assertThat(TABLE.parse(line.split(" ")).values()).containsEntry("v", 4L);
    }

    @Test
    void listsAddUp() {
        Flags flags = TABLE.parse("--hosts=a,b", "--hosts", "c", "--issuer=x,y", "--issuer=z");
        assertThat(flags.values()).containsEntry("hosts", List.of("a", "b", "c"));
        assertThat(flags.values()).containsEntry("issuer", List.of("x,y", "z"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --prot=1 | unknown flag: --prot
            one | unexpected argument: one
            --port | flag needs an argument: --port
            --port=x | invalid value "x" for --port: a whole number is expected
            --port=70000 | invalid value "70000" for --port: a number from 0 to 65535 is expected
            --patience=soon | invalid value "soon" for --patience: a duration like 10m or 1.5s is expected
            --patience=-1s | invalid value "-1s" for --patience: a duration like 10m or 1.5s is expected
            --secure=maybe | invalid value "maybe" for --secure: true or false is expected
            --storage-backend=etcd2 | --storage-backend=etcd2 is not supported: there is no other
            --lookup=false | --lookup=false is not supported: always done
            """)
    void namesWhatIsWrong(String argument, String message) {
        assertThatThrownBy(() -> FlagValues.requirePort("--port", (Long) TABLE.parse(argument).values().get("port")))
                .isInstanceOf(InvalidFlagException.class).hasMessage(message);
    }

    @Test
    void variablesComeBeforeFlags() {
        List<String> variables = TABLE.variables("S_", Map.of("S_PORT", "1", "S_NAME", "", "S_FORMER_NAME", "n"));
        assertThat(variables).containsExactly("--port=1", "--former-name=n");
    }

    @Test
    void theHelpSaysWhatEachDoes() {
        assertThat(TABLE.usage().lines().map(line -> line.replaceAll(" {2,}", "  "))).containsExactly("Serves.", "",
                "Usage:", "  server [flags]", "", "Serving:", "", "  --port int  port to listen on (default 80)",
                "  --name string  name of the server", "  --hosts strings  names that are served (default [a,b])",
                "  --issuer stringArray  who is trusted", "  --patience duration  how long to wait (default 1m0s)",
                "  --secure  whether TLS is spoken (default true)", "", "Storage:", "",
                "  --storage-backend string  [only etcd3] there is no other",
                "  --profiling  [no effect] nothing is profiled (default true)",
                "  --lookup  [default only] always done (default true)", "  -v, --v Level  verbosity (default 0)");
    }
}

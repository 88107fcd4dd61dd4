package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.LimitException;
import io.myriad.interpreter.shell.TestShell;
import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** What clients upload to a container: archives, also compressed or in Base64. */
class TarFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        for (String script : List.of("tar -xmf - -C /tmp; tar cf - /tmp", "tar xz", "base64 -d")) {
            try {
                assertThat(TestShell.exec(new Budget(2_000_000), input, script)).isBetween(0, 1);
            } catch (LimitException e) {
                assertThat(e).hasMessageContaining("limit");
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Override
    protected List<String> examples() {
        return List.of(archive("a"), archive("../a/b"), archive("a/".repeat(1_500) + "b"), archive("."), "YQ==\n", "Y",
                "=");
    }

    private static String archive(String name) {
        return new String(TarArchives.of(List.of(Map.entry("d", FileEntry.directory(0)),
                Map.entry(name, FileEntry.file("content", 0)))), StandardCharsets.US_ASCII);
    }
}

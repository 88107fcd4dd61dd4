package io.myriad.interpreter.shell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/** A script of {@code scripts.cases}, with the exit code and the output that it has in dash. */
public record ScriptCase(String script, int exitCode, String prints) {
    public static Stream<ScriptCase> all() throws IOException {
        try (InputStream file = ScriptCase.class.getResourceAsStream("scripts.cases")) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(text.split("(?m)^#### exit code ")).skip(1).map(one -> {
                String[] parts = one.split("\n#### prints\n", 2);
                String[] begin = parts[0].split("\n", 2);
                return new ScriptCase(begin[1], Integer.parseInt(begin[0]),
                        parts[1].replace("\n#### without a new line\n", ""));
            });
        }
    }
}

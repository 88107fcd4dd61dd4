package io.myriad.dist;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The Docker build context, and the launcher's check for changed sources, each list the modules that a build is made from. */
final class SourceListsTest {
    private static final Path CHECKOUT = Path.of("..");

    private static List<String> matches(String file, String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(Files.readString(CHECKOUT.resolve(file))).results()
                .map(result -> result.group(1)).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            .dockerignore (?m)^!(.+)/src/main$
            dist/checkout.sh \\$root"?/(\\S+)/src/main
            """)
    void namesEveryModuleOfTheBuild(String file, String pattern) throws IOException {
        List<String> modules = matches("pom.xml", "<module>(.+)</module>").stream()
                .takeWhile(module -> !module.equals("dist")).filter(module -> !module.startsWith("tests/")).toList();
        String glob = "glob:{" + String.join(",", matches(file, pattern)) + "}";

        assertThat(modules).contains("command/cli").map(Path::of)
                .allMatch(FileSystems.getDefault().getPathMatcher(glob)::matches, glob);
    }
}

package io.myriad.apiserver.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A line of a table with the verdicts of kube-apiserver: {@code COLUMN | COLUMN ... => VERDICT}. Empty lines and those
 * that start with {@code #} are comments.
 */
public record RecordedCase(String input, String verdict) {
    private static final String ARROW = " =>";

    /** Finds the verdict on a case. */
    public interface Judge {
        String verdict(RecordedCase one) throws Exception;
    }

    /** The text of a resource beside a class. */
    public static String resource(Class<?> beside, String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The cases of a table. */
    public static List<RecordedCase> read(Class<?> beside, String table) throws IOException {
        return resource(beside, table).lines().filter(RecordedCase::isCase).map(RecordedCase::parse).toList();
    }

    /** Asks the real program, and writes the table with its verdicts to {@code target}; fails if that differs. */
    public static void record(Class<?> beside, String table, Judge real) throws Exception {
        List<String> known = resource(beside, table).lines().toList();
        List<String> recorded = new ArrayList<>();
        for (String line : known) {
            recorded.add(isCase(line) ? parse(line).input + ARROW + " " + real.verdict(parse(line)) : line);
        }
        Path file = Files.write(Files.createDirectories(Path.of("target")).resolve(table), recorded);
        assertThat(recorded).as("the verdicts in %s, to be copied over the resource", file).isEqualTo(known);
    }

    private static boolean isCase(String line) {
        return !line.isBlank() && !line.startsWith("#");
    }

    private static RecordedCase parse(String line) {
        String[] parts = line.split(ARROW, 2);
        return new RecordedCase(parts[0], parts.length > 1 ? parts[1].strip() : "");
    }

    public List<String> columns() {
        return Stream.of(input.split(" \\|(?= )", -1)).map(String::strip).toList();
    }

    @Override
    public String toString() {
        return input;
    }
}

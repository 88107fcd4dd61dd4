package io.myriad.check.launch;

import java.util.List;
import java.util.stream.Stream;

import io.myriad.terminal.UserError;

/** The unknowns that the user accepts, each as {@code KIND} or {@code KIND=NAME}. */
public record Assumptions(List<String> values) {
    public Assumptions {
        for (String value : values) {
            if (!kinds().contains(value.split("=", 2)[0])) {
                throw new UserError("--assume: '" + value + "' must be one of " + String.join(", ", kinds()));
            }
            if (value.strip().endsWith("=")) {
                throw new UserError("--assume: '" + value + "' lacks a name; the report shows it for each unknown");
            }
        }
    }

    public static List<String> kinds() {
        return Stream.of(Unknown.Kind.values()).filter(kind -> kind != Unknown.Kind.NO_RESULT).map(Unknown.Kind::text)
                .toList();
    }

    public boolean accepts(Unknown unknown) {
        return values.contains(unknown.kind().text()) || unknown.assumption().filter(values::contains).isPresent();
    }
}

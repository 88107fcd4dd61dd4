package io.myriad.check.launch;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.terminal.UserError;

/** The checks, in the order of the report. */
public enum Check {
    SETTLES, PERMISSIONS, CLEANS_UP, SCALES, SURVIVES_CRASHES, SURVIVES_STALE_CACHE;

    /** Returns its name in flags and reports. */
    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static List<String> names() {
        return Stream.of(values()).map(Check::text).toList();
    }

    /** Returns the named checks, or all if none is named, without the skipped ones. */
    public static Set<Check> select(List<String> only, List<String> skip) {
        Set<Check> checks = new HashSet<>((only.isEmpty() ? names() : only).stream().map(Check::of).toList());
        skip.stream().map(Check::of).forEach(checks::remove);
        if (checks.isEmpty()) {
            throw new UserError("all selected checks are skipped; leave at least one to run");
        }
        return checks;
    }

    private static Check of(String text) {
        return Stream.of(values()).filter(check -> check.text().equals(text)).findFirst().orElseThrow(
                () -> new UserError("unknown check '" + text + "'; the checks are " + String.join(", ", names())));
    }
}

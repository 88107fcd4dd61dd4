package io.myriad.terminal;

import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonValue;

/** A command's answer, the best first. */
public enum Verdict {
    SAFE(0), INCONCLUSIVE(3), PROBLEMS(2);

    private final int exitCode;

    Verdict(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }

    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}

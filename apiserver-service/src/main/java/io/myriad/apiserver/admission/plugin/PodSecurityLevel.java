package io.myriad.apiserver.admission.plugin;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/** The levels of the pod security standards, from least to most restrictive. */
enum PodSecurityLevel {
    PRIVILEGED, BASELINE, RESTRICTED;

    /** Parses a label value. Returns null if it is not a valid level. */
    static @Nullable PodSecurityLevel parse(String text) {
        for (PodSecurityLevel level : values()) {
            if (level.shown().equals(text)) {
                return level;
            }
        }
        return null;
    }

    String shown() {
        return name().toLowerCase(Locale.ROOT);
    }
}

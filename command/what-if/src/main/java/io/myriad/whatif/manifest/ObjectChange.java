package io.myriad.whatif.manifest;

import java.util.List;
import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.analysis.Workload;

/**
 * What a manifest has done to the copy.
 *
 * @param place its file and line
 * @param cause why it was refused or not applied; otherwise empty
 * @param possiblyRemoved the fields that were removed from the copy although they may stay in the real cluster
 */
public record ObjectChange(Workload object, String place, Result result, String cause, List<String> possiblyRemoved) {
    /** The effect of a manifest, the most important first. */
    public enum Result {
        REFUSED,
        /** It cannot be applied to the copy, so its effect is unknown. */
        NOT_APPLIED,
        CREATED,
        CHANGED,
        DELETED,
        /** It is a hook that this deployment does not run, or a definition that Helm does not upgrade. */
        SKIPPED,
        UNCHANGED;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the file, the line, the kind and the name. */
    public String description() {
        return (place + ": " + object.kind() + " " + object.name()).strip();
    }
}

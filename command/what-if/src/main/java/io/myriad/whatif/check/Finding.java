package io.myriad.whatif.check;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.throwaway.Place;
import io.myriad.throwaway.findings.Acceptance;

/**
 * One thing that is wrong or unknown. Its components are the fields of the JSON output.
 *
 * @param object the kind and the name, as in {@code Deployment shop/web}; empty if it concerns no single object
 * @param resolution the way out; for an accepted finding, the reason for accepting it
 * @param runs the runs in which it occurs
 * @param signature what distinguishes it from another finding with the same code and object
 */
public record Finding(Severity severity, Code code, String object, Place place, String cause, String resolution,
        List<String> runs, @JsonIgnore String signature) {
    /** The weight of a finding, the heaviest first. */
    public enum Severity {
        PROBLEM, UNKNOWN, WARNING, ACCEPTED;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Creates a finding with the usual way out, which is distinguished by its cause. */
    public Finding(Severity severity, Code code, String object, Place place, String cause) {
        this(severity, code, object, place, cause, code.resolution(), List.of(), cause);
    }

    /** Returns what is equal in two findings of the same fault. */
    List<Object> identity() {
        return List.of(code, object, signature);
    }

    Acceptance.Subject subject() {
        return new Acceptance.Subject(code.text(), object, cause);
    }

    /** Returns this finding about an object that has placeholders, which may be the cause of a problem. */
    public Finding withGuessedValues() {
        return severity == Severity.PROBLEM && Set.of(Code.REFUSED, Code.HELM_FAILED, Code.PENDING).contains(code)
                ? as(Severity.UNKNOWN).explained(cause + " (with placeholders for values that only the cluster has)",
                        resolution)
                : this;
    }

    Finding signed(String newSignature) {
        return new Finding(severity, code, object, place, cause, resolution, runs, newSignature);
    }

    Finding explained(String newCause, String newResolution) {
        return new Finding(severity, code, object, place, newCause, newResolution, runs, signature);
    }

    Finding as(Severity newSeverity) {
        return new Finding(newSeverity, code, object, place, cause, resolution, runs, signature);
    }

    Finding in(List<String> newRuns) {
        return new Finding(severity, code, object, place, cause, resolution, newRuns, signature);
    }
}

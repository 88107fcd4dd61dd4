package io.myriad.whatif.verdict;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.terminal.UserError;

/**
 * Something that bears on the change, and that was not read or is not simulated.
 *
 * @param assumed whether {@code --assume} accepts it
 */
@JsonPropertyOrder({"kind", "message", "subjects", "resolution", "assumed"})
public record Unknown(Kind kind, @JsonIgnore Remark remark, boolean assumed) {
    @JsonProperty
    public String message() {
        return remark.toString();
    }

    /** Returns the webhooks or objects that it is about, each of which {@code --assume} can name. */
    @JsonProperty
    public List<String> subjects() {
        return remark.subjects();
    }

    /** Returns what would make it known. */
    @JsonProperty
    public String resolution() {
        return kind.resolution;
    }

    /** All kinds of unknowns, with what resolves them. */
    public enum Kind {
        FORBIDDEN("use a context that may list these resources in all namespaces"),
        ABSENT("pass a context to --from, or add these resources to the dump with 'kubectl get RESOURCE -A -o json > DUMP/RESOURCE.json'"),
        LEFT_OUT("correct these objects or files, or create the dump again"),
        PLACEHOLDERS(
                "check that these objects exist, and include them in the dump or use a context that may list them"),
        LAST_APPLIED(
                "pass a context or the previous manifests to --from, or add --show-managed-fields to the kubectl commands of the dump"),
        CONTROLLERS("check what these controllers do in this situation"),
        WEBHOOKS("check what they do, with kubectl apply --dry-run=server on the real cluster"),
        UNHEALTHY("repair the failing pods first"),
        PLACEMENT("use the strategy Recreate, or keep these pods on one node with an affinity"),
        UNSETTLED("raise --wait, or inspect the copy with 'myriad create cluster --from'");

        private final String resolution;

        Kind(String resolution) {
            this.resolution = resolution;
        }

        /** Parses a value of {@code --assume}. */
        public static Kind of(String text) {
            return Stream.of(values()).filter(kind -> kind.text().equals(text)).findFirst()
                    .orElseThrow(() -> new UserError("--assume: '" + text + "' must be one of "
                            + Stream.of(values()).map(Kind::text).collect(Collectors.joining(", "))));
        }

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}

package io.myriad.hollow.preflight;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.model.simulation.Imported;

/**
 * What the checks need to know of a ConfigMap, Secret or claim. No value is retained.
 *
 * @param all the keys of its data; for a claim, the volume modes in which it can be used
 * @param binary the keys of a ConfigMap's {@code binaryData}, which variables cannot refer to
 * @param unfit the keys whose values no process can have as a variable
 */
public record ObjectKeys(Set<String> all, Set<String> binary, Set<String> unfit) {
    public static final String BLOCK = "Block";
    public static final String FILE_SYSTEM = "Filesystem";

    /** Returns the keys of ordinary values. */
    public static ObjectKeys of(String... keys) {
        return new ObjectKeys(Set.of(keys), Set.of(), Set.of());
    }

    /** Reads a claim. The mode of one that stands in for that of an imported cluster is unknown. */
    public static ObjectKeys ofClaim(JsonNode claim) {
        return claim.path("metadata").path("labels").has(Imported.PLACEHOLDER_LABEL)
                ? of(BLOCK, FILE_SYSTEM)
                : of(claim.path("spec").path("volumeMode").asString(FILE_SYSTEM));
    }

    /** Reads a ConfigMap, or a Secret, whose values are encoded. */
    public static ObjectKeys ofData(JsonNode object, boolean encoded) {
        Set<String> binary = Set.copyOf(object.path("binaryData").propertyNames());
        Set<String> all = new HashSet<>(binary);
        Set<String> unfit = new HashSet<>();
        object.path("data").forEachEntry((key, stored) -> {
            String value = encoded
                    ? new String(Base64.getDecoder().decode(stored.asString("")), StandardCharsets.UTF_8)
                    : stored.asString("");
            all.add(key);
            if (value.indexOf(0) >= 0 || value.length() >= ContainerChecks.ARGUMENT_BYTES_MAX) {
                unfit.add(key);
            }
        });
        return new ObjectKeys(Set.copyOf(all), binary, Set.copyOf(unfit));
    }
}

package io.myriad.hollow.model;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.PodInputs;

/**
 * The commands, exec probes and hooks of a pod, with all inputs that determine their outcome. Creating an instance runs
 * nothing.
 *
 * @param key the cache key, equal for pods of one namespace whose commands have the same inputs
 * @param inputs see {@link PodInputs#of}
 * @param individual whether the commands are run for one pod, whose name and referenced objects they may read
 */
public record PodCommands(String key, String inputs, boolean individual) {
    /** Those of a pod that has nothing to interpret, for checking the values of its variables. */
    public static final PodCommands NONE = new PodCommands("none", "{}", false);

    /** Returns the commands of a pod, or null if there is nothing to interpret. */
    static @Nullable PodCommands of(JsonNode pod) {
        String inputs = PodInputs.of(pod);
        return inputs == null
                ? null
                : new PodCommands(Digest.of(pod.path("metadata").path("namespace").asString("") + inputs), inputs,
                        false);
    }

    public PodCommands forPod(String uid) {
        return new PodCommands(key + '/' + uid, inputs, true);
    }
}

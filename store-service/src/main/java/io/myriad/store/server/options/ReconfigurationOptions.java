package io.myriad.store.server.options;

import io.myriad.flags.Flags;

/**
 * Which changes of the members are allowed.
 *
 * @param strict whether those are refused that could cost the quorum
 * @param maxLearners how many members without a vote there may be
 */
public record ReconfigurationOptions(boolean strict, int maxLearners) {
    static ReconfigurationOptions of(Flags flags) {
        return new ReconfigurationOptions(flags.isOn("--strict-reconfig-check"),
                flags.integer("--max-learners", 1, Integer.MAX_VALUE));
    }
}

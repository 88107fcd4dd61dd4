package io.myriad.store.server.options;

/**
 * Restrictions on membership changes.
 *
 * @param strict whether to reject changes that could cost the cluster its quorum
 * @param maxLearners maximum number of learners
 */
public record ReconfigurationOptions(boolean strict, int maxLearners) {}

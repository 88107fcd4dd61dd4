package io.myriad.store.server.options;

/**
 * Which changes of the members are allowed.
 *
 * @param strict whether those are refused that could cost the quorum
 * @param maxLearners how many members without a vote there may be
 */
public record ReconfigurationOptions(boolean strict, int maxLearners) {}

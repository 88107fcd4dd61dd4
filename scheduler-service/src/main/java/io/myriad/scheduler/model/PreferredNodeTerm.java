package io.myriad.scheduler.model;

import io.myriad.api.selector.NodeTerm;

/**
 * A preferred node affinity term.
 *
 * @param weight 1 to 100
 */
public record PreferredNodeTerm(int weight, NodeTerm term) {}

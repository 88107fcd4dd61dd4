package io.myriad.cli.whatif;

import io.myriad.analysis.ClusterSnapshot;

/** The findings of a scenario, and the states of the cluster that they compare. */
public record Outcome(Findings findings, ClusterSnapshot before, ClusterSnapshot after) {}

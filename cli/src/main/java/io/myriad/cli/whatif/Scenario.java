package io.myriad.cli.whatif;

import java.util.List;
import java.util.Map;

import io.myriad.model.pool.NodePool;

/**
 * The change to simulate. Lists of strings are node selectors.
 *
 * @param addNodes the number of new nodes by pool
 * @param pools the definitions of pools that the cluster need not have
 * @param poolLabels the labels that name a node's pool
 * @param fitPools the pools in which the search for enough capacity may add nodes; empty for all
 */
public record Scenario(List<String> lose, List<String> remove, List<String> drain, Map<String, Integer> addNodes,
        Manifests apply, List<NodePool> pools, List<String> poolLabels, List<String> fitPools) {}

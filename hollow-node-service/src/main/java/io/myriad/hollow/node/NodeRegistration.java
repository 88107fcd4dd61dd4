package io.myriad.hollow.node;

import java.util.function.Consumer;

import tools.jackson.databind.node.ObjectNode;

/**
 * A Node that the simulator creates at startup unless it exists.
 *
 * @param index its index in the default pool, which determines its addresses; -1 for a node of another pool
 * @param setsVersion whether its pool sets the kubelet version
 * @param shape edits the default manifest. Addresses, conditions and other missing parts are added afterwards.
 */
public record NodeRegistration(String name, int index, boolean setsVersion, Consumer<ObjectNode> shape) {}

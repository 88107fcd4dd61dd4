package io.myriad.hollow.node;

import java.util.function.Consumer;

import tools.jackson.databind.node.ObjectNode;

/**
 * A Node that the simulator creates at startup unless it exists.
 *
 * @param index its index in the default pool, which determines its addresses; -1 for a node of another pool
 * @param shape edits the default manifest. Addresses, conditions and other missing parts are added afterwards.
 */
public record NodeRegistration(String name, int index, Consumer<ObjectNode> shape) {}

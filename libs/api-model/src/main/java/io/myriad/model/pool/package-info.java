/**
 * Pools of simulated nodes: their format, which the command line and the simulator share, and the Nodes and
 * ResourceSlices that they stand for.
 */
@NullMarked
package io.myriad.model.pool;

import org.jspecify.annotations.NullMarked;

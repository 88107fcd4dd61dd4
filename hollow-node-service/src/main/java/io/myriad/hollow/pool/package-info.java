/** Keeps the Nodes and ResourceSlices of a cluster in line with the definitions of its pools. */
@NullMarked
package io.myriad.hollow.pool;

import org.jspecify.annotations.NullMarked;

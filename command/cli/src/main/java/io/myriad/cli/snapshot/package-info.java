/**
 * The commands that save and restore snapshots: archives of a store's data with the keys and settings of its cluster.
 */
@NullMarked
package io.myriad.cli.snapshot;

import org.jspecify.annotations.NullMarked;

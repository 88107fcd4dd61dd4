/** Steps on the keys of a running installation that rotations, restores and clones have in common. */
@NullMarked
package io.myriad.cli.keys;

import org.jspecify.annotations.NullMarked;

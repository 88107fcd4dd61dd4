/** The commands that scale, fail and recover simulated nodes. */
@NullMarked
package io.myriad.cli.nodes;

import org.jspecify.annotations.NullMarked;

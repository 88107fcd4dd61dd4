/** Applies a change to a throwaway copy of a cluster, waits until it has settled, and reports the result. */
@NullMarked
package io.myriad.cli.whatif;

import org.jspecify.annotations.NullMarked;

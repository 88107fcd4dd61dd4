/** Runs a copy of a cluster in this process, and changes it through its API. */
@NullMarked
package io.myriad.whatif.copy;

import org.jspecify.annotations.NullMarked;

/** The cluster as it was read, and what follows from its objects alone. No I/O. */
@NullMarked
package io.myriad.whatif.source;

import org.jspecify.annotations.NullMarked;

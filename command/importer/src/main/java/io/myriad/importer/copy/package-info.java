/** Turns another cluster's objects into those of a safe and consistent copy. No I/O. */
@NullMarked
package io.myriad.importer.copy;

import org.jspecify.annotations.NullMarked;

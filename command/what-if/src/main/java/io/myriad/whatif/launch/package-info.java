/**
 * What the command passes to the program of {@code what-if}, and what it gets back. This package also runs in the
 * command, whose class path does not have the services.
 */
@NullMarked
package io.myriad.whatif.launch;

import org.jspecify.annotations.NullMarked;

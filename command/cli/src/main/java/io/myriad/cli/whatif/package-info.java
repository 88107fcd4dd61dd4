/** What the command passes to the program of {@code what-if}, and what it gets back. */
@NullMarked
package io.myriad.cli.whatif;

import org.jspecify.annotations.NullMarked;

/** The checks: each chooses its runs, and judges them. */
@NullMarked
package io.myriad.check.checks;

import org.jspecify.annotations.NullMarked;

/** Judges the result of a change: problems, unknowns, warnings and the verdict. No I/O. */
@NullMarked
package io.myriad.whatif.verdict;

import org.jspecify.annotations.NullMarked;

/** The program behind {@code myriad what-if}: reads a cluster, rehearses a change on copies of it, and writes the report. */
@NullMarked
package io.myriad.whatif;

import org.jspecify.annotations.NullMarked;

/** Runs the operator through a scenario, records its requests, and injects faults. */
@NullMarked
package io.myriad.check.run;

import org.jspecify.annotations.NullMarked;

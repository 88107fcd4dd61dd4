/** The main class of the load generator, the table of loads, and the loads that no other package needs. */
@NullMarked
package io.myriad.bench.load;

import org.jspecify.annotations.NullMarked;

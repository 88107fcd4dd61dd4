/** Storms of requests from many agents, and their effect on the other users of a cluster. */
@NullMarked
package io.myriad.bench.storm;

import org.jspecify.annotations.NullMarked;

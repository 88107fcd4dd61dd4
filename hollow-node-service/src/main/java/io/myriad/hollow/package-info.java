/** The service that runs the simulated nodes: configuration, wiring and API access. */
@NullMarked
package io.myriad.hollow;

import org.jspecify.annotations.NullMarked;

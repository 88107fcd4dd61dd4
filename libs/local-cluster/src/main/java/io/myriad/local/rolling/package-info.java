/** The rolling restart and the wait for readiness, for any installation that can restart a replica and read its Actuator. */
@NullMarked
package io.myriad.local.rolling;

import org.jspecify.annotations.NullMarked;

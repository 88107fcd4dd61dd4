/** Timers and arithmetic on times for the thread that drives all simulated kubelets. Time is a parameter. */
@NullMarked
package io.myriad.hollow.time;

import org.jspecify.annotations.NullMarked;

/** KWOK's {@code Stage} resources, which drive the lifecycle of pods and nodes instead of the simulated kubelets. */
@NullMarked
package io.myriad.hollow.stage;

import org.jspecify.annotations.NullMarked;

/** The resource usage of simulated pods, which the metrics API and the simulated kubelets must report alike. */
@NullMarked
package io.myriad.model.simulation;

import org.jspecify.annotations.NullMarked;

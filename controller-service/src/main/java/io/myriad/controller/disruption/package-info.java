/** Maintains the status of PodDisruptionBudgets, which the Eviction API uses to admit evictions. */
@NullMarked
package io.myriad.controller.disruption;

import org.jspecify.annotations.NullMarked;

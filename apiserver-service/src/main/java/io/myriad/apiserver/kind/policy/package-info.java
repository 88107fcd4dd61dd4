/** The kinds of the API group {@code policy}: PodDisruptionBudgets. */
@NullMarked
package io.myriad.apiserver.kind.policy;

import org.jspecify.annotations.NullMarked;

/** The kinds of the API group {@code scheduling.k8s.io}: PriorityClasses. */
@NullMarked
package io.myriad.apiserver.kind.scheduling;

import org.jspecify.annotations.NullMarked;

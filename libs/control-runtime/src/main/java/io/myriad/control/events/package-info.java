/** Records Kubernetes Events: correlates, aggregates and sends them in the background. */
@NullMarked
package io.myriad.control.events;

import org.jspecify.annotations.NullMarked;

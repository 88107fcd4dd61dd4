/** The kinds of the API group {@code autoscaling}: HorizontalPodAutoscalers. */
@NullMarked
package io.myriad.apiserver.kind.autoscaling;

import org.jspecify.annotations.NullMarked;

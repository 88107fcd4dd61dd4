/**
 * API Priority and Fairness: decides which requests execute, wait or are rejected.
 * {@link io.myriad.apiserver.flowcontrol.FlowControl} assigns each request to a priority level, whose seats are shared
 * fairly among its flows. Independent of HTTP.
 */
@NullMarked
package io.myriad.apiserver.flowcontrol;

import org.jspecify.annotations.NullMarked;

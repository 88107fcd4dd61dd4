/**
 * The scheduling queue: active, backoff and unschedulable pods, and the events that make a pod schedulable again.
 * Single-threaded; time is a parameter.
 */
@NullMarked
package io.myriad.scheduler.queue;

import org.jspecify.annotations.NullMarked;

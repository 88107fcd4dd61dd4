/**
 * Reads {@code KubeSchedulerConfiguration}: strict decoding, upstream's defaults and validation, and conversion to the
 * core's profiles.
 */
@NullMarked
package io.myriad.scheduler.config;

import org.jspecify.annotations.NullMarked;

/**
 * Metrics that all services have in common: process and JVM metrics, and a text format compatible with that of
 * upstream's components, so that dashboards and rules made for them work. All other metrics are defined by the
 * services. Markers for log messages are here too, since every service and their API client may use this module.
 */
@NullMarked
package io.myriad.metrics;

import org.jspecify.annotations.NullMarked;

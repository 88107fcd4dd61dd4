/**
 * The metrics that all services have in common, the catalog of help texts, and a text format compatible with that of
 * upstream's components, so that their dashboards and rules work. The services define all other metrics.
 */
@NullMarked
package io.myriad.metrics;

import org.jspecify.annotations.NullMarked;

/** The statistics and metrics that each simulated kubelet serves about its node, pods and containers. */
@NullMarked
package io.myriad.hollow.stats;

import org.jspecify.annotations.NullMarked;

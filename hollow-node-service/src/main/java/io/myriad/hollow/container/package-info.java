/**
 * The life of a pod's containers: their order, launch, probes, hooks, exits and restarts. They reach their pod only
 * through a {@link io.myriad.hollow.container.SyncPass}.
 */
@NullMarked
package io.myriad.hollow.container;

import org.jspecify.annotations.NullMarked;

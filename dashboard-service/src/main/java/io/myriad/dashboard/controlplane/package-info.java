/** Polls the replicas of the control plane for their health, roles and load. */
@NullMarked
package io.myriad.dashboard.controlplane;

import org.jspecify.annotations.NullMarked;

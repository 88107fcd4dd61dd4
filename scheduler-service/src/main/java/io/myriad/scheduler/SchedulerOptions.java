package io.myriad.scheduler;

import io.myriad.api.version.Features;
import io.myriad.control.election.LeaderElection;
import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.scheduler.config.Scheduling;

/**
 * The validated settings of the scheduler.
 *
 * @param features the emulated version and its feature gates
 * @param serving the secure port; 0 disables it
 */
public record SchedulerOptions(Features features, ClientConnection api, Scheduling scheduling, LeaderElection election,
        Serving serving) {}

package io.myriad.dashboard.controlplane;

import java.util.List;

import tools.jackson.databind.JsonNode;

/** A source of the replicas' state. */
public interface Probe {
    /**
     * The state of a replica at one time.
     *
     * @param problem why it is not ready, or empty
     * @param detail the Actuator's {@code raft} of a store or {@code clients} of an API server; otherwise missing
     */
    record Reading(String service, String name, String role, String problem, JsonNode detail) {}

    /** Reads all replicas. Blocks for a bounded time, and reports failures in the readings. */
    List<Reading> read();
}

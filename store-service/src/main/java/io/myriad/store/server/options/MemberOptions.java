package io.myriad.store.server.options;

import java.time.Duration;

import io.myriad.store.raft.ReplicationOptions;

/**
 * How a member works.
 *
 * @param raft how its log is replicated and kept
 * @param reconfiguration which changes of the members are allowed
 * @param requests how large requests may be
 * @param space how much it may store
 * @param compaction what history it keeps
 * @param leases how leases end
 * @param tokens what clients get for their passwords
 * @param clientCertificates whether certificates of clients are checked, so that they say who a client is
 * @param corruptionChecks when the members compare what they have
 * @param progressInterval how often idle watchers are told the revision
 */
public record MemberOptions(ReplicationOptions raft, ReconfigurationOptions reconfiguration, RequestLimits requests,
        SpaceOptions space, CompactionOptions compaction, LeaseOptions leases, TokenSettings tokens,
        boolean clientCertificates, CorruptionChecks corruptionChecks, Duration progressInterval) {}

package io.myriad.store.server.options;

import java.time.Duration;

import io.myriad.store.raft.ReplicationOptions;

/**
 * The options of a member.
 *
 * @param raft replication and retention of the Raft log
 * @param reconfiguration restrictions on membership changes
 * @param requests request size limits
 * @param space storage quota and memory limits
 * @param compaction compaction of history
 * @param leases lease checkpoints and revocation
 * @param tokens the type and lifetime of auth tokens
 * @param clientCertificates whether client certificates are verified and can identify users
 * @param corruptionChecks when the members compare their data
 * @param progressInterval interval of progress notifications to idle watchers
 */
public record MemberOptions(ReplicationOptions raft, ReconfigurationOptions reconfiguration, RequestLimits requests,
        SpaceOptions space, CompactionOptions compaction, LeaseOptions leases, TokenSettings tokens,
        boolean clientCertificates, CorruptionChecks corruptionChecks, Duration progressInterval) {}

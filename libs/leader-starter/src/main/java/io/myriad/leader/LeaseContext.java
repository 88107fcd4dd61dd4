package io.myriad.leader;

import java.util.LinkedHashMap;
import java.util.Map;

import org.springframework.integration.leader.Context;

import io.myriad.control.election.Leadership;

/** Spring Integration's leadership context, backed by the Lease. Every call reflects the current state. */
public final class LeaseContext implements Context {
    /** What Spring Cloud Kubernetes reports if no leader is known. */
    private static final String UNKNOWN = "Unknown";

    private final Leadership leadership;
    private final String role;

    public LeaseContext(Leadership leadership, String role) {
        this.leadership = leadership;
        this.role = role;
    }

    @Override
    public boolean isLeader() { return leadership.isLeader(); }

    @Override
    public String getRole() { return role; }

    /** The host name of this replica, which in a pod is the pod's name. */
    public String candidateId() {
        return hostOf(leadership.identity());
    }

    /** The details for info and health. The first three keys are those of Spring Cloud Kubernetes. */
    Map<String, Object> details() {
        boolean leader = leadership.isLeader();
        String holder = leader ? leadership.identity() : otherHolder();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("leaderId", holder.isEmpty() ? UNKNOWN : hostOf(holder));
        details.put("role", role);
        details.put("isLeader", leader);
        details.put("identity", leadership.identity());
        details.put("holderIdentity", holder);
        details.put("lease", leadership.leaseName());
        return details;
    }

    /** After a pause beyond the renew deadline, the last observed holder is still this replica, and is out of date. */
    private String otherHolder() {
        String holder = leadership.holder();
        return holder.equals(leadership.identity()) ? "" : holder;
    }

    /** Holder identities have the form {@code HOST_UUID}, in Myriad as in upstream's components. */
    private static String hostOf(String identity) {
        int separator = identity.lastIndexOf('_');
        return separator < 0 ? identity : identity.substring(0, separator);
    }
}

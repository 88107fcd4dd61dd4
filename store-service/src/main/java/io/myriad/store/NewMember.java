package io.myriad.store;

import java.util.List;

import io.myriad.store.api.peer.ClusterView;
import io.myriad.store.raft.Member;
import io.myriad.store.state.DataFormat;
import io.myriad.store.state.Membership;

/**
 * A member that is about to get a data directory.
 *
 * @param members all members of its cluster
 */
record NewMember(Identity identity, List<Member> members) {

    /** Returns an initial member of a new cluster, which has no version to roll back to. */
    static NewMember initial(long id, List<Member> members) {
        return new NewMember(new Identity(Member.clusterId(members), id, false, DataFormat.LATEST), members);
    }

    /** Returns a member of a running cluster. It uses the cluster's format, so that it can be rolled back with it. */
    static NewMember added(long id, ClusterView cluster, List<io.myriad.store.api.Member> members) {
        int format = cluster.getFormat() == 0 ? DataFormat.COMPRESSION : cluster.getFormat();
        return new NewMember(new Identity(cluster.getHeader().getClusterId(), id, true, format),
                members.stream().map(Member::of).toList());
    }

    Membership membership() {
        return Membership.UNKNOWN.begin(members.stream().map(Member::unstarted).toList());
    }
}

package io.myriad.cli.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.StoreClient;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.Pki;
import io.myriad.store.api.Member;
import io.myriad.store.api.StatusResponse;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Removes members from the store, one at a time, while they still run and vote. */
record MemberRemoval(Installation installation, Pki pki, Progress progress, Duration limit) {
    /** Returns when the store has no members but those with these names. */
    void keepOnly(List<String> kept) throws IOException, InterruptedException {
        List<Installation.Instance> instances = StoreClient.members(installation);
        if (instances.stream().allMatch(instance -> kept.contains(instance.name()))) {
            return;
        }
        // The remaining members must form a quorum by themselves.
        for (Installation.Instance instance : instances.stream().filter(one -> kept.contains(one.name())).toList()) {
            Polling.until(instance.name() + " is not ready", limit,
                    () -> installation.actuator(instance, "health/readiness", "application/json").length > 0);
        }
        try (StoreClient store = StoreClient.connect(installation, instances.getFirst(), pki)) {
            List<Member> members = store.memberList();
            if (members.stream().anyMatch(member -> member.getName().isEmpty())) {
                throw new UserError("a member is just joining the store; repeat the command when it has started");
            }
            for (Member member : members.stream().filter(one -> !kept.contains(one.getName())).toList()) {
                progress.step("Removing " + member.getName() + " from the store", _ -> {
                    remove(store, member, instances);
                    return "";
                });
            }
        }
    }

    private void remove(StoreClient store, Member member, List<Installation.Instance> instances)
            throws IOException, InterruptedException {
        List<Installation.Instance> own = instances.stream().filter(one -> one.name().equals(member.getName()))
                .toList();
        StatusResponse status = store.status();
        if (status.getLeader() == member.getID() && !own.isEmpty()) {
            try (StoreClient leader = StoreClient.connect(installation, own.getFirst(), pki)) {
                leader.moveLeader(status.getHeader().getMemberId());
            }
        }
        installation.expectStoreRestarts(own, "removed from the store");
        try {
            store.removeMember(member.getID());
        } catch (IOException e) {
            throw new UserError("the store keeps " + member.getName() + " (" + e.getMessage()
                    + "); repeat the command when all members are ready", e);
        }
    }
}

package io.myriad.store.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.peer.ClusterView;
import io.myriad.store.raft.Member;
import io.myriad.store.server.cluster.BootstrapRules;

/** A member without complete data, which follows the real {@link BootstrapRules} over the simulated network. */
final class SimulatedBootstrap {
    private final SimulatedMember member;
    private final SimulatedCluster cluster;
    private final Simulation simulation;
    private final Simulation.Process process;
    private final Consumer<LogDisk> begin;
    /** On disk; 0 if the data directory is not empty. */
    private long proposedId;
    private long proposedClusterId;
    private boolean responds;
    /** The ID under which this process has asked to be added. */
    private long requestedId;

    SimulatedBootstrap(SimulatedMember member, Consumer<LogDisk> begin) {
        this.member = member;
        this.cluster = member.cluster();
        this.simulation = cluster.simulation();
        this.process = new Simulation.Process(member + " without data");
        this.begin = begin;
        this.proposedId = newId();
    }

    private long newId() {
        return simulation.random.nextLong() | 1;
    }

    Simulation.Process process() {
        return process;
    }

    boolean isEmpty() { return proposedId != 0; }

    void lose(boolean everything) {
        proposedId = everything ? newId() : 0;
    }

    void start() {
        process.start();
        proposedClusterId = 0;
        requestedId = 0;
        responds = false;
        ask(0, new HashMap<>());
    }

    private static Member member(int machine, long id) {
        return new Member(id, "m" + machine, List.of("http://m" + machine + ":2380"));
    }

    private static int machineOf(List<String> urls) {
        return urls.getFirst().charAt("http://m".length()) - '0';
    }

    /** Asks one machine after the other, so that anything can happen between two answers. */
    private void ask(int machine, Map<String, ClusterView> answers) {
        if (machine == cluster.size()) {
            decide(answers);
            return;
        }
        if (machine != member.number() && reaches(machine)) {
            ClusterView view = cluster.member(machine).bootstrap().view();
            if (view != null) {
                answers.put("m" + machine, view);
            }
        }
        simulation.later(process, simulation.chance(0.03) ? simulation.millis(100, 1000) : simulation.millis(0, 10),
                () -> ask(machine + 1, answers));
    }

    private boolean reaches(int machine) {
        return cluster.network().reaches(member.number(), machine)
                && cluster.network().reaches(machine, member.number())
                && !simulation.isPaused(cluster.member(machine).process());
    }

    /** Returns this machine's answer; null for none. */
    private ClusterView view() {
        if (process.isUp()) {
            return responds ? BootstrapRules.emptyView(proposedId, proposedClusterId) : null;
        }
        if (!member.process().isUp() || member.log().voters() == null) {
            return null;
        }
        List<Long> voters = member.log().voters();
        return ClusterView.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setClusterId(member.disk().clusterId)
                        .setMemberId(member.disk().memberId))
                .addAllMembers(IntStream.range(0, voters.size()).filter(i -> voters.get(i) != 0)
                        .mapToObj(i -> member(i, voters.get(i)).unstarted()).toList())
                .build();
    }

    private void decide(Map<String, ClusterView> answers) {
        List<Member> initial = IntStream.range(0, cluster.size()).mapToObj(i -> member(i, i + 1)).toList();
        switch (BootstrapRules.decide(member(member.number(), proposedId), initial, answers)) {
            case BootstrapRules.Begin(List<Member> members) -> {
                Long[] voters = new Long[cluster.size()];
                members.forEach(each -> voters[machineOf(each.peerUrls())] = each.id());
                finish(new LogDisk(Member.clusterId(members), proposedId, List.of(voters)));
                return;
            }
            case BootstrapRules.Replace(List<ClusterView> views) -> {
                responds = false;
                if (requestedId != 0 && cluster.committedVoters().get(member.number()) == requestedId
                        && simulation.chance(0.8)) {
                    finish(new LogDisk(views.getFirst().getHeader().getClusterId(), requestedId, null));
                    return;
                }
                views.forEach(this::requestChange);
            }
            case BootstrapRules.Wait wait -> {
                proposedClusterId = wait.proposedClusterId();
                responds = isEmpty();
            }
        }
        simulation.later(process, simulation.millis(20, 100), () -> ask(0, new HashMap<>()));
    }

    /** Removes the member that the view has on this machine, or adds a new one if it has none. */
    private void requestChange(ClusterView view) {
        long listed = view.getMembersList().stream()
                .filter(each -> machineOf(each.getPeerURLsList()) == member.number())
                .mapToLong(each -> each.getID()).findFirst().orElse(0);
        long replacement = listed == 0 ? newId() : 0;
        for (SimulatedMember other : cluster.members()) {
            if (other.process().isUp() && reaches(other.number())
                    && other.log().changeVoter(member.number(), listed, replacement)) {
                requestedId = replacement;
            }
        }
    }

    private void finish(LogDisk disk) {
        simulation.trace(process, "becomes member", disk.memberId, "of cluster", disk.clusterId);
        cluster.requireOnlyCluster(disk.clusterId);
        proposedId = 0;
        process.crash();
        begin.accept(disk);
    }
}

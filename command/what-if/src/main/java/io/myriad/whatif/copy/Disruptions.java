package io.myriad.whatif.copy;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.PodInfo;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.local.client.Concurrently;
import io.myriad.whatif.change.Outage;
import io.myriad.whatif.change.Simulator;

/** Evicts pods and takes nodes away. In place of waiting for a grace period, it writes what would follow it. */
final class Disruptions {
    private static final String BUDGET_CAUSE = "DisruptionBudget";
    private static final String SEVERAL_BUDGETS = "more than one PodDisruptionBudget";
    /** The shortest grace period that leaves a pod terminating. A quota counts the pod for twice that time. */
    private static final int GRACE_SECONDS = 1;

    private final ApiClient client;
    private final WatchedCluster cluster;
    private final InstantSource clock;
    private final Set<String> stopping = ConcurrentHashMap.newKeySet();
    private Instant lastGraceEnd = Instant.MIN;

    Disruptions(ApiClient client, WatchedCluster cluster, InstantSource clock) {
        this.client = client;
        this.cluster = cluster;
        this.clock = clock;
    }

    /** Returns the UIDs of the pods that have been told to stop, or are about to be. */
    Set<String> stopping() {
        return stopping;
    }

    /** Whether quotas have stopped counting the pods that stay terminating. */
    boolean haveGracePeriodsPassed() {
        return clock.instant().isAfter(lastGraceEnd);
    }

    Map<String, Simulator.Refusal> evict(Collection<List<PodInfo>> groups) throws InterruptedException {
        groups.forEach(pods -> pods.forEach(pod -> stopping.add(pod.uid())));
        Map<String, Simulator.Refusal> refusals = new ConcurrentHashMap<>();
        Concurrently.forEach(groups, pods -> pods.forEach(pod -> {
            try {
                evict(pod);
            } catch (StatusException e) {
                if (e.status().reason() != StatusReason.NOT_FOUND && cluster.current(pod).isPresent()) {
                    refusals.put(pod.uid(), refusal(e.status()));
                    stopping.remove(pod.uid());
                }
            }
        }));
        return refusals;
    }

    /** Deletes a pod without regard to budgets. */
    void delete(PodInfo pod) {
        stopping.add(pod.uid());
        client.delete(path(pod), DeleteOptions.ofUid(pod.uid()));
        cluster.expectDeletion(pod);
    }

    private void evict(PodInfo pod) {
        ObjectNode eviction = JsonNodes.FACTORY.objectNode().put("apiVersion", "policy/v1").put("kind",
                "Eviction");
        eviction.putObject("metadata").put("name", pod.key().name());
        eviction.putObject("deleteOptions").putObject("preconditions").put("uid", pod.uid());
        if (cluster.current(pod).isPresent()) {
            client.send(ApiRequest.of("POST", path(pod).sub("eviction").text()).withBody(ApiRequest.JSON,
                    JsonWriter.write(eviction)));
            cluster.expectDeletion(pod);
        }
    }

    /** Tells a budget's refusal from conflicts, overload and other errors, which have the same status codes. */
    static Simulator.Refusal refusal(Status status) {
        Status.Details details = status.details();
        return (details == null ? Stream.<Status.Cause>empty() : details.causes().stream())
                .filter(cause -> cause.reason().equals(BUDGET_CAUSE)).findFirst()
                .map(cause -> new Simulator.Refusal(true,
                        cause.message().replaceFirst("^The disruption budget \\S+ ", "")))
                .orElse(status.message().contains(SEVERAL_BUDGETS)
                        ? new Simulator.Refusal(true, "shares a pod with another budget, which prevents its eviction")
                        : new Simulator.Refusal(false, status.message()));
    }

    void inflict(Outage outage) throws InterruptedException {
        outage.pods().forEach(pod -> stopping.add(pod.uid()));
        Concurrently.forEach(outage.removed(), name -> {
            client.delete(ApiPath.of(Resources.NODES).named(name), DeleteOptions.DEFAULT);
            cluster.expectDeletion(name);
        });
        Concurrently.forEach(outage.unreachable(), name -> {
            ApiPath node = ApiPath.of(Resources.NODES).named(name);
            cluster.expect(Resources.NODES,
                    client.patch(node.sub("status"), PatchType.STRATEGIC, Outage.nodePatch(clock.instant())));
        });
    }

    /** Deletes the pods of an outage. Their nodes must be tainted or gone, or their replacements might land there. */
    void expire(Outage outage) throws InterruptedException {
        for (Map.Entry<Outage.Fate, List<PodInfo>> pods : outage.fates().entrySet()) {
            Outage.Fate fate = pods.getKey();
            Concurrently.forEach(pods.getValue(), pod -> {
                if (fate != Outage.Fate.GONE && pod.phase() != PodInfo.Phase.ENDED) {
                    cluster.expect(Resources.PODS,
                            client.patch(path(pod).sub("status"), PatchType.STRATEGIC,
                                    Outage.podPatch(fate, clock.instant())));
                }
                if (fate != Outage.Fate.STRANDED && cluster.current(pod).isPresent()) {
                    client.delete(path(pod), DeleteOptions.DEFAULT
                            .withGracePeriodSeconds(fate == Outage.Fate.TERMINATING ? GRACE_SECONDS : 0));
                    cluster.expectDeletion(pod);
                }
            });
            if (fate == Outage.Fate.TERMINATING) {
                lastGraceEnd = clock.instant().plusSeconds(2L * GRACE_SECONDS + 1);
            }
        }
    }

    private static ApiPath path(PodInfo pod) {
        return ApiPath.of(Resources.PODS).in(pod.key().namespace()).named(pod.key().name());
    }
}

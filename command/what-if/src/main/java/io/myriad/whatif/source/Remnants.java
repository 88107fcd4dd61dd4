package io.myriad.whatif.source;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.SelectorIndex;
import io.myriad.control.client.ApiObject;
import io.myriad.importer.copy.Key;

/**
 * Decides which pods of an unreachable node must remain as terminating objects. In Kubernetes they all do, but most
 * affect nothing: ReplicaSets, spread constraints and quotas on resources ignore them. Thread-safe.
 */
public final class Remnants {
    private static final Set<String> REPLACING_AT_ONCE = Set.of("ReplicaSet", "ReplicationController");

    /** A term may select pods of other namespaces, so the index does not distinguish them. */
    private static final String ALL_NAMESPACES = "";

    private final Source source;
    /** The workloads with a required affinity or anti-affinity to pods in a domain larger than a node. */
    private final Set<Workload> withTerms = new HashSet<>();
    private final SelectorIndex<Workload> termSelectors = new SelectorIndex<>();
    private final Set<Workload> withSinglePodClaim = new HashSet<>();
    /** The namespaces with a quota on the number of stored pods. */
    private final Set<String> counted;

    public Remnants(Source source) {
        this.source = source;
        source.largestPods(pod -> true).forEach((workload, pod) -> {
            ObjectView view = source.view(pod);
            for (ObjectView term : PodSpecs.requiredPodTerms(view)) {
                if (!term.at("topologyKey").text().equals("kubernetes.io/hostname")) {
                    withTerms.add(workload);
                    termSelectors.add(ALL_NAMESPACES, LabelSelector.of(term.tree().get("labelSelector")), workload);
                }
            }
            if (PodSpecs.claims(view).stream().anyMatch(claim -> source.view(Key.CLAIM, claim.namespace(), claim.name())
                    .at("spec").at("accessModes").first().text().equals("ReadWriteOncePod"))) {
                withSinglePodClaim.add(workload);
            }
        });
        this.counted = source.objects("ResourceQuota")
                .filter(quota -> Views.of(quota).at("spec").at("hard").at("count/pods").isPresent())
                .map(ApiObject::namespace).collect(Collectors.toSet());
    }

    public boolean remains(PodInfo pod, Workload workload) {
        return delaysReplacement(pod) || withTerms.contains(workload) || withSinglePodClaim.contains(workload)
                || counted.contains(workload.namespace())
                || isSelectedByTerm(pod);
    }

    private synchronized boolean isSelectedByTerm(PodInfo pod) {
        return !termSelectors.selecting(ALL_NAMESPACES, pod.labels()).isEmpty();
    }

    private boolean delaysReplacement(PodInfo pod) {
        return StandIn.isNeeded(pod)
                ? source.view(pod).isPresent() && new StandIn(source, pod).keepsName()
                : pod.management() == PodInfo.Management.BUILTIN && !REPLACING_AT_ONCE.contains(pod.owner().kind());
    }
}

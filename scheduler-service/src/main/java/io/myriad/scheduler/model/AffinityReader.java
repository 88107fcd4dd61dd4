package io.myriad.scheduler.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeTerm;
import io.myriad.api.selector.Requirement;

/** Reads a pod's scheduling constraints: node selector, affinities and topology spread constraints. */
public final class AffinityReader {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    private AffinityReader() {}

    // ---- nodes

    /** Reads the preferred terms of a node affinity. */
    public static List<PreferredNodeTerm> preferredNodes(JsonNode affinity) {
        List<PreferredNodeTerm> read = new ArrayList<>(0);
        for (JsonNode preferred : affinity.path(PREFERRED)) {
            JsonNode term = preferred.path("preference");
            int weight = preferred.path("weight").asInt(0);
            if (weight != 0 && !NodeTerm.isEmpty(term)) {
                read.add(new PreferredNodeTerm(weight, NodeTerm.of(term)));
            }
        }
        return read;
    }

    // ---- pods

    static PodAffinities pods(JsonNode spec, String namespace) {
        JsonNode near = spec.path("affinity").path("podAffinity");
        JsonNode far = spec.path("affinity").path("podAntiAffinity");
        if (near.isEmpty() && far.isEmpty()) {
            return PodAffinities.NONE;
        }
        return new PodAffinities(terms(near.path(REQUIRED), namespace), terms(far.path(REQUIRED), namespace),
                weighted(near.path(PREFERRED), namespace), weighted(far.path(PREFERRED), namespace));
    }

    private static List<AffinityTerm> terms(JsonNode list, String namespace) {
        List<AffinityTerm> terms = new ArrayList<>(list.size());
        list.forEach(term -> terms.add(podTerm(term, namespace)));
        return terms;
    }

    private static List<WeightedAffinityTerm> weighted(JsonNode list, String namespace) {
        List<WeightedAffinityTerm> terms = new ArrayList<>(list.size());
        list.forEach(term -> terms.add(new WeightedAffinityTerm(term.path("weight").asInt(0),
                podTerm(term.path("podAffinityTerm"), namespace))));
        return terms;
    }

    private static AffinityTerm podTerm(JsonNode term, String namespace) {
        Set<String> namespaces = new HashSet<>();
        term.path("namespaces").forEach(name -> namespaces.add(name.asString("")));
        JsonNode selector = term.get("namespaceSelector");
        if (namespaces.isEmpty() && (selector == null || selector.isNull())) {
            namespaces.add(namespace);
        }
        return new AffinityTerm(namespaces, LabelSelector.of(selector), LabelSelector.of(term.get("labelSelector")),
                term.path("topologyKey").asString(""));
    }

    /**
     * Reads topology spread constraints.
     *
     * @param labels the pod's labels
     * @throws StatusException if a selector is invalid, which validation prevents
     */
    public static List<SpreadConstraint> spread(JsonNode list, Map<String, String> labels) {
        List<SpreadConstraint> constraints = new ArrayList<>(0);
        for (JsonNode constraint : list) {
            List<Requirement> requirements = new ArrayList<>();
            LabelSelector selector = LabelSelector.of(constraint.get("labelSelector"));
            for (JsonNode key : constraint.path("matchLabelKeys")) {
                String value = labels.get(key.asString(""));
                if (value != null) {
                    requirements.add(new Requirement(key.asString(""), Requirement.Operator.EQUALS, Set.of(value)));
                }
            }
            if (!requirements.isEmpty() && !selector.isNothing()) {
                requirements.addAll(selector.requirements());
                selector = LabelSelector.of(requirements);
            }
            constraints.add(new SpreadConstraint(constraint.path("maxSkew").asInt(1),
                    constraint.path("topologyKey").asString(""),
                    constraint.path("whenUnsatisfiable").asString("").equals("DoNotSchedule"), selector,
                    constraint.path("minDomains").asInt(1),
                    !constraint.path("nodeAffinityPolicy").asString("").equals("Ignore"),
                    constraint.path("nodeTaintsPolicy").asString("").equals("Honor")));
        }
        return constraints;
    }
}

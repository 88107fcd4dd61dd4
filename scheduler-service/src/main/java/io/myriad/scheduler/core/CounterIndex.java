package io.myriad.scheduler.core;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.LabelIndex;
import io.myriad.scheduler.model.AffinityTerm;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.PodAffinities;
import io.myriad.scheduler.model.PodTemplate;

/**
 * The reference-counted pod counters for topology spreading and inter-pod affinity. Pod classes with equal requirements
 * share a counter.
 *
 * <p>A pod class acquires its counters when it is first scheduled. From then on each added or removed pod updates them,
 * so a node's spread and affinity counts can be read in constant time. Each template knows the counters that match it
 * (in its {@link TemplateState}). Indexes find the counters for a new template, the templates for a new counter, and
 * the affinity terms of existing pods that match a template.
 */
final class CounterIndex {
    /** Pod classes with equal keys share a domain counter. */
    private record DomainKey(PodMatcher matcher, String topologyKey, EligibleNodes.@Nullable Rules rules,
            boolean minimum) {}

    /** The affinity terms of one kind that existing pods have. */
    private record Terms(Map<AffinityTerm, TermCounter> counters, TermIndex<TermCounter> index) {
        Terms() {
            this(new HashMap<>(), new TermIndex<>());
        }
    }

    private final Map<PodTemplate, TemplateState> templates = new IdentityHashMap<>();
    private final LabelIndex<TemplateState> templatesByLabels = new LabelIndex<>();
    private final Map<String, Map<String, String>> namespaces = new HashMap<>();
    private final Map<String, Topology> topologies = new HashMap<>();
    private final Map<EligibleNodes.Rules, EligibleNodes> gates = new HashMap<>();
    private final Map<PodMatcher, PodCounter> podCounters = new HashMap<>();
    private final TermIndex<PodCounter> countersByTerm = new TermIndex<>();
    private final Map<DomainKey, DomainCounter> domainCounters = new HashMap<>();
    private final Map<DomainCounter, DomainKey> domainKeys = new IdentityHashMap<>();
    private final Map<DomainCounter, Integer> domainUsers = new IdentityHashMap<>();
    private final Terms antiAffinityTerms = new Terms();
    private final Terms affinityTerms = new Terms();
    private final Terms preferredTerms = new Terms();
    private final ResourceNumbers resources;
    private final Supplier<List<NodeState>> nodes;
    private long termEpoch;

    /** @param nodes supplies all nodes, for initializing a new counter */
    CounterIndex(ResourceNumbers resources, Supplier<List<NodeState>> nodes) {
        this.resources = resources;
        this.nodes = nodes;
    }

    // ---- templates

    /** Returns a template's state, creating it on first use. */
    TemplateState template(PodTemplate template) {
        TemplateState known = templates.get(template);
        return known != null ? known : add(template);
    }

    private TemplateState add(PodTemplate template) {
        TemplateState state = new TemplateState(template, resources);
        templates.put(template, state);
        templatesByLabels.add(template.namespace(), template.labels(), state);
        for (PodCounter counter : countersByTerm.candidates(template)) {
            if (counter.matcher.matches(template, this::namespaceLabels)) {
                state.countedBy.add(counter);
            }
        }
        PodAffinities affinities = template.affinities();
        affinities.requiredAnti()
                .forEach(term -> state.holds.add(new TermCounter.Share(hold(antiAffinityTerms, term), 1)));
        affinities.required().forEach(term -> state.holds.add(new TermCounter.Share(hold(affinityTerms, term), 1)));
        affinities.preferred().forEach(
                term -> state.holds.add(new TermCounter.Share(hold(preferredTerms, term.term()), term.weight())));
        affinities.preferredAnti().forEach(
                term -> state.holds.add(new TermCounter.Share(hold(preferredTerms, term.term()), -term.weight())));
        return state;
    }

    /** Removes a template's state if no pod or pod class uses it. */
    void dropIfUnused(TemplateState state) {
        if (state.pods == 0 && state.users == 0 && templates.remove(state.template) != null) {
            templatesByLabels.remove(state.template.namespace(), state.template.labels(), state);
            PodAffinities affinities = state.template.affinities();
            affinities.requiredAnti().forEach(term -> unhold(antiAffinityTerms, term));
            affinities.required().forEach(term -> unhold(affinityTerms, term));
            affinities.preferred().forEach(term -> unhold(preferredTerms, term.term()));
            affinities.preferredAnti().forEach(term -> unhold(preferredTerms, term.term()));
        }
    }

    int templates() {
        return templates.size();
    }

    /** Returns the number of label sets and selectors that the indexes have tested. */
    long examined() {
        return templatesByLabels.examined() + countersByTerm.examined() + antiAffinityTerms.index.examined()
                + affinityTerms.index.examined() + preferredTerms.index.examined();
    }

    // ---- affinity terms of existing pods

    /** Returns a counter that changes when the set of terms, or the namespace labels that they match, change. */
    long termEpoch() {
        return termEpoch;
    }

    /** Returns the required anti-affinity terms of existing pods that match this template. */
    List<TermCounter> antiAffinityTerms(PodTemplate template) {
        return matching(template, antiAffinityTerms);
    }

    /** Returns the required affinity terms of existing pods that match this template. */
    List<TermCounter> affinityTerms(PodTemplate template) {
        return matching(template, affinityTerms);
    }

    /** Returns the preferred affinity and anti-affinity terms of existing pods that match this template. */
    List<TermCounter> preferredTerms(PodTemplate template) {
        return matching(template, preferredTerms);
    }

    private List<TermCounter> matching(PodTemplate template, Terms terms) {
        Map<String, String> labels = namespaceLabels(template.namespace());
        List<TermCounter> meant = terms.index.candidates(template);
        meant.removeIf(counter -> !counter.term.matches(template.namespace(), labels, template.labels()));
        return meant;
    }

    private TermCounter hold(Terms terms, AffinityTerm term) {
        TermCounter counter = terms.counters.get(term);
        if (counter == null) {
            counter = new TermCounter(term, acquireTopology(term.topologyKey()));
            terms.counters.put(term, counter);
            terms.index.add(term, counter);
            termEpoch++;
        }
        counter.held(1);
        return counter;
    }

    private void unhold(Terms terms, AffinityTerm term) {
        TermCounter counter = terms.counters.get(term);
        if (counter != null && !counter.held(-1)) {
            terms.counters.remove(term);
            terms.index.remove(term, counter);
            release(counter.topology);
            termEpoch++;
        }
    }

    // ---- namespaces

    Map<String, String> namespaceLabels(String namespace) {
        return namespaces.getOrDefault(namespace, Map.of());
    }

    /** Sets a namespace's labels, or removes the namespace if they are null. */
    void setNamespace(String name, @Nullable Map<String, String> labels) {
        Map<String, String> before = labels == null
                ? namespaces.remove(name)
                : namespaces.put(name, Map.copyOf(labels));
        if (namespaceLabels(name).equals(before == null ? Map.of() : before)) {
            return;
        }
        termEpoch++;
        for (PodCounter counter : podCounters.values()) {
            if (counter.matcher.selectsNamespaces()) {
                counter.clear();
                for (TemplateState state : candidates(counter.matcher)) {
                    state.countedBy.remove(counter);
                    count(counter, state);
                }
            }
        }
    }

    // ---- counters of pods

    PodCounter acquire(PodMatcher matcher) {
        PodCounter counter = podCounters.get(matcher);
        if (counter == null) {
            counter = new PodCounter(matcher);
            podCounters.put(matcher, counter);
            countersByTerm.add(matcher.indexedTerm(), counter);
            for (TemplateState state : candidates(counter.matcher)) {
                count(counter, state);
            }
        }
        counter.used(1);
        return counter;
    }

    /** Returns the templates that a matcher may match, whatever the labels of their namespaces are. */
    private List<TemplateState> candidates(PodMatcher matcher) {
        AffinityTerm term = matcher.indexedTerm();
        return term.namespaceSelector().isNothing()
                ? term.namespaces().stream()
                        .flatMap(namespace -> templatesByLabels.selectedBy(namespace, term.selector()).stream())
                        .toList()
                : templatesByLabels.selectedBy(term.selector());
    }

    private void count(PodCounter counter, TemplateState state) {
        if (counter.matcher.matches(state.template, this::namespaceLabels)) {
            state.countedBy.add(counter);
            counter.count(state);
        }
    }

    void release(PodCounter counter) {
        if (!counter.used(-1)) {
            podCounters.remove(counter.matcher);
            countersByTerm.remove(counter.matcher.indexedTerm(), counter);
            for (TemplateState state : candidates(counter.matcher)) {
                state.countedBy.remove(counter);
            }
        }
    }

    /**
     * Acquires a counter of matching pods per topology domain.
     *
     * @param rules the rules for eligible nodes, or null for all nodes
     * @param minimum whether to track the minimum count over all domains
     */
    DomainCounter acquire(PodMatcher matcher, String topologyKey, EligibleNodes.@Nullable Rules rules,
            boolean minimum) {
        DomainKey key = new DomainKey(matcher, topologyKey, rules, minimum);
        DomainCounter counter = domainCounters.get(key);
        if (counter == null) {
            EligibleNodes gate = rules == null ? null : acquireGate(rules);
            counter = new DomainCounter(acquireTopology(topologyKey), gate, minimum);
            if (minimum) {
                for (NodeState node : nodes.get()) {
                    counter.join(node.id, 1);
                }
            }
            acquire(matcher).attach(counter);
            domainCounters.put(key, counter);
            domainKeys.put(counter, key);
        }
        domainUsers.merge(counter, 1, Integer::sum);
        return counter;
    }

    void release(PodMatcher matcher, DomainCounter counter) {
        if (domainUsers.merge(counter, -1, Integer::sum) == 0) {
            domainUsers.remove(counter);
            domainCounters.remove(domainKeys.remove(counter));
            PodCounter pods = podCounters.get(matcher);
            if (pods != null) {
                pods.detach(counter);
                release(pods);
            }
            release(counter.topology);
            EligibleNodes gate = counter.gate();
            if (gate != null && !gate.used(-1)) {
                gates.remove(gate.rules);
            }
        }
    }

    private EligibleNodes acquireGate(EligibleNodes.Rules rules) {
        EligibleNodes gate = gates.get(rules);
        if (gate == null) {
            gate = new EligibleNodes(rules);
            gates.put(rules, gate);
            for (NodeState node : nodes.get()) {
                if (node.node != null) {
                    gate.set(node.id, node.node);
                }
            }
        }
        gate.used(1);
        return gate;
    }

    // ---- topologies

    Topology acquireTopology(String key) {
        Topology topology = topologies.get(key);
        if (topology == null) {
            topology = new Topology(key);
            topologies.put(key, topology);
            for (NodeState node : nodes.get()) {
                topology.set(node.id, node.node == null ? null : node.node.labels().get(key));
            }
        }
        topology.used(1);
        return topology;
    }

    void release(Topology topology) {
        if (!topology.used(-1)) {
            topologies.remove(topology.key);
        }
    }

    // ---- nodes

    /**
     * Handles a change of a node's labels or taints by moving its pods from its old topology domains to the new ones.
     *
     * @param now the updated node, or null if it was deleted
     */
    void change(NodeState node, @Nullable Node now) {
        List<TemplateState> states = statesOn(node);
        states.forEach(state -> state.shift(node.id, -1));
        domainCounters.values().forEach(counter -> counter.join(node.id, -1));
        topologies.values()
                .forEach(topology -> topology.set(node.id, now == null ? null : now.labels().get(topology.key)));
        for (EligibleNodes gate : gates.values()) {
            if (now == null) {
                gate.clear(node.id);
            } else {
                gate.set(node.id, now);
            }
        }
        domainCounters.values().forEach(counter -> counter.join(node.id, 1));
        states.forEach(state -> state.shift(node.id, 1));
    }

    private List<TemplateState> statesOn(NodeState node) {
        Map<PodTemplate, TemplateState> distinct = new IdentityHashMap<>();
        node.pods.forEach(pod -> distinct.put(pod.template(), template(pod.template())));
        return List.copyOf(distinct.values());
    }
}

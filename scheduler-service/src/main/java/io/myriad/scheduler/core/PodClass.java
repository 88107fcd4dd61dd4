package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;
import io.myriad.scheduler.model.AffinityTerm;
import io.myriad.scheduler.model.DiskUse;
import io.myriad.scheduler.model.HostPort;
import io.myriad.scheduler.model.PodAffinities;
import io.myriad.scheduler.model.PodTemplate;
import io.myriad.scheduler.model.PreferredNodeTerm;
import io.myriad.scheduler.model.SpreadConstraint;
import io.myriad.scheduler.model.WeightedAffinityTerm;

/**
 * An equivalence class of pods with the same template: its constraints, linked to the counters that evaluate them, and
 * the candidate nodes that its next pod reuses.
 */
final class PodClass {
    /**
     * A topology spread constraint with DoNotSchedule.
     *
     * @param self 1 if the pod matches its own selector, otherwise 0
     */
    record HardConstraint(DomainCounter pods, int maxSkew, int minDomains, int self) {}

    /**
     * A topology spread constraint with ScheduleAnyway.
     *
     * @param perNode whether the topology key is the hostname, so that each node is its own domain
     * @param onNode counts the matching pods per node if {@code perNode}, otherwise null
     * @param inDomain counts the matching pods per domain unless {@code perNode}, otherwise null
     */
    record SoftConstraint(String key, Topology topology, boolean perNode, @Nullable PodCounter onNode,
            @Nullable DomainCounter inDomain, int maxSkew) {}

    /**
     * A preferred pod affinity or anti-affinity term of the incoming pod.
     *
     * @param weight the term's weight, negative for anti-affinity
     */
    record PreferredTerm(DomainCounter pods, int weight) {}

    private static final List<SpreadConstraint> STANDARD_SPREAD = List.of(
            SpreadConstraint.byDefault(3, SpreadConstraint.HOSTNAME_KEY, LabelSelector.nothing()),
            SpreadConstraint.byDefault(5, SpreadConstraint.ZONE_KEY, LabelSelector.nothing()));
    private static final List<Toleration> ALL_TOLERATED = List
            .of(new Toleration("", Toleration.Operator.EXISTS, "", null));

    final PodTemplate template;
    final Profile profile;
    /**
     * This and the following fields are the filters' inputs. For a disabled filter they hold values that reject no
     * node.
     */
    final List<Toleration> tolerations;
    final NodeRequirement nodes;
    final List<HostPort> hostPorts;
    final List<DiskUse> disks;
    final Set<String> features;
    final boolean needsRoom;
    /** Whether no node affinity applies, so that every {@linkplain NodeState#plain plain} node is admitted. */
    final boolean acceptsPlainNodes;
    final int[] scalarNumbers;
    final long[] scalarAmounts;
    final List<PreferredNodeTerm> preferredNodes;
    /** Whether the fast path for the default LeastAllocated score on CPU and memory applies. */
    final boolean usesDefaultFitScore;
    /** Whether the fast path for balancing only CPU and memory applies. */
    final boolean usesDefaultBalanceScore;
    final TemplateState state;
    final boolean toleratesUnschedulable;
    /** Whether the pod has no resource requests, so that only a node's pod limit applies. */
    final boolean hasNoRequests;
    /** Whether the pod has no topology spread constraints, so that the default ones apply. */
    final boolean spreadByDefault;
    /** Whether nodes must have all topology keys of the soft constraints to get a spread score. */
    final boolean spreadNeedsLabels;
    List<HardConstraint> hardSpread = List.of();
    List<SoftConstraint> softSpread = List.of();
    List<DomainCounter> requiredAffinity = List.of();
    List<DomainCounter> requiredAntiAffinity = List.of();
    List<PreferredTerm> preferredTerms = List.of();
    /** The required anti-affinity terms of existing pods that match this class. */
    List<TermCounter> existingAntiAffinity = List.of();
    /** The preferred affinity and anti-affinity terms of existing pods that match this class. */
    List<TermCounter> existingPreferredTerms = List.of();
    /** The required affinity terms of existing pods that match this class; they add to the score. */
    List<TermCounter> existingRequiredAffinity = List.of();
    /** Whether the pod matches its own required affinity terms. */
    boolean matchesOwnAffinity;
    /** The template's images that some node has. */
    List<Images.Image> knownImages = List.of();
    @Nullable
    Candidates candidates;

    private final ClusterState cluster;
    private final List<Runnable> releases = new ArrayList<>();
    private LabelSelector defaultSelector = LabelSelector.everything();
    private long defaultSelectorEpoch = -1;
    private long termEpoch = -1;
    private long imageEpoch = -1;

    PodClass(PodTemplate template, ClusterState cluster, Profile profile) {
        this.template = template;
        this.profile = profile;
        this.cluster = cluster;
        this.state = cluster.counters.template(template);
        this.toleratesUnschedulable = !profile.filters(Plugin.NODE_UNSCHEDULABLE)
                || Toleration.tolerated(template.tolerations(), Taint.UNSCHEDULABLE);
        this.tolerations = profile.filters(Plugin.TAINT_TOLERATION) ? template.tolerations() : ALL_TOLERATED;
        this.nodes = profile.filters(Plugin.NODE_AFFINITY) ? template.nodes() : NodeRequirement.NONE;
        this.acceptsPlainNodes = nodes.isNone() && profile.nodes().isNone();
        this.hostPorts = profile.filters(Plugin.NODE_PORTS) ? template.hostPorts() : List.of();
        this.disks = profile.filters(Plugin.VOLUME_RESTRICTIONS) ? template.disks() : List.of();
        this.features = profile.filters(Plugin.NODE_DECLARED_FEATURES) ? template.features() : Set.of();
        this.needsRoom = profile.filters(Plugin.NODE_RESOURCES_FIT);
        int[] limited = IntStream.range(0, state.scalarNumbers.length)
                .filter(i -> !profile.fit().ignores(cluster.resources.name(state.scalarNumbers[i]))).toArray();
        this.scalarNumbers = Arrays.stream(limited).map(i -> state.scalarNumbers[i]).toArray();
        this.scalarAmounts = Arrays.stream(limited).mapToLong(i -> state.scalarAmounts[i]).toArray();
        this.preferredNodes = Stream.of(template.preferredNodes(), profile.preferredNodes()).flatMap(List::stream)
                .toList();
        this.usesDefaultFitScore = profile.fit().strategy() == Profile.Strategy.LEAST
                && profile.fit().weights().equals(Profile.Fit.CPU_AND_MEMORY);
        this.usesDefaultBalanceScore = profile.balanced().resources().equals(Profile.CPU_AND_MEMORY);
        this.spreadByDefault = template.spread().isEmpty();
        this.spreadNeedsLabels = !spreadByDefault || profile.spread() != null;
        var asked = template.requests().resources();
        this.hasNoRequests = asked.milliCpu() == 0 && asked.memoryBytes() == 0 && asked.ephemeralStorageBytes() == 0
                && asked.scalars().isEmpty();
        state.users++;
        acquire();
    }

    /** Refreshes the state that depends on other objects. Called before every scheduling cycle. */
    void refresh() {
        if (imageEpoch != cluster.images.epoch()) {
            imageEpoch = cluster.images.epoch();
            knownImages = cluster.images.known(template.images());
        }
        if (termEpoch != cluster.counters.termEpoch()) {
            boolean hasPreferredTerms = !template.affinities().preferred().isEmpty()
                    || !template.affinities().preferredAnti().isEmpty();
            boolean scoresExistingTerms = profile.weights().podAffinity() > 0
                    && (hasPreferredTerms || !profile.affinity().onlyMutual());
            existingAntiAffinity = profile.filters(Plugin.INTER_POD_AFFINITY)
                    ? cluster.counters.antiAffinityTerms(template)
                    : List.of();
            existingPreferredTerms = scoresExistingTerms ? cluster.counters.preferredTerms(template) : List.of();
            existingRequiredAffinity = scoresExistingTerms && profile.affinity().requiredWeight() > 0
                    ? cluster.counters.affinityTerms(template)
                    : List.of();
            List<AffinityTerm> own = template.affinities().required();
            matchesOwnAffinity = !own.isEmpty() && matcher(own).matches(template, cluster.counters::namespaceLabels);
            termEpoch = cluster.counters.termEpoch();
        }
        if (spreadByDefault && defaultSelectorEpoch != cluster.workloads.epoch(template.namespace())) {
            defaultSelectorEpoch = cluster.workloads.epoch(template.namespace());
            LabelSelector now = cluster.workloads.defaultSelector(template);
            if (!now.equals(defaultSelector)) {
                defaultSelector = now;
                release();
                acquire();
            }
        }
    }

    /** Releases all counters when the class is evicted. */
    void close() {
        release();
        state.users--;
        cluster.counters.dropIfUnused(state);
    }

    private void acquire() {
        PodAffinities affinities = template.affinities();
        List<SpreadConstraint> constraints = spreadByDefault ? defaultSpread() : template.spread();
        if (profile.filters(Plugin.POD_TOPOLOGY_SPREAD)) {
            hardSpread = hardConstraints(constraints);
        }
        if (profile.filters(Plugin.INTER_POD_AFFINITY)) {
            PodMatcher all = affinities.required().isEmpty() ? null : matcher(affinities.required());
            requiredAffinity = all == null
                    ? List.of()
                    : affinities.required().stream().map(term -> counter(all, term)).toList();
            requiredAntiAffinity = affinities.requiredAnti().stream().map(term -> counter(matcher(List.of(term)), term))
                    .toList();
        }
        Set<String> named = namedNodes();
        if (named != null && named.size() <= 1) {
            return; // no scoring needed; counters for each DaemonSet pod would cost a scan of all nodes
        }
        softSpread = profile.weights().spread() > 0 ? softConstraints(constraints) : List.of();
        if (profile.weights().podAffinity() == 0) {
            return;
        }
        List<PreferredTerm> preferred = new ArrayList<>();
        for (WeightedAffinityTerm weighted : affinities.preferred()) {
            preferred.add(
                    new PreferredTerm(counter(matcher(List.of(weighted.term())), weighted.term()), weighted.weight()));
        }
        for (WeightedAffinityTerm weighted : affinities.preferredAnti()) {
            preferred.add(
                    new PreferredTerm(counter(matcher(List.of(weighted.term())), weighted.term()), -weighted.weight()));
        }
        preferredTerms = preferred;
    }

    private void release() {
        releases.forEach(Runnable::run);
        releases.clear();
    }

    private List<SpreadConstraint> defaultSpread() {
        return defaultSelector.isEverything()
                ? List.of()
                : Objects.requireNonNullElse(profile.spread(), STANDARD_SPREAD).stream()
                        .map(constraint -> constraint.counting(defaultSelector)).toList();
    }

    private List<HardConstraint> hardConstraints(List<SpreadConstraint> constraints) {
        List<String> keys = keys(constraints, SpreadConstraint::hard);
        List<HardConstraint> hard = new ArrayList<>(0);
        for (SpreadConstraint constraint : constraints) {
            if (constraint.hard()) {
                PodMatcher matcher = PodMatcher.spread(template.namespace(), counted(constraint));
                DomainCounter pods = counter(matcher, constraint.topologyKey(), rules(keys, constraint), true);
                hard.add(new HardConstraint(pods, constraint.maxSkew(), constraint.minDomains(),
                        constraint.selector().matches(template.labels()) ? 1 : 0));
            }
        }
        return hard;
    }

    private List<SoftConstraint> softConstraints(List<SpreadConstraint> constraints) {
        Predicate<SpreadConstraint> soft = constraint -> !constraint.hard();
        List<String> keys = spreadNeedsLabels ? keys(constraints, soft) : List.of();
        List<SoftConstraint> softConstraints = new ArrayList<>(0);
        for (SpreadConstraint constraint : constraints) {
            if (soft.test(constraint)) {
                boolean perNode = constraint.topologyKey().equals(SpreadConstraint.HOSTNAME_KEY);
                LabelSelector counted = counted(constraint);
                PodMatcher matcher = PodMatcher.spread(template.namespace(), counted);
                Topology topology = cluster.counters.acquireTopology(constraint.topologyKey());
                releases.add(() -> cluster.counters.release(topology));
                PodCounter onNode = perNode ? counter(matcher) : null;
                DomainCounter inDomain = perNode
                        ? null
                        : counter(matcher, constraint.topologyKey(), rules(keys, constraint), false);
                softConstraints.add(
                        new SoftConstraint(constraint.topologyKey(), topology, perNode, onNode, inDomain,
                                constraint.maxSkew()));
            }
        }
        return softConstraints;
    }

    /** Returns the selector used for counting. An empty selector matches every pod but counts none. */
    private static LabelSelector counted(SpreadConstraint constraint) {
        return constraint.selector().isEverything() ? LabelSelector.nothing() : constraint.selector();
    }

    private static List<String> keys(List<SpreadConstraint> constraints, Predicate<SpreadConstraint> chosen) {
        return constraints.stream().filter(chosen).map(SpreadConstraint::topologyKey).distinct().sorted().toList();
    }

    private EligibleNodes.Rules rules(List<String> keys, SpreadConstraint constraint) {
        return new EligibleNodes.Rules(keys, constraint.honorsAffinity() ? template.nodes() : NodeRequirement.NONE,
                constraint.honorsTaints() ? template.tolerations() : null);
    }

    private PodMatcher matcher(List<AffinityTerm> terms) {
        return new PodMatcher(terms, false);
    }

    private DomainCounter counter(PodMatcher matcher, AffinityTerm term) {
        return counter(matcher, term.topologyKey(), null, false);
    }

    private DomainCounter counter(PodMatcher matcher, String key, EligibleNodes.@Nullable Rules rules,
            boolean minimum) {
        DomainCounter counter = cluster.counters.acquire(matcher, key, rules, minimum);
        releases.add(() -> cluster.counters.release(matcher, counter));
        return counter;
    }

    private PodCounter counter(PodMatcher matcher) {
        PodCounter counter = cluster.counters.acquire(matcher);
        releases.add(() -> cluster.counters.release(counter));
        return counter;
    }

    /** Whether an extended resource that the node does not advertise is provided by a DeviceClass. */
    boolean isFromDevices(int resource, NodeState node) {
        return node.allocatableScalar(resource) == 0 && !template.extended().isEmpty()
                && profile.filters(Plugin.DYNAMIC_RESOURCES)
                && cluster.devices().hasClassOf(cluster.resources.name(resource));
    }

    /** Returns the nodes to which the pod's affinity restricts it by name, or null if it does not. */
    @Nullable
    Set<String> namedNodes() {
        return nodes.names();
    }
}

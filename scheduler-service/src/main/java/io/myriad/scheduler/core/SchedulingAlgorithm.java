package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.Caches;
import io.myriad.scheduler.device.DeviceRequirements;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodTemplate;

/**
 * The scheduling algorithm: selects a node with the highest score among the feasible nodes.
 *
 * <p><b>Equivalence classes.</b> Pods with the same template share a candidate list, in which only changed nodes are
 * evaluated again. Topology constraints are read from counters.
 *
 * <p><b>Sampling.</b> In large clusters the search ends when enough feasible nodes are found
 * ({@link Limits#feasibleNodesToFind}), and the next one continues from there. Ties are broken at random. A sample is
 * renewed after half a second, or after as many placements as it has nodes. Without sampling, the result equals that of
 * an exhaustive search.
 */
public final class SchedulingAlgorithm {
    private static final String TERMS_CONFLICT = "pod affinity terms conflict";
    private static final String OTHER_NODES = "node(s) didn't satisfy plugin(s) [NodeAffinity]";

    private final ClusterState cluster;
    private final Profile profile;
    private final Extenders extenders;
    private final RandomGenerator random;
    private final Map<PodTemplate, PodClass> classes = new IdentityHashMap<>();
    /** The time of each class's last use. Not a Caffeine cache: classes grow after insertion, and the one in use must never be evicted. */
    private final LinkedHashMap<PodClass, Long> byUse = new LinkedHashMap<>(16, 0.75f, true);
    /** The classes whose candidates have yet to reach the lifetime of a sample, the oldest first. */
    private final LinkedHashSet<PodClass> aging = new LinkedHashSet<>();
    private NodeState[] feasible = new NodeState[64];
    private int[] indexes = new int[64];
    private long[] spreadScores = new long[64];
    private long[] podAffinityScores = new long[64];
    private long[] scores = new long[64];
    /** The last sample that expired, whose arrays the next one takes. */
    private @Nullable Candidates spare;
    private long decisionMillis;
    private int ranked;
    private int nextStart;
    private int keptCandidates;
    private long preparationNanos;
    private long scoringNanos;

    /** Creates an instance for the default profile. */
    public SchedulingAlgorithm(ClusterState cluster, RandomGenerator random) {
        this(cluster, Profile.standard("default-scheduler"), Extenders.NONE, random);
    }

    public SchedulingAlgorithm(ClusterState cluster, Profile profile, Extenders extenders, RandomGenerator random) {
        this.cluster = cluster;
        this.profile = profile;
        this.extenders = extenders;
        this.random = random;
    }

    /**
     * Selects a node for a pod. Does not modify the cluster state; the caller assumes the pod on the node.
     *
     * @param pod an unscheduled pod
     * @param nowMillis the current time on a monotonic clock
     * @throws ExtenderException if a non-ignorable extender fails
     */
    public Decision decide(Pod pod, long nowMillis) {
        decisionMillis = nowMillis;
        preparationNanos = 0;
        scoringNanos = 0;
        if (cluster.nodes() == 0) {
            return new Decision.Unschedulable(Diagnosis.noNodes());
        }
        long start = System.nanoTime();
        CycleState cycle = cycle(pod);
        preparationNanos = System.nanoTime() - start;
        if (!cycle.volumes().refusal().isEmpty()) {
            return new Decision.Unschedulable(
                    Diagnosis.of(cluster.nodes(), Plugin.VOLUME_BINDING, cycle.volumes().refusal()));
        }
        if (!cycle.devices().refusal().isEmpty()) {
            return new Decision.Unschedulable(
                    Diagnosis.of(cluster.nodes(), Plugin.DYNAMIC_RESOURCES, cycle.devices().refusal()));
        }
        Pod.Pending pending = pod.pending();
        if (pending != null && !pending.nominatedNode().isEmpty()) {
            NodeState nominated = cluster.state(pending.nominatedNode());
            if (nominated != null && isFeasible(cycle, nominated)
                    && !extenders.filter(pod, List.of(nominated.name), new HashMap<>()).isEmpty()) {
                return new Decision.Scheduled(only(nominated).name, 1, 1, cycle.devices());
            }
        }
        Set<String> named = cycle.pods().namedNodes();
        if (named != null) {
            return choose(cycle, named, nowMillis);
        }
        return cycle.volumes().isAnywhere() && cycle.devices() == DeviceRequirements.NONE
                ? search(cycle, nowMillis)
                : searchUncached(cycle, nowMillis);
    }

    /** Returns the duration of the last cycle's PreFilter phase. */
    public long preparationNanos() {
        return preparationNanos;
    }

    /** Returns the duration of the last cycle's Score phase. */
    public long scoringNanos() {
        return scoringNanos;
    }

    /** Starts a scheduling cycle: refreshes the pod's class, and resolves its volumes and resource claims. */
    CycleState cycle(Pod pod) {
        PodClass pods = classOf(pod.template());
        pods.refresh();
        return new CycleState(pod, pods, cluster.volumes().needs(pod, profile),
                profile.devices(cluster.devices(), pod));
    }

    private Decision search(CycleState cycle, long nowMillis) {
        PodClass pods = cycle.pods();
        int wanted = nodesToFind();
        Candidates candidates = candidates(pods, nowMillis, wanted);
        candidates.uses++;
        int found = refresh(cycle, candidates, wanted);
        if (found < wanted && !candidates.complete) {
            found = extend(cycle, candidates, found, wanted);
        }
        if (found == 0) {
            drop(pods);
        }
        return conclude(cycle, candidates, found, candidates.scanned);
    }

    private int nodesToFind() {
        return extenders == Extenders.NONE && profile.weights().areNone()
                ? 1 // any feasible node suffices
                : Limits.feasibleNodesToFind(cluster.nodes(), profile);
    }

    /** Applies the extenders' filters and selects the best feasible node, or diagnoses why there is none. */
    private Decision conclude(CycleState cycle, Candidates candidates, int found, int evaluated) {
        Map<String, Extenders.FailedNode> refusals = Map.of();
        int left = found;
        if (extenders != Extenders.NONE && found > 0) {
            refusals = new HashMap<>();
            left = askExtenders(cycle.pod(), found, refusals);
        }
        if (left == 0) {
            return new Decision.Unschedulable(diagnose(cycle, refusals), cycle.devices().idle(cycle.pod().uid()));
        }
        long start = System.nanoTime();
        NodeState best = best(cycle, candidates, left);
        scoringNanos = System.nanoTime() - start;
        return new Decision.Scheduled(best.name, evaluated, left, cycle.devices());
    }

    private int askExtenders(Pod pod, int found, Map<String, Extenders.FailedNode> refusals) {
        List<String> names = Arrays.stream(feasible, 0, found).map(node -> node.name).toList();
        Set<String> kept = new HashSet<>(extenders.filter(pod, names, refusals));
        int left = 0;
        for (int i = 0; i < found; i++) {
            if (kept.contains(feasible[i].name)) {
                indexes[left] = indexes[i];
                feasible[left++] = feasible[i];
            }
        }
        return left;
    }

    /**
     * Searches without cached candidates, for a pod with node-specific volumes or with devices, whose results apply to
     * no other pod.
     */
    private Decision searchUncached(CycleState cycle, long nowMillis) {
        PodClass pods = cycle.pods();
        drop(pods);
        Candidates candidates = new Candidates(nextStart % cluster.nodes(), cluster, nowMillis);
        pods.candidates = candidates;
        int found = extend(cycle, candidates, 0, nodesToFind());
        Decision decision = conclude(cycle, candidates, found, candidates.scanned);
        drop(pods);
        return decision;
    }

    // ---- candidates

    private Candidates candidates(PodClass pods, long nowMillis, int wanted) {
        Candidates known = pods.candidates;
        if (known != null && known.isValid(cluster, pods, nowMillis, wanted)) {
            return known;
        }
        drop(pods);
        Candidates fresh = new Candidates(nextStart % cluster.nodes(), cluster, nowMillis);
        dropExpired(nowMillis);
        if (spare != null) {
            fresh.recycle(spare);
            spare = null;
        }
        pods.candidates = fresh;
        aging.add(pods);
        return fresh;
    }

    /** Frees the expired samples, whose classes may never have another pod. */
    private void dropExpired(long nowMillis) {
        while (!aging.isEmpty()) {
            PodClass oldest = aging.getFirst();
            Candidates candidates = oldest.candidates;
            if (candidates != null && !candidates.isOld(nowMillis)) {
                return;
            }
            aging.remove(oldest);
            if (candidates != null && !candidates.complete) {
                drop(oldest);
                spare = candidates;
            }
        }
    }

    /** Collects the cached candidates that are feasible now. */
    private int refresh(CycleState cycle, Candidates candidates, int wanted) {
        reach(candidates.size);
        int found = 0;
        for (int i = 0; i < candidates.size && found < wanted; i++) {
            candidates.update(i, cycle.pods());
            if (candidates.fits[i] && accepts(cycle, candidates.nodes[i])) {
                candidates.score(i, cycle.pods(), cluster);
                indexes[found] = i;
                feasible[found++] = candidates.nodes[i];
            }
        }
        return found;
    }

    /** Evaluates further nodes until enough are feasible or none is left. */
    private int extend(CycleState cycle, Candidates candidates, int alreadyFound, int wanted) {
        int[] order = cluster.order();
        int found = alreadyFound;
        int before = candidates.size;
        int scannedBefore = candidates.scanned;
        while (found < wanted && candidates.scanned < order.length) {
            NodeState node = cluster.state(order[(candidates.start + candidates.scanned++) % order.length]);
            found = consider(cycle, candidates, node, found);
        }
        candidates.complete = candidates.scanned == order.length;
        nextStart = (nextStart + candidates.scanned - scannedBefore) % order.length;
        keptCandidates += candidates.size - before;
        return found;
    }

    /** Adds a node to the candidates unless it can never be feasible, and to the feasible nodes if it is now. */
    private int consider(CycleState cycle, Candidates candidates, NodeState node, int found) {
        if (!NodeFilter.admits(cycle.pods(), node) || cluster.volumes().reject(cycle.volumes(), node) != null) {
            return found;
        }
        candidates.add(node, cycle.pods());
        int index = candidates.size - 1;
        if (!candidates.fits[index] || !accepts(cycle, node)) {
            return found;
        }
        candidates.score(index, cycle.pods(), cluster);
        if (node.node != null && !cycle.volumes().unbound().isEmpty()) {
            candidates.absoluteScores[index] += (int) (profile.weights().volumes()
                    * cycle.volumes().score(node.node, profile.volumes().shape()));
        }
        reach(found + 1);
        indexes[found] = index;
        feasible[found] = node;
        return found + 1;
    }

    /** Evaluates only the nodes that the pod's affinity names, as for a DaemonSet pod. Nothing is cached. */
    private Decision choose(CycleState cycle, Set<String> named, long nowMillis) {
        Candidates candidates = new Candidates(0, cluster, nowMillis);
        int found = 0;
        for (String name : named) {
            NodeState node = cluster.state(name);
            if (node != null && node.node != null) {
                found = consider(cycle, candidates, node, found);
            }
        }
        return conclude(cycle, candidates, found, named.size());
    }

    private void drop(PodClass pods) {
        if (pods.candidates != null) {
            keptCandidates -= pods.candidates.size;
            pods.candidates = null;
            aging.remove(pods);
        }
    }

    private void reach(int count) {
        if (count > feasible.length) {
            int more = Math.max(count, feasible.length * 2);
            feasible = Arrays.copyOf(feasible, more);
            indexes = Arrays.copyOf(indexes, more);
            spreadScores = new long[more];
            podAffinityScores = new long[more];
            scores = new long[more];
        }
    }

    // ---- filters

    /** Runs the uncached filters on a candidate: topology, devices and nominated pods. */
    private boolean accepts(CycleState cycle, NodeState node) {
        return NodeFilter.rejectDomains(cycle.pods(), node) == null
                && NodeFilter.rejectDevices(cycle.devices(), node) == null
                && (node.nominated.isEmpty() || rejectWithNominated(cycle, node) == null);
    }

    /** Whether a node passes all filters. */
    boolean isFeasible(CycleState cycle, NodeState node) {
        return node.node != null && reject(cycle, node) == null;
    }

    /** Runs all filters, first with and then without the nominated pods. Returns the first rejection, or null. */
    @Nullable
    Rejection reject(CycleState cycle, NodeState node) {
        Rejection rejection = node.nominated.isEmpty() ? null : rejectWithNominated(cycle, node);
        return rejection != null ? rejection : NodeFilter.reject(cycle, node, cluster.volumes());
    }

    /**
     * Runs the filters with the node's nominated pods of equal or higher priority. These are added to the cluster state
     * temporarily, so that every counter includes them.
     */
    private @Nullable Rejection rejectWithNominated(CycleState cycle, NodeState node) {
        Pod pod = cycle.pod();
        List<Pod> added = new ArrayList<>(1);
        for (Pod nominated : node.nominated) {
            if (nominated.priority() >= pod.priority() && !nominated.uid().equals(pod.uid())) {
                added.add(nominated.on(node.name));
            }
        }
        if (added.isEmpty()) {
            return null;
        }
        added.forEach(cluster::addPod);
        cycle.pods().refresh();
        Rejection rejection = NodeFilter.reject(cycle, node, cluster.volumes());
        added.forEach(cluster::removePod);
        cycle.pods().refresh();
        return rejection;
    }

    // ---- scores

    private NodeState best(CycleState cycle, Candidates candidates, int found) {
        PodClass pods = cycle.pods();
        if (found == 1) {
            return only(feasible[0]);
        }
        NodeScorer.Ranges ranges = new NodeScorer.Ranges();
        SoftSpread spread = pods.softSpread.isEmpty() ? null : new SoftSpread(pods);
        if (spread != null) {
            spread.prepare(feasible, found);
            ranges.spreads = true;
        }
        boolean hasAffinityTerms = !pods.preferredTerms.isEmpty() || !pods.existingPreferredTerms.isEmpty()
                || !pods.existingRequiredAffinity.isEmpty();
        for (int i = 0; i < found; i++) {
            spreadScores[i] = spread == null ? SoftSpread.IGNORED : spread.rawScore(feasible[i].id);
            podAffinityScores[i] = hasAffinityTerms ? NodeScorer.podAffinityScore(pods, feasible[i].id) : 0;
            ranges.add(candidates.intolerableTaints[indexes[i]], candidates.preference[indexes[i]], spreadScores[i],
                    podAffinityScores[i]);
        }
        for (int i = 0; i < found; i++) {
            int index = indexes[i];
            scores[i] = candidates.absoluteScores[index]
                    + NodeScorer.normalizedScore(profile.weights(), ranges, candidates.intolerableTaints[index],
                            candidates.preference[index], spreadScores[i], podAffinityScores[i]);
        }
        if (cycle.devices() != DeviceRequirements.NONE) {
            addDeviceScores(cycle.devices(), found);
        }
        if (extenders != Extenders.NONE) {
            Map<String, Long> more = extenders.scores(cycle.pod(),
                    Arrays.stream(feasible, 0, found).map(node -> node.name).toList());
            for (int i = 0; i < found; i++) {
                scores[i] += more.getOrDefault(feasible[i].name, 0L);
            }
        }
        ranked = found;
        return feasible[randomBest(found)];
    }

    /** Adds the DynamicResources score, which favors nodes that satisfy earlier {@code firstAvailable} subrequests. */
    private void addDeviceScores(DeviceRequirements devices, int found) {
        long[] preferences = new long[found];
        long most = 0;
        for (int i = 0; i < found; i++) {
            Node node = feasible[i].node;
            preferences[i] = node == null ? 0 : devices.preference(node);
            most = Math.max(most, preferences[i]);
        }
        for (int i = 0; most > 0 && i < found; i++) {
            scores[i] += profile.weights().devices() * (NodeScorer.MAX_SCORE * preferences[i] / most);
        }
    }

    /** Selects the only feasible node without scoring it. */
    private NodeState only(NodeState node) {
        feasible[0] = node;
        scores[0] = 0;
        ranked = 1;
        return node;
    }

    private int randomBest(int found) {
        int best = 0;
        int equal = 1;
        for (int i = 1; i < found; i++) {
            if (scores[i] > scores[best]) {
                best = i;
                equal = 1;
            } else if (scores[i] == scores[best] && random.nextInt(++equal) == 0) {
                best = i;
            }
        }
        return best;
    }

    /** Returns the feasible nodes of the last scheduled pod, with their scores. */
    Map<String, Long> ranking() {
        Map<String, Long> ranking = new HashMap<>();
        for (int i = 0; i < ranked; i++) {
            ranking.put(feasible[i].name, scores[i]);
        }
        return ranking;
    }

    // ---- diagnosis

    private Diagnosis diagnose(CycleState cycle, Map<String, Extenders.FailedNode> refusals) {
        PodClass pods = cycle.pods();
        Set<String> named = pods.namedNodes();
        if (named != null && named.isEmpty()) {
            return Diagnosis.of(cluster.nodes(), Plugin.NODE_AFFINITY, TERMS_CONFLICT);
        }
        Map<String, Integer> reasons = new HashMap<>();
        Set<Plugin> plugins = EnumSet.noneOf(Plugin.class);
        List<String> improvable = new ArrayList<>();
        List<NodeState> looked = named == null
                ? Arrays.stream(cluster.order()).mapToObj(cluster::state).toList()
                : Stream.concat(named.stream(), nominated(cycle.pod())).distinct().map(cluster::state)
                        .filter(node -> node != null && node.node != null).toList();
        for (NodeState node : looked) {
            Rejection rejection = reject(cycle, node);
            if (rejection == null) {
                Extenders.FailedNode refusal = refusals.get(node.name); // only an extender can have rejected this node
                plugins.add(Plugin.EXTENDER);
                if (refusal != null) {
                    reasons.merge(refusal.reason(), 1, Integer::sum);
                    if (!refusal.unresolvable()) {
                        improvable.add(node.name);
                    }
                }
                continue;
            }
            plugins.add(rejection.plugin);
            statusMessages(cycle, node, rejection).forEach(what -> reasons.merge(what, 1, Integer::sum));
            if (!rejection.unresolvable && !(rejection == Rejection.RESOURCES && NodeFilter.exceeds(pods, node))) {
                improvable.add(node.name);
            }
        }
        if (named != null && looked.size() < cluster.nodes()) {
            plugins.add(Plugin.NODE_AFFINITY);
            reasons.merge(OTHER_NODES, cluster.nodes() - looked.size(), Integer::sum);
        }
        return new Diagnosis(cluster.nodes(), reasons, plugins, "", improvable);
    }

    /** Returns the pod's nominated node, which is evaluated even if the pod's affinity names other nodes. */
    private static Stream<String> nominated(Pod pod) {
        return pod.pending() == null ? Stream.of() : Stream.of(pod.pending().nominatedNode());
    }

    /** Returns the status messages for a rejection. */
    List<String> statusMessages(CycleState cycle, NodeState node, Rejection rejection) {
        return switch (rejection) {
            case RESOURCES -> NodeFilter.missing(cycle.pods(), node, cluster.resources);
            case DRIVER_MISSING -> List.of(cluster.volumes().missingDriver(cycle.volumes(), node)
                    + " CSI driver is not installed on the node");
            case VOLUME_AFFINITY, VOLUME_LOST, VOLUME_UNAVAILABLE, VOLUME_CAPACITY -> node.node == null
                    ? List.of()
                    : cycle.volumes().rejectBinding(node.node).stream().map(one -> one.message).toList();
            default -> List.of(rejection.message);
        };
    }

    // ---- classes

    PodClass classOf(PodTemplate template) {
        PodClass known = classes.get(template);
        if (known == null) {
            known = new PodClass(template, cluster, profile);
            classes.put(template, known);
        }
        byUse.put(known, decisionMillis);
        while (byUse.size() > Limits.CLASSES_MAX || (keptCandidates > Limits.CANDIDATES_MAX && byUse.size() > 1)
                || decisionMillis - byUse.firstEntry().getValue() > Caches.IDLE_LIMIT.toMillis()) {
            PodClass oldest = byUse.firstEntry().getKey();
            byUse.remove(oldest);
            classes.remove(oldest.template);
            drop(oldest);
            oldest.close();
        }
        return known;
    }

    /** Returns the number of cached pod classes. */
    public int classes() {
        return classes.size();
    }
}

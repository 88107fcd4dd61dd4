package io.myriad.whatif.change;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.terminal.UserError;
import io.myriad.whatif.node.NodeModel;
import io.myriad.whatif.node.NodeModels;

/** Replaces nodes in waves, zone by zone, as managed clusters do. */
public final class Upgrade {
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,5})(%?)");

    /**
     * The flags of an upgrade.
     *
     * @param nodes the selectors; empty if there is no upgrade
     * @param surge the nodes of a wave whose replacements are added first: a number or a percentage
     * @param maxUnavailable the further nodes of a wave, which are replaced after their deletion
     * @param surgeZone if not empty, the surge nodes are temporary, in this zone, and serve all waves
     * @param pool the pool of the new nodes; if empty, each is like the node that it replaces
     */
    public record Settings(List<String> nodes, String surge, String maxUnavailable, String surgeZone, String pool) {
        public static final Settings NONE = new Settings(List.of(), "1", "0", "", "");

        public Settings {
            if (amount("--surge", surge, 100, true) + amount("--max-unavailable", maxUnavailable, 100, true) == 0) {
                throw new UserError("--surge and --max-unavailable cannot both be 0");
            }
        }
    }

    /**
     * The nodes that are replaced together.
     *
     * @param before the nodes that are added before the drain
     * @param after the nodes that are added after the deletion
     */
    public record Wave(List<NodeInfo> nodes, List<NodeModel> before, List<NodeModel> after) {}

    /** The wave whose drain does not finish. */
    public record Stall(int wave, List<String> nodes, String cause) {}

    /** Pods that had no node until a later step of the upgrade, or for good. */
    public record Waiting(int wave, Workload workload, long pods, String cause) {}

    /** The course of an upgrade. */
    public record Result(int waves, int completedWaves, @Nullable Stall stalled,
            List<Availability.Low> lowestAvailability, List<Waiting> waiting) {}

    private final Simulator copy;
    private final Machines machines;
    private final Availability availability;
    private final List<Wave> waves;
    private final boolean temporarySurge;
    private final Map<Workload, Waiting> waiting = new LinkedHashMap<>();
    private int completed;
    private @Nullable Stall stall;
    private Drain drain;

    Upgrade(Simulator copy, Machines machines, Availability availability, Settings settings, List<Wave> waves) {
        this.copy = copy;
        this.machines = machines;
        this.availability = availability;
        this.waves = waves;
        this.temporarySurge = !settings.surgeZone.isEmpty();
        this.drain = new Drain(copy, availability, Set.of());
    }

    private static int amount(String flag, String text, int total, boolean roundUp) {
        Matcher parts = AMOUNT.matcher(text);
        if (!parts.matches()) {
            throw new UserError(flag + ": '" + text + "' must be a number of nodes or a percentage, such as 1 or 33%");
        }
        long value = Long.parseLong(parts.group(1));
        return (int) (parts.group(2).isEmpty() ? value : (value * total + (roundUp ? 99 : 0)) / 100);
    }

    /** Divides the nodes into waves. */
    static List<Wave> plan(Settings settings, Collection<NodeInfo> selected, NodeModels models) {
        List<NodeInfo> nodes = selected.stream()
                .sorted(Comparator.comparing(NodeInfo::zone).thenComparing(NodeInfo.byName())).toList();
        int surge = Math.min(nodes.size(), amount("--surge", settings.surge, nodes.size(), true));
        int size = Math.max(1, surge + amount("--max-unavailable", settings.maxUnavailable, nodes.size(), false));
        List<NodeModel> pool = settings.pool.isEmpty() ? List.of() : models.of(settings.pool);
        List<NodeModel> replacements = IntStream.range(0, nodes.size()).mapToObj(index -> pool.isEmpty()
                ? models.like(nodes.get(index))
                : pool.stream().filter(model -> model.zone().equals(nodes.get(index).zone())).findFirst()
                        .orElse(pool.get(index % pool.size())))
                .toList();
        List<Wave> waves = new ArrayList<>();
        for (int first = 0; first < nodes.size(); first += size) {
            int end = Math.min(nodes.size(), first + size);
            int surged = settings.surgeZone.isEmpty() ? Math.min(end, first + surge) : first;
            waves.add(new Wave(nodes.subList(first, end), settings.surgeZone.isEmpty() || first > 0
                    ? replacements.subList(first, surged)
                    : Collections.nCopies(surge, inZone(replacements, settings.surgeZone)),
                    replacements.subList(surged, end)));
        }
        return waves;
    }

    private static NodeModel inZone(List<NodeModel> models, String zone) {
        return models.stream().filter(model -> model.zone().equals(zone)).findFirst()
                .orElseThrow(() -> new UserError("--surge-zone: the new nodes have no zone '" + zone + "' (zones: "
                        + models.stream().map(NodeModel::zone).distinct().collect(Collectors.joining(", ")) + ")"));
    }

    /** Runs the waves until one stalls. */
    void run(Consumer<String> progress) throws InterruptedException {
        Map<Workload, Long> pendingBefore = podsByWorkload(PendingGroup.of(copy.snapshot()));
        List<String> surgeNodes = new ArrayList<>();
        for (Wave wave : waves) {
            progress.accept("(wave " + (completed + 1) + " of " + waveCount() + ")");
            surgeNodes.addAll(machines.add(wave.before));
            if (!retire(wave.nodes.stream().map(NodeInfo::name).toList(), pendingBefore)) {
                return;
            }
            machines.add(wave.after);
            completed++;
        }
        if (waveCount() > waves.size() && retire(surgeNodes, pendingBefore)) {
            completed++;
        }
    }

    /** Temporary surge nodes are drained in a wave of their own. */
    private int waveCount() {
        return waves.size() + (temporarySurge && !waves.isEmpty() && !waves.getFirst().before.isEmpty() ? 1 : 0);
    }

    /** Drains and deletes nodes. Returns false if the drain does not finish. */
    private boolean retire(List<String> nodes, Map<Workload, Long> pendingBefore) throws InterruptedException {
        int number = completed + 1;
        availability.startWave(number);
        copy.cordon(nodes, true);
        copy.recover(() -> true);
        drain = new Drain(copy, availability, Set.copyOf(nodes));
        ClusterSnapshot cluster = drain.run();
        if (!newlyPending(cluster, pendingBefore).isEmpty()) {
            // The status of a controller may lag behind its pods until the copy has settled.
            cluster = copy.settle();
        }
        availability.observe(cluster, List.of());
        List<PendingGroup> pending = newlyPending(cluster, pendingBefore);
        pending.forEach(group -> waiting.putIfAbsent(group.workload(),
                new Waiting(number, group.workload(), group.pods(), group.cause())));
        if (!drain.remainingPods().isEmpty()) {
            stall = new Stall(number, nodes, cause(cluster, pending));
            return false;
        }
        machines.stop(Set.of(), Set.copyOf(nodes));
        copy.recover(() -> true);
        return true;
    }

    private static List<PendingGroup> newlyPending(ClusterSnapshot cluster, Map<Workload, Long> before) {
        List<PendingGroup> groups = PendingGroup.of(cluster);
        Map<Workload, Long> now = podsByWorkload(groups);
        return groups.stream()
                .filter(group -> now.getOrDefault(group.workload(), 0L) > before.getOrDefault(group.workload(), 0L))
                .toList();
    }

    private static Map<Workload, Long> podsByWorkload(List<PendingGroup> groups) {
        return groups.stream().collect(Collectors.toMap(PendingGroup::workload, PendingGroup::pods, Long::sum));
    }

    private String cause(ClusterSnapshot cluster, List<PendingGroup> pending) {
        Set<Workload> held = drain.remainingPods().stream().map(cluster::workload).collect(Collectors.toSet());
        return Stream.of(
                drain.blockingBudgets().stream()
                        .map(budget -> "budget " + budget.namespace() + "/" + budget.name() + " " + budget.cause()),
                pending.stream().filter(group -> held.contains(group.workload()))
                        .map(group -> "a pod of " + group.workload().reference() + " is pending: " + group.cause()),
                drain.errors().stream()).flatMap(causes -> causes.limit(1)).collect(Collectors.joining("; "));
    }

    /** Returns the drain of the last wave that has begun. */
    Drain drain() {
        return drain;
    }

    Result result() {
        return new Result(waveCount(), completed, stall, availability.lows(), List.copyOf(waiting.values()));
    }
}

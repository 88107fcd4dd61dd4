package io.myriad.whatif.change;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.control.informer.ObjectKey;
import io.myriad.whatif.manifest.Review;
import io.myriad.whatif.source.ServiceInfo;

/** Carries out a plan on a copy that has started with the plan's initial outage. */
public final class Rehearsal {
    private final Plan plan;
    private final Simulator copy;
    private final Consumer<String> progress;
    private final ClusterSnapshot before;
    private final Availability availability;
    private final Machines machines;
    private List<Simulator.Applied> applied = List.of();
    private @Nullable Review review;
    private Drain drain;
    private @Nullable Upgrade upgrade;
    private String unfinished;

    private Rehearsal(Plan plan, Simulator copy, Consumer<String> progress, ClusterSnapshot before, String unfinished) {
        this.plan = plan;
        this.copy = copy;
        this.progress = progress;
        this.before = before;
        this.unfinished = unfinished;
        this.availability = new Availability(before);
        this.machines = new Machines(copy, plan.remnants(), availability);
        this.drain = new Drain(copy, availability, Set.of());
    }

    /**
     * Applies the plan to the copy and waits for the copy to settle.
     *
     * @param progress receives short remarks about the current step
     */
    public static Outcome run(Plan plan, Simulator copy, Consumer<String> progress) throws InterruptedException {
        ClusterSnapshot before = plan.source().snapshot();
        String unfinished = "";
        try {
            ClusterSnapshot settled = copy.settle();
            if (!plan.startsWithLoss()) {
                before = settled;
                copy.takeActivity();
            }
        } catch (Settling.TimeoutException e) {
            unfinished = String.valueOf(e.getMessage());
        }
        return new Rehearsal(plan, copy, progress, before, unfinished).run(true);
    }

    /** Applies manifests to a copy that has settled, without a search for capacity, so that the copy can be used again. */
    public static Outcome deploy(Plan plan, Simulator copy) throws InterruptedException {
        copy.takeActivity();
        return new Rehearsal(plan, copy, _ -> {}, copy.snapshot(), "").run(false);
    }

    private Outcome run(boolean searchesCapacity) throws InterruptedException {
        availability.observe(before, plan.initialOutage().pods());
        try {
            if (unfinished.isEmpty()) {
                change();
            }
        } catch (Settling.TimeoutException e) {
            unfinished = String.valueOf(e.getMessage());
        }
        ClusterSnapshot after = copy.snapshot();
        Drain last = upgrade == null ? drain : upgrade.drain();
        // The search for capacity changes the copy, so all else is read first.
        Function<CapacitySearch.Result, Outcome> outcome = observe(after, last);
        return outcome.apply(searchesCapacity && unfinished.isEmpty()
                ? new CapacitySearch(copy, machines, last, CapacitySearch.shapes(plan, machines.added(), before, after))
                        .run(after, progress)
                : new CapacitySearch.Result(List.of(), PendingGroup.total(PendingGroup.of(after)),
                        last.remainingPods().size(), false));
    }

    private Function<CapacitySearch.Result, Outcome> observe(ClusterSnapshot after, Drain last)
            throws InterruptedException {
        Review manifests = review == null ? copy.review(null) : review;
        Map<ObjectKey, ServiceInfo> services = copy.services();
        Simulator.Activity activity = copy.takeActivity();
        List<Availability.Low> lows = availability.lows();
        List<Drain.BlockingBudget> blocking = last.blockingBudgets();
        List<PodInfo> blocked = last.remainingPods();
        List<String> errors = last.errors();
        Upgrade.Result course = upgrade == null ? null : upgrade.result();
        List<String> warnings = Stream.concat(plan.initialOutage().warnings().stream(), machines.warnings().stream())
                .distinct().toList();
        return capacity -> new Outcome(plan, before, after, services, applied, manifests, activity, lows, blocking,
                blocked,
                errors, course, capacity, warnings, unfinished);
    }

    private void change() throws InterruptedException {
        Targets targets = plan.targets();
        copy.cordon(targets.drained(), true);
        machines.add(plan.newNodes());
        if (!plan.startsWithLoss()) {
            machines.stop(targets.lost(), targets.removed());
        }
        applied = copy.apply(plan.changesNodes());
        ClusterSnapshot settled = copy.settle();
        review = copy.review(settled);
        if (!targets.drained().isEmpty()) {
            progress.accept("(draining)");
            drain = new Drain(copy, availability, targets.drained());
            drain.run();
            Set<String> empty = new HashSet<>(targets.drained());
            drain.remainingPods().forEach(pod -> empty.remove(pod.node()));
            machines.stop(empty, Set.of());
        }
        if (!plan.scenario().upgrade().nodes().isEmpty()) {
            upgrade = new Upgrade(copy, machines, availability, plan.scenario().upgrade(), plan.waves());
            upgrade.run(progress);
        }
        availability.observe(plan.changesNodes() ? copy.settle() : settled, List.of());
    }
}

package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.informer.ObjectKey;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.change.InitialObjects;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Targets;
import io.myriad.whatif.source.Source;

/** Collects what the user should know about a change, although it does not affect the verdict. */
final class Warnings {
    /** The annotations of pods and Nodes for which autoscalers wait, with the value that has no such effect. */
    private static final Map<String, String> HOLDING_ANNOTATIONS = new TreeMap<>(Map.of("karpenter.sh/do-not-disrupt",
            "false", "karpenter.sh/do-not-evict", "false", "cluster-autoscaler.kubernetes.io/safe-to-evict", "true",
            "cluster-autoscaler.kubernetes.io/scale-down-disabled", "false"));

    private final Outcome outcome;
    private final Source source;
    private final List<Remark> warnings;

    private Warnings(Outcome outcome) {
        this.outcome = outcome;
        this.source = outcome.plan().source();
        this.warnings = new ArrayList<>(outcome.warnings().stream().map(Remark::new).toList());
    }

    static List<Remark> of(Outcome outcome, Footprint change, List<Workload> interrupted, List<Problem> problems) {
        Warnings all = new Warnings(outcome);
        all.ofDrain(change);
        all.add("these workloads have no ready pod until their replacements have started", interrupted.stream());
        all.ofNewPods(change, problems);
        all.ofManifests();
        return all.warnings;
    }

    private void ofDrain(Footprint change) {
        Targets targets = outcome.plan().targets();
        List<PodInfo> evicted = change.displaced().stream().filter(pod -> Footprint.isEvicted(pod, targets)).toList();
        Set<String> staying = outcome.after().pods().stream().map(PodInfo::uid).collect(Collectors.toSet());
        List<PodInfo> gone = evicted.stream().filter(pod -> !staying.contains(pod.uid())).toList();
        add("these workloads lose the data in their emptyDir volumes", withVolume(gone, "emptyDir"));
        add("these workloads leave the data of their hostPath volumes behind", withVolume(gone, "hostPath"));
        List<String> nodes = Stream.concat(targets.drained().stream(), targets.upgraded().stream()).toList();
        HOLDING_ANNOTATIONS.forEach((annotation, harmless) -> {
            Predicate<ObjectView> holds = object -> {
                String value = object.at("metadata").at("annotations").at(annotation).text();
                return !value.isEmpty() && !value.equals(harmless) && !value.equals("on-completion");
            };
            add("unlike kubectl drain, an autoscaler would wait because of the annotation " + annotation + " of",
                    Stream.concat(
                            evicted.stream().filter(pod -> holds.test(source.view(pod)))
                                    .map(outcome.before()::workload),
                            nodes.stream().filter(name -> holds.test(source.view(Key.NODE, "", name)))
                                    .map(name -> new Workload("Node", "", name))));
        });
        add("kubectl drain would wait for the kubelets of these nodes, which are down", nodes.stream()
                .filter(name -> targets.lost().contains(name)
                        || outcome.plan().initialOutage().unreachable().contains(name)));
        if (source.gaps().isModel() && !evicted.isEmpty()
                && source.objects(Assessment.BUDGET + ".policy").findAny().isEmpty()) {
            warnings.add(
                    new Remark("the files were not exported from a cluster, so they are taken as complete: there are no"
                            + " PodDisruptionBudgets"));
        }
    }

    private Stream<Workload> withVolume(List<PodInfo> pods, String type) {
        return pods.stream().filter(pod -> {
            for (ObjectView volume : source.view(pod).at("spec").at("volumes")) {
                if (volume.at(type).isPresent()) {
                    return true;
                }
            }
            return false;
        }).map(outcome.before()::workload);
    }

    private void ofManifests() {
        outcome.review().cautions().forEach((caution, objects) -> add(caution.text(), objects.stream()));
        add("these Services have no endpoints, since their workloads are scaled to zero",
                Backends.scaledToZero(outcome));
        add("these were not read, and are assumed to exist because they were needed before the change",
                outcome.review().assumed().stream());
    }

    private void ofNewPods(Footprint change, List<Problem> problems) {
        Set<Workload> rolledOut = change.rolledOut();
        Set<Workload> failing = problems.stream().map(Problem::object).collect(Collectors.toSet());
        add("images and programs are not checked, so the new pods of these workloads are assumed to work",
                rolledOut.stream().filter(workload -> !failing.contains(workload)));
        if (!change.outages().isEmpty()) {
            add("the source has no pods of these workloads, so the copy's scheduler has chosen their nodes",
                    source.unstarted().stream());
        }
        add("these ServiceAccounts were not read, and are assumed to exist", change.newPods().entrySet().stream()
                .filter(pod -> rolledOut.contains(pod.getKey()))
                .map(pod -> new ObjectKey(pod.getKey().namespace(),
                        pod.getValue().path("spec").path("serviceAccountName").asString("")))
                .filter(key -> !key.name().equals("default")
                        && source.isPlaceholder("ServiceAccount", key.namespace(), key.name())));
        if (change.needsRoom()) {
            add("these nodes are under pressure or without a network, and take no new pods",
                    InitialObjects.nodesUnderPressure(source).stream());
        }
    }

    private void add(String text, Stream<?> things) {
        Remark.about(text, things).ifPresent(warnings::add);
    }
}

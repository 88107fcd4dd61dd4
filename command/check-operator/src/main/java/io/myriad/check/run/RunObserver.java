package io.myriad.check.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.check.model.Grant;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.model.SecretValues;
import io.myriad.check.model.Snapshot;

/** Reads the cluster and the recording of one run, and describes them as a {@link Run}. */
final class RunObserver {
    /** Each costs a request, and the report names no more. */
    private static final int EXPLAINED_PODS = 3;

    final SupervisedOperator operator;
    /** The samples, and the namespaces that are deleted with them. */
    final Set<ObjectKey> samples = new HashSet<>();
    final Set<String> gaps = new LinkedHashSet<>();
    private final ClusterObjects objects;
    private final SecretValues secrets;
    private final Recording recording;

    RunObserver(ClusterRunner runner, Plan plan) {
        this.objects = runner.objects;
        this.secrets = runner.traffic.secrets;
        this.operator = new SupervisedOperator(runner, plan, () -> Snapshot.of(managed()));
        this.recording = operator.recording;
    }

    /** Returns the samples, and the objects that the operator has written. */
    Set<ObjectKey> written() {
        return Stream.concat(samples.stream(), recording.log.written().stream()).collect(Collectors.toSet());
    }

    private List<Snapshot.Item> managed() {
        return objects.managed(written(), recording.locks());
    }

    /** Returns a step that ends now, with these new pods in the cluster. */
    Run.Step step(Run.Action action, String title, boolean settled, List<ObjectNode> pods) {
        List<Snapshot.Item> items = managed();
        List<Snapshot.Item> custom = items.stream().filter(item -> item.custom() && samples.contains(item.key()))
                .toList();
        List<String> unready = Stream
                .concat(custom.stream().map(Readiness::ofSample).flatMap(Optional::stream), unready(pods).stream())
                .toList();
        Set<ObjectKey> written = recording.log.written();
        Stream<Grant> delegated = items.stream()
                .filter(item -> item.key().group().equals(Grant.RBAC_GROUP) && written.contains(item.key()))
                .flatMap(item -> Grant.of(item.object(), item.key().namespace()).stream());
        return new Run.Step(action, title, settled, recording.log.millis(), Snapshot.of(items),
                custom.stream().anyMatch(Readiness::reportsReady), unready,
                Stream.concat(delegated, recording.requiredGrants().stream()).toList(),
                recording.transfers.watchedResources(), operator.peakBytes());
    }

    /** Describes the pods that are not ready. Only an Event says why a pod waits, as for a missing ConfigMap. */
    private List<String> unready(List<ObjectNode> pods) {
        List<String> causes = new ArrayList<>();
        for (ObjectNode pod : pods) {
            Readiness.ofPod(pod).ifPresent(cause -> causes.add(causes.size() < EXPLAINED_PODS
                    ? cause + objects.lastWarning(pod).map(warning -> " (" + warning + ")").orElse("")
                    : cause));
        }
        return causes;
    }

    Run run(List<Run.Step> steps, String exit) {
        Transfers transfers = recording.transfers;
        Map<Run.Transfer, Long> bytes = transfers.bytes();
        if (recording.log.isTruncated() || transfers.isTruncated()) {
            gaps.add(
                    "the operator exceeded the limits of the recording, such as " + CallLog.MAX_CALLS + " requests, or "
                            + CallLog.MAX_DISTINCT + " objects written");
        }
        return new Run(List.copyOf(steps), recording.log.calls(), bytes, transfers.changingResources(),
                operator.injection(),
                recording.contacts(), recording.missingOwnerGrants(), List.copyOf(gaps), exit, recording.output.lines(),
                secrets);
    }
}

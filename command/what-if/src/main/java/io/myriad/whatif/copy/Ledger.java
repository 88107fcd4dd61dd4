package io.myriad.whatif.copy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.Workload;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.schema.Schema;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.RemoteServers;
import io.myriad.scheduler.model.PodReader;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.manifest.Caution;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.References;
import io.myriad.whatif.manifest.Revision;
import io.myriad.whatif.manifest.Trials;

/** Records what a deployment does to the objects of a copy, and tries a Job of each CronJob that it changes. */
public final class Ledger {
    private final ApiClient client;
    private final WatchedCluster cluster;
    private final References references;
    private final List<Simulator.Applied> applied = new ArrayList<>();
    private final List<ObjectChange> changes = new ArrayList<>();
    private final Map<Caution, List<Workload>> cautions = new EnumMap<>(Caution.class);

    Ledger(ApiClient client, WatchedCluster cluster, References references) {
        this.client = client;
        this.cluster = cluster;
        this.references = references;
    }

    /** Returns an empty ledger of the same copy. */
    Ledger blank() {
        return new Ledger(client, cluster, references);
    }

    /** Returns the writes that have changed something. */
    List<Simulator.Applied> applied() {
        return List.copyOf(applied);
    }

    List<ObjectChange> changes() {
        return changes.stream().sorted(Comparator.comparing(ObjectChange::result)).toList();
    }

    Map<Caution, List<Workload>> cautions() {
        return cautions;
    }

    void add(ObjectChange change) {
        changes.add(change);
    }

    /** Adds the result of a manifest that has a namespace exactly if its kind has. */
    void add(Manifest manifest, ObjectChange.Result result, String cause) {
        add(new ObjectChange(new Workload(manifest.kind(), manifest.namespace(), manifest.name()),
                manifest.place().toString(), result, cause, List.of()));
    }

    /** Records that an object is gone, or is being deleted. */
    void deleted(Manifest manifest) {
        references.deleted(Key.of(manifest.object()));
        if (manifest.kind().equals("CronJob")) {
            deleteTrial(Key.of(manifest.object()));
        }
        add(manifest, ObjectChange.Result.DELETED, "");
    }

    /**
     * Records a write, and returns its effect.
     *
     * @param before null if the object is new
     * @throws StatusException if the Job of a CronJob is refused
     */
    ObjectChange.Result written(Manifest manifest, GroupVersionResource resource, @Nullable ObjectNode before,
            ObjectNode after) {
        cluster.expect(resource, after);
        references.applied(after);
        if (before != null && Revision.lost(before, after).isEmpty() && Revision.lost(after, before).isEmpty()) {
            return ObjectChange.Result.UNCHANGED;
        }
        Key key = Key.of(after);
        apply(manifest, resource, before, after);
        Caution.of(manifest.object(), before, after).ifPresent(caution -> cautions
                .computeIfAbsent(caution, _ -> new ArrayList<>())
                .add(new Workload(key.shortKind(), key.namespace(), key.name())));
        if (key.kind().equals(Key.CRON_JOB)) {
            deleteTrial(key);
            if (!manifest.object().path("spec").path("suspend").asBoolean(false)) {
                ObjectNode job = client.create(ApiPath.of(Resources.JOBS).in(key.namespace()), Trials.jobOf(after));
                cluster.expect(Resources.JOBS, job);
                apply(manifest, Resources.JOBS, null, job);
            }
        }
        return before == null ? ObjectChange.Result.CREATED : ObjectChange.Result.CHANGED;
    }

    private void deleteTrial(Key cronJob) {
        ApiPath trial = ApiPath.of(Resources.JOBS).in(cronJob.namespace()).named(Trials.jobName(cronJob.name()));
        if (client.find(trial) != null) {
            client.delete(trial, DeleteOptions.DEFAULT.withPropagation("Background"));
        }
    }

    private void apply(Manifest manifest, GroupVersionResource resource, @Nullable ObjectNode before,
            ObjectNode after) {
        JsonNode spec = after.path("spec");
        applied.add(new Simulator.Applied(manifest.description(), Key.of(after), resource,
                PodReader.strings(after.path("metadata").path("labels")),
                (RemoteServers.isRegistration(after) || Schema.builtin().resource(resource) == null)
                        && (before == null || Revision.differ(before, after)),
                before == null, before != null && !before.path("spec").path("replicas").equals(spec.path("replicas")),
                before != null && Trials.needsSurge(spec)
                        && !before.path("spec").path("template").equals(spec.path("template"))));
    }
}

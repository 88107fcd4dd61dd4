package io.myriad.whatif.change;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.Views;
import io.myriad.api.patch.StrategicMergePatch;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiObject;
import io.myriad.controller.model.JobPod;
import io.myriad.importer.copy.CopiedObjects;
import io.myriad.importer.copy.Key;
import io.myriad.model.taint.Taint;
import io.myriad.whatif.node.NodeIdentity;
import io.myriad.whatif.source.Source;

/** Edits the source's objects before a copy starts, which costs far less than writes through its API. */
public final class InitialObjects {
    /** How long ago terminating pods were deleted. Quotas count them until their grace period has passed. */
    private static final Duration DELETED_AGO = Duration.ofHours(1);

    private final CopiedObjects objects;
    private final Instant now;

    private InitialObjects(CopiedObjects objects, Instant now) {
        this.objects = objects;
        this.now = now;
    }

    /** Returns the objects of a copy in which an outage has already happened. */
    public static CopiedObjects of(Source source, Outage outage, Instant now) {
        InitialObjects initial = new InitialObjects(source.fork(), now);
        initial.skipMinReadySeconds(source.snapshot());
        initial.dropOperatorsFinalizers();
        initial.addDefaultServiceAccounts();
        nodesUnderPressure(source).forEach(name -> initial.taint(name, NodeIdentity.PRESSURE_TAINT));
        initial.inflict(outage);
        return initial.objects;
    }

    /** Returns the nodes that take no new pods because of a condition that the import ends. */
    public static List<String> nodesUnderPressure(Source source) {
        return source.objects(Key.NODE)
                .filter(node -> Stream.of("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")
                        .anyMatch(type -> Views.condition(Views.of(node).at("status"), type, "True").isPresent()))
                .map(ApiObject::name).toList();
    }

    private void skipMinReadySeconds(ClusterSnapshot cluster) {
        cluster.controllers().values().stream().filter(one -> one.minReadySeconds() > 0).map(ControllerInfo::id)
                .forEach(id -> objects.edit(Source.key(id),
                        object -> object.withObjectProperty("spec").remove("minReadySeconds")));
    }

    /** No operator would remove them in the copy, so evicted pods would never go. */
    private void dropOperatorsFinalizers() {
        objects.ofKind(Key.POD).forEach((key, value) -> {
            if (!value.isBeingDeleted()) {
                value.finalizers(finalizer -> {
                    if (!finalizer.equals(JobPod.FINALIZER)) {
                        objects.edit(key, pod -> pod.withObjectProperty("metadata").withArrayProperty("finalizers")
                                .removeIf(one -> one.asString("").equals(finalizer)));
                    }
                });
            }
        });
    }

    /** Their controller would create them too late for the first replacements, which admission would refuse. */
    private void addDefaultServiceAccounts() {
        objects.ofKind("Namespace").keySet().stream().map(key -> new Key("ServiceAccount", key.name(), "default"))
                .filter(key -> !objects.has(key)).forEach(key -> objects.put(objects.placeholder(key)));
    }

    private void taint(String node, String key) {
        objects.edit(new Key(Key.NODE, "", node), object -> {
            ArrayNode taints = object.withObjectProperty("spec").withArrayProperty("taints");
            String effect = Taint.Effect.NO_SCHEDULE.text();
            taints.removeIf(
                    one -> one.path("key").asString("").equals(key) && one.path("effect").asString("").equals(effect));
            taints.addObject().put("key", key).put("effect", effect);
        });
    }

    private void inflict(Outage outage) {
        outage.removed().forEach(name -> objects.remove(new Key(Key.NODE, "", name)));
        for (String name : outage.unreachable()) {
            patch(new Key(Key.NODE, "", name), Outage.nodePatch(now));
            taint(name, Outage.UNREACHABLE.key());
        }
        outage.fates().forEach((fate, pods) -> pods
                .forEach(pod -> inflict(fate, new Key(Key.POD, pod.key().namespace(), pod.key().name()))));
    }

    private void inflict(Outage.Fate fate, Key key) {
        // Without a finalizer, a failed pod would be gone before its Job has counted it.
        if (fate == Outage.Fate.GONE
                || (fate == Outage.Fate.FAILED && objects.tree(key).path("metadata").path("finalizers").isEmpty())) {
            objects.remove(key);
            return;
        }
        ObjectNode patch = Outage.podPatch(fate, now);
        if (fate != Outage.Fate.STRANDED) {
            patch.putObject("metadata").put("deletionTimestamp", Timestamps.format(now.minus(DELETED_AGO)))
                    .put("deletionGracePeriodSeconds", fate == Outage.Fate.FAILED ? 0 : 1);
        }
        patch(key, patch);
    }

    private void patch(Key key, ObjectNode patch) {
        objects.put(StrategicMergePatch.apply(objects.tree(key), patch,
                Schema.builtin().type("io.k8s.api.core.v1." + key.kind())));
    }
}

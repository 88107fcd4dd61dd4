package io.myriad.controller.simulatedstorage;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedStorageClass;
import io.myriad.controller.model.CachedVolume;
import io.myriad.controller.model.Node;

/** Provisions, expands and deletes the volumes of StorageClasses whose provisioner is {@value #NAME}. */
public final class SimulatedProvisioner implements Controller {
    static final String NAME = "simulated.myriad.io";
    private static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";
    private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";
    private static final int WORKERS = 8;
    /**
     * How often a data source that cannot be used is checked again. Snapshots are not watched: their CRD is optional.
     */
    private static final long SOURCE_POLL_MILLIS = 1_000;
    /** The name of a data source is not validated, and must not change the meaning of a field selector. */
    private static final Pattern OBJECT_NAME = Pattern.compile("[a-z0-9.-]{1,253}");
    private static final GroupVersionResource SNAPSHOTS = new GroupVersionResource(DataSource.SNAPSHOT_GROUP, "v1",
            "volumesnapshots");

    private final ControllerContext context;
    private final Informer<CachedClaim> claims;
    private final Informer<CachedVolume> volumes;
    private final Informer<CachedStorageClass> classes;
    private final Informer<Node> nodes;
    private final EventRecorder recorder;
    private final ControlLoop<ObjectKey> claimLoop;
    private final ControlLoop<ObjectKey> volumeLoop;
    /** The UID and last event of each claim that waits for its data source, so that polling does not repeat events. */
    private final Map<ObjectKey, String> reported = new ConcurrentHashMap<>();

    public SimulatedProvisioner(ControllerContext context) {
        this.context = context;
        this.claims = context.informers().volumeClaims();
        this.volumes = context.informers().volumes();
        this.classes = context.informers().storageClasses();
        this.nodes = context.informers().nodes();
        this.recorder = context.recorder(NAME);
        this.claimLoop = ControlLoop.over(claims, context, WORKERS, this::provide);
        this.volumeLoop = ControlLoop.over(volumes, context.named(context.name() + "-volumes"), WORKERS,
                this::delete);
        claims.addHandler(ControlLoop.enqueueing(claimLoop));
        volumes.addHandler(ControlLoop.enqueueing(volumeLoop));
    }

    @Override
    public String name() {
        return context.name();
    }

    @Override
    public void start() {
        reported.clear();
        claimLoop.start();
        volumeLoop.start();
    }

    @Override
    public CompletableFuture<Void> stop(long graceMillis) {
        return CompletableFuture.allOf(claimLoop.stop(graceMillis), volumeLoop.stop(graceMillis));
    }

    /**
     * Provisions or expands a claim's volume. The binder annotates such claims with the provisioner, and the scheduler
     * with the selected node.
     */
    private Requeue provide(ObjectKey key) {
        String lastReport = reported.remove(key);
        CachedClaim claim = claims.get(key);
        if (claim != null && claim.fields().needsExpansion()) {
            ApiErrors.ignoreNotFound(() -> resize(claim));
            return Requeue.NONE;
        }
        if (claim == null || !claim.fields().volumeName().isEmpty() || claim.fields().storageClassName() == null
                || claim.meta().terminating()) {
            return Requeue.NONE;
        }
        CachedStorageClass storageClass = classes.get("", claim.fields().storageClassName());
        if (storageClass == null || !storageClass.fields().provisioner().equals(NAME)) {
            return Requeue.NONE;
        }
        ObjectNode tree = claim.object().tree();
        JsonNode annotations = tree.path("metadata").path("annotations");
        String node = annotations.path(SELECTED_NODE).asString("");
        if (!annotations.path(PROVISIONER).asString("").equals(NAME)
                || storageClass.fields().waitsForFirstConsumer() && node.isEmpty()
                || volumes.get("", SimulatedVolume.name(tree)) != null) {
            return Requeue.NONE;
        }
        DataSource source = DataSource.of(tree);
        if (source != null && !source.isClaim() && !source.isSnapshot()) {
            return Requeue.NONE; // a volume populator creates the volume
        }
        String problem = source == null ? "" : problem(claim, source);
        if (!problem.isEmpty()) {
            String report = claim.meta().uid() + problem;
            if (!report.equals(lastReport)) {
                recorder.record(Event.warning(claim.object().reference(), "ProvisioningFailed",
                        "failed to provision volume with StorageClass \"" + storageClass.name() + "\": " + problem));
            }
            reported.put(key, report);
            return Requeue.after(SOURCE_POLL_MILLIS);
        }
        recorder.record(Event.normal(claim.object().reference(), "Provisioning",
                "External provisioner is provisioning volume for claim \"" + key + "\""));
        ObjectNode volume = SimulatedVolume.of(tree, storageClass.object().tree(), nodes.get("", node));
        try {
            context.client().create(ApiPath.of(Resources.PERSISTENT_VOLUMES), volume);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.ALREADY_EXISTS) {
                throw e;
            }
        }
        recorder.record(Event.normal(claim.object().reference(), "ProvisioningSucceeded",
                "Successfully provisioned volume " + SimulatedVolume.name(tree)));
        return Requeue.NONE;
    }

    /** Returns why a claim or snapshot cannot be used as a data source, or empty if it can. */
    private String problem(CachedClaim claim, DataSource source) {
        String namespace = claim.meta().namespace();
        String problem;
        if (source.isClaim()) {
            CachedClaim original = claims.get(namespace, source.name());
            problem = DataSource.cloneProblem(claim, original,
                    original == null ? null : volumes.get("", original.fields().volumeName()));
        } else {
            problem = snapshotExists(namespace, source.name()) ? "" : "the snapshot does not exist";
        }
        return problem.isEmpty()
                ? ""
                : "error getting handle for DataSource Type " + source.kind() + " by Name " + source.name() + ": "
                        + problem;
    }

    /** Uses a list, which the role of the controller manager allows for every resource. */
    private boolean snapshotExists(String namespace, String name) {
        if (!OBJECT_NAME.matcher(name).matches()) {
            return false;
        }
        try {
            return !context.client()
                    .list(ApiPath.of(SNAPSHOTS).in(namespace), Selection.fields("metadata.name=" + name),
                            0, "")
                    .items().isEmpty();
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    private void resize(CachedClaim claim) {
        CachedVolume volume = volumes.get("", claim.fields().volumeName());
        if (volume == null) {
            return;
        }
        ObjectNode tree = volume.object().tree();
        if (!isOurs(tree)) {
            return;
        }
        String size = claim.fields().requested().toString();
        recorder.record(Event.normal(claim.object().reference(), "Resizing",
                "External resizer is resizing volume " + claim.fields().volumeName()));
        if (volume.fields().capacity().compareTo(claim.fields().requested()) < 0) {
            tree.withObject("spec").withObject("capacity").put("storage", size);
            context.client().update(ApiPath.of(Resources.PERSISTENT_VOLUMES).named(claim.fields().volumeName()), tree);
        }
        ObjectNode resized = claim.object().tree();
        resized.withObject("status").withObject("capacity").put("storage", size);
        context.client().update(ApiPath.of(Resources.PERSISTENT_VOLUME_CLAIMS).in(claim.meta().namespace())
                .named(claim.meta().name()).sub("status"), resized);
        recorder.record(Event.normal(claim.object().reference(), "VolumeResizeSuccessful", "Resize volume succeeded"));
    }

    private static boolean isOurs(ObjectNode volume) {
        return volume.path("metadata").path("annotations").path("pv.kubernetes.io/provisioned-by").asString("")
                .equals(NAME);
    }

    private Requeue delete(ObjectKey key) {
        CachedVolume volume = volumes.get(key);
        if (volume == null || !volume.fields().phase().equals("Released") || volume.meta().terminating()) {
            return Requeue.NONE;
        }
        ObjectNode tree = volume.object().tree();
        if (isOurs(tree) && tree.path("spec").path("persistentVolumeReclaimPolicy").asString("").equals("Delete")) {
            ApiErrors.ignoreNotFound(() -> context.client().delete(
                    ApiPath.of(Resources.PERSISTENT_VOLUMES).named(key.name()),
                    DeleteOptions.ofUid(volume.meta().uid())));
        }
        return Requeue.NONE;
    }
}

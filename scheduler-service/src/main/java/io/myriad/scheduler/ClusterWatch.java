package io.myriad.scheduler;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Schema;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Extractor;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;
import io.myriad.model.storage.StorageClass;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceClass;
import io.myriad.scheduler.device.DeviceSlice;
import io.myriad.scheduler.device.DeviceTaintRule;
import io.myriad.scheduler.loop.Input;
import io.myriad.scheduler.model.Attachment;
import io.myriad.scheduler.model.CsiDriver;
import io.myriad.scheduler.model.CsiNode;
import io.myriad.scheduler.model.DisruptionBudget;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.NodeReader;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodReader;
import io.myriad.scheduler.model.StorageCapacity;
import io.myriad.scheduler.model.Workload;

/** Watches the objects that scheduling depends on and passes their changes to the loop. */
final class ClusterWatch {
    private static final Selection NOT_ENDED = Selection.fields("status.phase!=Succeeded,status.phase!=Failed");
    /** The resources whose selectors spread pods by default. */
    private static final Set<GroupVersionResource> SPREADING = Set.of(Resources.SERVICES, Resources.REPLICA_SETS,
            Resources.STATEFUL_SETS, Resources.REPLICATION_CONTROLLERS);
    /** Without budgets only preemption waits, and without claims only the pods that have one. */
    private static final Set<GroupVersionResource> DISPENSABLE = Stream.concat(SPREADING.stream(),
            Stream.of(Resources.POD_DISRUPTION_BUDGETS, Resources.PERSISTENT_VOLUME_CLAIMS))
            .collect(Collectors.toUnmodifiableSet());

    private final InformerFactory informers;
    private final Features features;
    private final Consumer<Input> loop;

    ClusterWatch(InformerFactory informers, Features features, Consumer<Input> loop) {
        this.features = features;
        this.informers = informers;
        this.loop = loop;
    }

    /** Starts the informers. The future completes when their initial lists have been passed to the loop. */
    CompletableFuture<Void> start() {
        PodReader pods = new PodReader();
        NodeReader nodes = new NodeReader();
        follow(InformerSpec.<Pod>of(Resources.PODS, object -> pods.read(object.bytes())).select(NOT_ENDED),
                (key, before, now) -> new Input.PodSeen(before, now));
        follow(InformerSpec.<Node>of(Resources.NODES, object -> nodes.readShared(object.view())),
                (key, before, now) -> new Input.NodeSeen(before, now));
        follow(InformerSpec.of(Resources.NAMESPACES, object -> strings(object.tree().path("metadata").path("labels"))),
                (key, before, now) -> new Input.NamespaceSeen(key.name(), now));
        follow(InformerSpec.of(Resources.SERVICES, ClusterWatch::selector),
                (key, before, now) -> new Input.ServiceSeen(key.namespace(), key.name(), now));
        workloads(Resources.REPLICA_SETS, Workload.Kind.REPLICA_SET);
        workloads(Resources.STATEFUL_SETS, Workload.Kind.STATEFUL_SET);
        follow(InformerSpec.of(Resources.REPLICATION_CONTROLLERS, ClusterWatch::selector),
                (key, before, now) -> new Input.WorkloadSeen(key.namespace(),
                        new Workload(Workload.Kind.REPLICATION_CONTROLLER, key.name()),
                        now == null ? null : LabelSelector.ofLabels(now)));
        follow(InformerSpec.of(Resources.POD_DISRUPTION_BUDGETS, object -> DisruptionBudget.read(object.tree())),
                (key, before, now) -> new Input.BudgetSeen(key.namespace(), key.name(), now));
        follow(InformerSpec.of(Resources.PERSISTENT_VOLUME_CLAIMS, object -> PersistentVolumeClaim.of(object.tree())),
                (key, before, now) -> new Input.ClaimSeen(key.namespace(), key.name(), before, now));
        follow(InformerSpec.of(Resources.PERSISTENT_VOLUMES, object -> PersistentVolume.of(object.tree())),
                (key, before, now) -> new Input.VolumeSeen(key.name(), before, now));
        follow(InformerSpec.of(Resources.STORAGE_CLASSES, object -> StorageClass.of(object.tree())),
                (key, before, now) -> new Input.StorageClassSeen(key.name(), before, now));
        follow(InformerSpec.of(Resources.CSI_DRIVERS, object -> CsiDriver.read(object.tree())),
                (key, before, now) -> new Input.DriverSeen(key.name(), now));
        follow(InformerSpec.of(Resources.CSI_NODES, object -> CsiNode.read(object.tree())),
                (key, before, now) -> new Input.NodeDriversSeen(key.name(), before, now));
        follow(InformerSpec.of(Resources.CSI_STORAGE_CAPACITIES, object -> StorageCapacity.read(object.tree())),
                (key, before, now) -> new Input.CapacitySeen(key.namespace(), key.name(), before, now));
        follow(InformerSpec.of(Resources.VOLUME_ATTACHMENTS, object -> Attachment.read(object.tree())),
                (key, before, now) -> new Input.AttachmentSeen(key.name(), now));
        boolean distinct = features.isEnabled(Feature.DRA_CONSUMABLE_CAPACITY);
        follow(InformerSpec.of(device("resourceclaims"), object -> DeviceClaim.read(object.tree(), distinct)),
                (key, before, now) -> new Input.DeviceClaimSeen(key.namespace(), key.name(), before, now));
        follow(InformerSpec.of(device("resourceslices"), object -> DeviceSlice.read(object.tree())),
                (key, before, now) -> new Input.SliceSeen(key.name(), before, now));
        follow(InformerSpec.of(device("deviceclasses"), object -> DeviceClass.read(object.tree())),
                (key, before, now) -> new Input.DeviceClassSeen(key.name(), before, now));
        GroupVersionResource rules = device("devicetaintrules");
        if (Schema.serves(features, Feature.DRA_DEVICE_TAINT_RULES, rules)) {
            follow(InformerSpec.of(rules, object -> DeviceTaintRule.read(object.tree())),
                    (key, before, now) -> new Input.TaintRuleSeen(key.name(), now));
        }
        informers.start();
        return informers.allSynced(DISPENSABLE).thenRun(() -> loop.accept(new Input.Synced()));
    }

    /** Whether a cache that the choice of victims depends on stands still, because an object is unreadable. */
    static boolean preventsPreemption(InformerFactory informers) {
        return informers.rejected().stream()
                .anyMatch(informer -> !informer.readable().isDone() && !SPREADING.contains(informer.resource()));
    }

    private static GroupVersionResource device(String name) {
        return new GroupVersionResource("resource.k8s.io", "v1", name);
    }

    private void workloads(GroupVersionResource resource, Workload.Kind kind) {
        Extractor<LabelSelector> selector = object -> LabelSelector.of(object.view().at("spec").at("selector").tree());
        follow(InformerSpec.of(resource, selector), (key, before, now) -> new Input.WorkloadSeen(key.namespace(),
                new Workload(kind, key.name()), now));
    }

    private static @Nullable Map<String, String> selector(ApiObject object) {
        JsonNode selector = object.view().at("spec").at("selector").tree();
        return selector.isEmpty() ? null : strings(selector);
    }

    private static Map<String, String> strings(JsonNode object) {
        return PodReader.strings(object);
    }

    /**
     * Converts an informer event to a loop input. {@code before} is null for an addition, and {@code now} for a
     * deletion.
     */
    private interface InputMapper<T> {
        Input toInput(ObjectKey key, @Nullable T before, @Nullable T now);
    }

    private <T> void follow(InformerSpec<T> spec, InputMapper<T> teller) {
        informers.informer(spec).addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, T now, boolean initial) {
                loop.accept(teller.toInput(key, null, now));
            }

            @Override
            public void updated(ObjectKey key, T before, T now) {
                loop.accept(teller.toInput(key, before, now));
            }

            @Override
            public void deleted(ObjectKey key, T last) {
                loop.accept(teller.toInput(key, last, null));
            }
        });
    }
}

package io.myriad.controller.volumeattachment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedVolume;
import io.myriad.controller.model.ClaimUse;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;

/**
 * Maintains a VolumeAttachment for each CSI volume and each node whose pods use it. The driver attaches the volume, and
 * the node's {@code volumesAttached} then informs the kubelet. Drivers whose CSIDriver has
 * {@code attachRequired: false} are skipped.
 */
public final class AttachDetachController implements LoopController {
    private static final ObjectType NODE = Schema.builtin().type("io.k8s.api.core.v1.Node");
    private static final GroupVersionResource DRIVERS = new GroupVersionResource("storage.k8s.io", "v1", "csidrivers");
    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
    private static final String WAITING = "Waiting for detach for volume ";
    private static final int WORKERS = 8;
    /** The timeout after which pods get an event that the driver has not attached the volume. */
    private static final long ATTACH_NANOS = TimeUnit.MINUTES.toNanos(2);
    /** The timeout after which a volume is force-detached from a node that is not ready. */
    private static final long UNMOUNT_NANOS = TimeUnit.MINUTES.toNanos(6);
    private static final long RECHECK_MILLIS = 10_000;

    private final ControllerContext context;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final Informer<CachedClaim> claims;
    private final Informer<CachedVolume> volumes;
    private final VolumeAttachments attachments;
    private final Informer<Boolean> drivers;
    private final Informer<NodeVolumes> nodeVolumes;
    /** The last volume status of deleted nodes that have attachments, since their machines may still be running. */
    private final Map<String, NodeVolumes> deletedNodes = new ConcurrentHashMap<>();
    private final EventRecorder recorder;
    /** When each attachment started waiting: a new one for its driver, an unneeded one for its node to unmount. */
    private final Map<String, Long> waitingSince = new ConcurrentHashMap<>();
    /** The last attach failure by node and attachment, so that each is reported to the pods only once. */
    private final Map<String, Map<String, String>> failures = new ConcurrentHashMap<>();
    private final ControlLoop<ObjectKey> loop;

    public AttachDetachController(ControllerContext context) {
        this.context = context;
        ClusterInformers informers = context.informers();
        this.pods = informers.pods();
        this.nodes = informers.nodes();
        this.claims = informers.volumeClaims();
        this.volumes = informers.volumes();
        this.drivers = informers.own(InformerSpec.<Boolean>of(DRIVERS,
                object -> object.tree().path("spec").path("attachRequired").asBoolean(true)));
        this.nodeVolumes = informers.own(InformerSpec.<NodeVolumes>of(Resources.NODES,
                object -> NodeVolumes.read(object.bytes().view(NODE))));
        this.recorder = context.recorder("attachdetach-controller");
        this.loop = new ControlLoop<>(context, WORKERS, this::concerned, this::reconcile);
        this.attachments = new VolumeAttachments(context.client(), informers, new AttachmentHandler());
        // A CSIDriver change may alter whether attachments are required.
        drivers.addHandler(InformerHandler.ofKey(key -> concerned().forEach(loop::enqueue)));
        nodeVolumes.addHandler(new NodeHandler());
        pods.addHandler(new PodHandler());
        claims.addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, CachedClaim before, CachedClaim now) {
                if (!before.fields().phase().equals(now.fields().phase())) {
                    wakeUsers(key);
                }
            }
        });
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /** Enqueues the nodes of the pods that use a claim. */
    private void wakeUsers(ObjectKey claim) {
        pods.byIndex(ClusterInformers.PODS_BY_CLAIM, claim.toString())
                .forEach(pod -> loop.enqueue(ObjectKey.of(pod.nodeName())));
    }

    private final class AttachmentHandler implements InformerHandler<Attachment> {
        @Override
        public void added(ObjectKey key, Attachment now, boolean initial) {
            wake(now);
        }

        @Override
        public void updated(ObjectKey key, Attachment before, Attachment now) {
            loop.enqueue(ObjectKey.of(now.node()));
        }

        @Override
        public void deleted(ObjectKey key, Attachment last) {
            waitingSince.remove(key.name());
            if (attachments.ofNode(last.node()).isEmpty()) {
                deletedNodes.remove(last.node());
            }
            wake(last);
        }

        /** Enqueues an attachment's node, and any other nodes that may be waiting for its volume. */
        private void wake(Attachment attachment) {
            loop.enqueue(ObjectKey.of(attachment.node()));
            CachedVolume volume = volumes.get("", attachment.volume());
            ObjectKey claim = volume == null ? null : volume.claim();
            if (claim != null) {
                wakeUsers(claim);
            }
        }
    }

    private final class NodeHandler implements InformerHandler<NodeVolumes> {
        @Override
        public void added(ObjectKey key, NodeVolumes now, boolean initial) {
            deletedNodes.remove(key.name());
            if (!now.equals(NodeVolumes.NONE)) {
                loop.enqueue(key);
            }
        }

        @Override
        public void updated(ObjectKey key, NodeVolumes before, NodeVolumes now) {
            loop.enqueue(key);
        }

        @Override
        public void deleted(ObjectKey key, NodeVolumes last) {
            if (!attachments.ofNode(key.name()).isEmpty()) {
                deletedNodes.put(key.name(), last);
                loop.enqueue(key);
            }
        }
    }

    /** Enqueues a node when a pod with claims is bound to it, finishes or is deleted. */
    private final class PodHandler implements InformerHandler<Pod> {
        @Override
        public void added(ObjectKey key, Pod now, boolean initial) {
            if (!initial) {
                wake(now);
            }
        }

        @Override
        public void updated(ObjectKey key, Pod before, Pod now) {
            if (!before.nodeName().equals(now.nodeName()) || before.finished() != now.finished()) {
                wake(now);
            }
        }

        @Override
        public void deleted(ObjectKey key, Pod last) {
            wake(last);
        }

        private void wake(Pod pod) {
            if (!pod.claims().isEmpty() && !pod.nodeName().isEmpty()) {
                loop.enqueue(ObjectKey.of(pod.nodeName()));
            }
        }
    }

    private List<ObjectKey> concerned() {
        List<ObjectKey> keys = new ArrayList<>();
        pods.values().forEach(pod -> {
            if (!pod.claims().isEmpty() && !pod.nodeName().isEmpty()) {
                keys.add(ObjectKey.of(pod.nodeName()));
            }
        });
        attachments.all().forEach(one -> keys.add(ObjectKey.of(one.node())));
        return keys;
    }

    private Requeue reconcile(ObjectKey key) {
        String node = key.name();
        Map<String, NeededVolume> needed = needed(node);
        Map<String, Attachment> there = new TreeMap<>();
        attachments.ofNode(node).forEach(one -> there.put(one.name(), one));
        boolean waits = attach(node, needed, there);
        List<String> attached = new ArrayList<>();
        List<Attachment> unneeded = new ArrayList<>();
        NodeVolumes known = nodeVolumes.get(key);
        for (Attachment attachment : there.values()) {
            NeededVolume need = needed.get(attachment.name());
            if (need != null || attachment.terminating()) {
                if (need != null && attachment.attached() && !attachment.terminating()) {
                    waitingSince.remove(attachment.name());
                    attached.add(need.volume().uniqueName());
                }
            } else if (mayBeMounted(attachment, known)) {
                attached.add(uniqueName(attachment));
                waits = true;
            } else {
                unneeded.add(attachment);
            }
        }
        // Update the node's status before detaching. The response shows if the kubelet has mounted a volume meanwhile.
        NodeVolumes answer = known == null ? null : report(node, known, attached, needed.values());
        for (Attachment attachment : unneeded) {
            if (mayBeMounted(attachment, answer)) {
                waits = true;
            } else {
                attachments.detach(attachment);
            }
        }
        return waits ? Requeue.after(RECHECK_MILLIS) : Requeue.NONE;
    }

    /** Returns the volumes that a node's pods need, by attachment name. */
    private Map<String, NeededVolume> needed(String node) {
        Map<String, NeededVolume> needed = new LinkedHashMap<>();
        for (Pod pod : pods.byIndex(ClusterInformers.PODS_BY_NODE, node)) {
            if (pod.finished()) {
                continue;
            }
            for (ClaimUse use : pod.claims()) {
                ObjectKey claimKey = new ObjectKey(pod.meta().namespace(), use.claim());
                CachedClaim claim = claims.get(claimKey);
                AttachedVolume volume = claim == null || !claim.fields().phase().equals("Bound")
                        ? null
                        : AttachedVolume.of(volumes.get("", claim.fields().volumeName()));
                if (volume != null && !Boolean.FALSE.equals(drivers.get("", volume.driver()))) {
                    needed.computeIfAbsent(volume.attachmentTo(node),
                            any -> new NeededVolume(volume, claimKey, new ArrayList<>())).pods().add(pod);
                }
            }
        }
        return needed;
    }

    /** Starts attaching the missing volumes. Returns whether the node must be checked again later. */
    private boolean attach(String node, Map<String, NeededVolume> needed, Map<String, Attachment> there) {
        boolean waits = false;
        Map<String, String> before = failures.getOrDefault(node, Map.of());
        Map<String, String> now = new HashMap<>();
        for (Map.Entry<String, NeededVolume> one : needed.entrySet()) {
            String name = one.getKey();
            AttachedVolume volume = one.getValue().volume();
            Attachment attachment = there.get(name);
            if (attachment != null && !attachment.attached()) {
                waits = true;
                String error = attachment.error().isEmpty() && waited(attachment) > ATTACH_NANOS
                        ? "timed out waiting for external-attacher of " + volume.driver()
                                + " CSI driver to attach volume " + volume.handle()
                        : attachment.error();
                if (!error.isEmpty()) {
                    now.put(name, "AttachVolume.Attach failed for volume \"" + volume.volume() + "\" : " + error);
                }
            } else if (attachment == null && !attachments.attach(volume, node)) {
                waits = true;
                // Keep the first message: a change of the volume's other users needs no new event.
                String known = before.getOrDefault(name, "");
                List<String> others = attachments.otherNodes(volume, node);
                if (!others.isEmpty()) {
                    now.put(name, known.startsWith(WAITING) ? known : waiting(one.getValue(), others));
                }
            }
        }
        needed.forEach((name, need) -> {
            String failure = now.get(name);
            if (failure != null && !failure.equals(before.get(name))) {
                need.pods().forEach(
                        pod -> recorder.record(Event.warning(pod.reference(), "FailedAttachVolume", failure)));
            }
        });
        if (now.isEmpty()) {
            failures.remove(node);
        } else {
            failures.put(node, now);
        }
        return waits;
    }

    private String waiting(NeededVolume need, List<String> others) {
        String users = pods.byIndex(ClusterInformers.PODS_BY_CLAIM, need.claim().toString()).stream()
                .filter(pod -> others.contains(pod.nodeName()) && !pod.finished()).map(pod -> pod.meta().name())
                .sorted().collect(Collectors.joining(", "));
        return WAITING + '"' + need.volume().volume() + "\" Volume is already " + (users.isEmpty()
                ? "exclusively attached to one node, waiting on detach before it can be attached to another node"
                : "used by pod(s) " + users);
    }

    private String uniqueName(Attachment attachment) {
        AttachedVolume volume = AttachedVolume.of(volumes.get("", attachment.volume()));
        return volume == null ? "" : volume.uniqueName();
    }

    /**
     * Whether an unneeded volume may still be mounted on its node, and so must not be detached yet.
     *
     * @param known the node's volume status, or null if the node was deleted
     */
    private boolean mayBeMounted(Attachment attachment, @Nullable NodeVolumes known) {
        NodeVolumes last = known == null ? deletedNodes.get(attachment.node()) : known;
        return (last == null || last.inUse().contains(uniqueName(attachment))) && !mayForce(attachment);
    }

    /**
     * Whether a volume may be force-detached: its node is out of service, or is not ready after the unmount timeout.
     */
    private boolean mayForce(Attachment attachment) {
        Node node = nodes.get("", attachment.node());
        if (node != null && node.taints().stream().anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE))) {
            return true;
        }
        return waited(attachment) > UNMOUNT_NANOS && (node == null || !node.isReady());
    }

    private long waited(Attachment attachment) {
        long now = context.nanoTime().getAsLong();
        return now - waitingSince.computeIfAbsent(attachment.name(), any -> now);
    }

    /**
     * Updates the node's {@code volumesAttached} and records attach events on the pods. Returns the node's new volume
     * status.
     */
    private @Nullable NodeVolumes report(String node, NodeVolumes known, List<String> attached,
            Collection<NeededVolume> needed) {
        if (Set.copyOf(known.attached()).equals(Set.copyOf(attached))) {
            return known;
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ArrayNode list = patch.putObject("status").putArray("volumesAttached");
        attached.forEach(name -> list.addObject().put("name", name).put("devicePath", ""));
        AtomicReference<@Nullable NodeVolumes> answer = new AtomicReference<>();
        ApiErrors.ignoreNotFound(() -> answer.set(NodeVolumes.read(ObjectView.of(context.client()
                .patch(ApiPath.of(Resources.NODES).named(node).sub("status"), PatchType.MERGE, patch)))));
        for (NeededVolume need : needed) {
            String name = need.volume().uniqueName();
            if (attached.contains(name) && !known.attached().contains(name)) {
                need.pods().forEach(pod -> recorder.record(Event.normal(pod.reference(), "SuccessfulAttachVolume",
                        "AttachVolume.Attach succeeded for volume \"" + need.volume().volume() + "\" ")));
            }
        }
        return answer.get();
    }
}

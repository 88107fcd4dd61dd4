package io.myriad.controller.volumeattachment;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.informer.Index;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.model.ClusterInformers;

/**
 * Manages this controller's VolumeAttachments. An exclusive volume never gets two, even if workers request it for
 * several nodes concurrently, since both nodes would write to it. Thread-safe.
 */
final class VolumeAttachments {
    private static final GroupVersionResource RESOURCE = new GroupVersionResource("storage.k8s.io", "v1",
            "volumeattachments");
    private static final Index<Attachment> BY_NODE = new Index<>("node", (key, one) -> List.of(one.node()));
    private static final Index<Attachment> BY_VOLUME = new Index<>("volume", (key, one) -> List.of(one.volume()));

    private final ApiClient client;
    private final Informer<Attachment> informer;
    /** The exclusive volumes that a worker is currently attaching. */
    private final Set<String> beingAttached = ConcurrentHashMap.newKeySet();
    /** The created attachments of exclusive volumes that the informer has not observed yet. */
    private final ConsistencyStore<String> created = new ConsistencyStore<>();

    VolumeAttachments(ApiClient client, ClusterInformers informers, InformerHandler<Attachment> handler) {
        this.client = client;
        this.informer = informers.own(InformerSpec
                .<Attachment>of(RESOURCE,
                        object -> AttachedVolume.hasAttachment(object.name()) ? Attachment.read(object.tree()) : null)
                .indexed(BY_NODE, BY_VOLUME));
        informer.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, Attachment now, boolean initial) {
                created.forget(now.volume());
            }
        });
        informer.addHandler(handler);
    }

    List<Attachment> all() {
        return List.copyOf(informer.values());
    }

    List<Attachment> ofNode(String node) {
        return informer.byIndex(BY_NODE, node);
    }

    /** Returns the other nodes that have an attachment for the volume, in any state. */
    List<String> otherNodes(AttachedVolume volume, String node) {
        return informer.byIndex(BY_VOLUME, volume.volume()).stream().map(Attachment::node)
                .filter(other -> !other.equals(node)).toList();
    }

    /** Creates a volume's attachment. Returns false if the volume is exclusive and may be attached to another node. */
    boolean attach(AttachedVolume volume, String node) {
        if (!volume.exclusive()) {
            create(volume, node);
            return true;
        }
        if (!beingAttached.add(volume.volume())) {
            return false;
        }
        try {
            if (!created.seen(volume.volume()) || !otherNodes(volume, node).isEmpty()) {
                return false;
            }
            created.wrote(volume.volume(), informer, create(volume, node));
            created.seen(volume.volume()); // drops the entry if the informer has already observed the write
            return true;
        } finally {
            beingAttached.remove(volume.volume());
        }
    }

    private ObjectNode create(AttachedVolume volume, String node) {
        ObjectNode attachment = JsonNodes.FACTORY.objectNode().put("apiVersion", "storage.k8s.io/v1").put("kind",
                "VolumeAttachment");
        attachment.putObject("metadata").put("name", volume.attachmentTo(node));
        attachment.putObject("spec").put("attacher", volume.driver()).put("nodeName", node).putObject("source")
                .put("persistentVolumeName", volume.volume());
        try {
            return client.create(ApiPath.of(RESOURCE), attachment);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.ALREADY_EXISTS) {
                throw e;
            }
            return attachment;
        }
    }

    void detach(Attachment attachment) {
        ApiErrors.ignoreNotFound(
                () -> client.delete(ApiPath.of(RESOURCE).named(attachment.name()), DeleteOptions.DEFAULT));
    }
}

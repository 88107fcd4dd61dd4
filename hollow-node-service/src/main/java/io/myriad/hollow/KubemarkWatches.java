package io.myriad.hollow;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.api.value.Names;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.hollow.api.NodeInput.ObjectRead;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodView;
import io.myriad.model.pod.PodReferences;

/**
 * The watches that a kubelet has besides that of its pods: one of its Node, and one of each Secret and ConfigMap that a
 * pod references until it has ended. As in the kubelet, the watch of an immutable object ends once it has been read.
 * Thread-safe.
 */
final class KubemarkWatches implements AutoCloseable {
    /** @param generation that of the spec from which the objects were read; ephemeral containers can add some */
    private record PodObjects(long generation, List<ObjectName> objects) {}

    private record Content(ObjectRead read, boolean immutable) {}

    private final int node;
    private final InformerFactory informers;
    private final Informer<String> nodeInformer;
    private final Map<String, PodObjects> byPodUid = new HashMap<>();
    private final Map<ObjectName, ObjectWatch> watches = new HashMap<>();
    private boolean closed;

    /** Starts the watch of the Node. It only adds load: kubelets get their Node from the watch of all Nodes. */
    KubemarkWatches(int node, String name, InformerFactory informers) {
        this.node = node;
        this.informers = informers;
        this.nodeInformer = informers
                .informer(InformerSpec.<String>of(Resources.NODES, object -> name).select(named(name)));
        informers.start();
    }

    private static Selection named(String name) {
        return Selection.fields("metadata.name=" + name);
    }

    /** Starts and ends the watches of a pod's objects. Call it before the kubelet learns of the change. */
    synchronized void podChanged(PodView pod, Supplier<JsonNode> content) {
        PodObjects known = byPodUid.get(pod.uid());
        if (pod.hasEnded()) {
            podDeleted(pod.uid());
        } else if (!closed && (known == null || known.generation != pod.generation())) {
            List<ObjectName> objects = objects(pod.namespace(), content.get());
            objects.forEach(object -> watches.computeIfAbsent(object, ObjectWatch::new).pods++);
            release(byPodUid.put(pod.uid(), new PodObjects(pod.generation(), objects)));
            informers.start();
        }
    }

    synchronized void podDeleted(String uid) {
        release(byPodUid.remove(uid));
    }

    private static List<ObjectName> objects(String namespace, JsonNode pod) {
        return Stream.concat(
                PodReferences.of(pod, PodReferences.Kind.SECRET).stream()
                        .map(name -> new ObjectName(ObjectName.Kind.SECRET, namespace, name)),
                PodReferences.of(pod, PodReferences.Kind.CONFIG_MAP).stream()
                        .map(name -> new ObjectName(ObjectName.Kind.CONFIG_MAP, namespace, name)))
                // No object can have another name, and it could alter the field selector.
                .filter(object -> Names.dns1123Subdomain(object.name()).isEmpty()).toList();
    }

    private void release(@Nullable PodObjects pod) {
        if (pod == null) {
            return;
        }
        for (ObjectName object : pod.objects) {
            ObjectWatch watch = watches.get(object);
            if (watch != null && --watch.pods == 0) {
                watches.remove(object);
                watch.close();
            }
        }
    }

    /**
     * Returns a Secret or ConfigMap once its watch has synced. One that no pod references, or no longer does, is reported
     * as missing.
     */
    synchronized CompletableFuture<ObjectRead> read(ObjectName object) {
        ObjectWatch watch = watches.get(object);
        return watch == null
                ? CompletableFuture.completedFuture(missing(node, object))
                : watch.settled.thenApply(any -> watch.current());
    }

    static ObjectRead missing(int node, ObjectName object) {
        return ObjectRead.of(node, object, 404, MissingNode.getInstance());
    }

    @Override
    public synchronized void close() {
        closed = true;
        informers.stop(nodeInformer);
        watches.values().forEach(ObjectWatch::close);
        watches.clear();
        byPodUid.clear();
    }

    private final class ObjectWatch {
        private final ObjectName object;
        private final Informer<Content> informer;
        /** Completes when the informer has synced or is stopped. */
        private final CompletableFuture<Void> settled = new CompletableFuture<>();
        private int pods;

        ObjectWatch(ObjectName object) {
            this.object = object;
            this.informer = informers.informer(InformerSpec
                    .<Content>of(object.kind() == ObjectName.Kind.SECRET ? Resources.SECRETS : Resources.CONFIG_MAPS,
                            this::extract)
                    .in(object.namespace()).select(named(object.name())));
            informer.addHandler(InformerHandler.ofKey(key -> stopIfImmutable()));
            var _ = informer.synced().thenRun(() -> {
                settled.complete(null);
                stopIfImmutable();
            });
        }

        private Content extract(ApiObject read) {
            JsonNode tree = read.content();
            return new Content(ObjectRead.of(node, object, 200, tree), tree.path("immutable").asBoolean(false));
        }

        private void stopIfImmutable() {
            Content content = informer.get(object.namespace(), object.name());
            if (content != null && content.immutable && settled.isDone()) {
                informers.stop(informer);
            }
        }

        ObjectRead current() {
            Content content = informer.get(object.namespace(), object.name());
            return content == null ? missing(node, object) : content.read;
        }

        void close() {
            informers.stop(informer);
            settled.complete(null);
        }
    }
}

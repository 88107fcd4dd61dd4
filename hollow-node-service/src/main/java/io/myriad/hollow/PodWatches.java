package io.myriad.hollow;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.PodViewReader;
import io.myriad.hollow.stage.StageController;
import io.myriad.hollow.stats.NodePages;

/**
 * Watches the pods of each node for its kubelet. To the kubelet, a pod that stages hold looks deleted, and one that they
 * return looks like a pod that was running before the kubelet started. Thread-safe.
 */
final class PodWatches {
    /** Maximum number of watches that are waiting for their initial list. */
    private static final int WATCH_CALLS_MAX = 64;

    private final NodeClients clients;
    private final ApiSender sender;
    private final PodViewReader reader;
    private final StageController stages;
    private final CallGate watchCalls;
    private final Map<Integer, Watch> watches = new ConcurrentHashMap<>();
    private final InitialLists initialLists = new InitialLists(System::nanoTime);
    private BiConsumer<String, String> podListener = (namespace, name) -> {};
    private @Nullable NodePages pages;

    PodWatches(NodeClients clients, ApiSender sender, BehaviorRules rules, StageController stages) {
        this.clients = clients;
        this.sender = sender;
        this.reader = new PodViewReader(rules);
        this.stages = stages;
        this.watchCalls = sender.gate("watch", WATCH_CALLS_MAX, Integer.MAX_VALUE);
    }

    /** Sets an additional listener for pod changes, which gets namespace and name. Call it before the loop starts. */
    void podsSeenBy(BiConsumer<String, String> listener) {
        podListener = listener;
    }

    /** Sets the statistics that account for pod changes. Call it before the loop starts. */
    void podsCountedBy(NodePages nodePages) {
        pages = nodePages;
    }

    void watch(int node, String name) {
        Watch watch = new Watch(node, name);
        watches.put(node, watch);
        initialLists.add(CompletableFuture.anyOf(watch.listed, watch.closed));
        var _ = stages.loaded().thenRun(() -> watchCalls.call(watch::start));
    }

    void unwatch(int node) {
        Watch watch = watches.remove(node);
        if (watch != null) {
            watch.closed.complete(null);
        }
    }

    /** Whether the initial list of a node's pods is complete, so that their IPs are known. */
    boolean hasListed(int node) {
        Watch watch = watches.get(node);
        Informer<PodView> pods = watch == null ? null : watch.pods;
        return pods != null && pods.synced().isDone();
    }

    /** Whether the nodes that this process started with have listed their pods. Ask only once they are all ready. */
    boolean haveStarted() {
        return initialLists.areOver();
    }

    /** Returns a Secret or ConfigMap from a node's own watch, in Kubemark mode. */
    CompletableFuture<NodeInput.ObjectRead> read(int node, ObjectName object) {
        Watch watch = watches.get(node);
        KubemarkWatches own = watch == null ? null : watch.kubemark;
        return own == null
                ? CompletableFuture.completedFuture(KubemarkWatches.missing(node, object))
                : own.read(object);
    }

    /** Tells a kubelet that stages have taken or returned one of its pods. */
    void handOver(int node, String uid) {
        Watch watch = watches.get(node);
        if (watch != null) {
            watch.handOver(uid);
        }
    }

    private final class Watch implements InformerHandler<PodView> {
        private final int node;
        private final String name;
        private final CompletableFuture<Void> listed = new CompletableFuture<>();
        private final CompletableFuture<Void> closed = new CompletableFuture<>();
        /** The UIDs of the pods that are hidden from the kubelet. */
        private final Set<String> staged = new HashSet<>();
        private volatile @Nullable Informer<PodView> pods;
        private volatile @Nullable KubemarkWatches kubemark;

        Watch(int node, String name) {
            this.node = node;
            this.name = name;
        }

        CompletableFuture<?> start() {
            if (closed.isDone()) {
                return closed;
            }
            InformerFactory informers = clients.informers(node);
            if (clients.isKubemark()) {
                KubemarkWatches own = new KubemarkWatches(node, name, informers);
                kubemark = own;
                var _ = closed.thenRunAsync(own::close, Thread::startVirtualThread);
            }
            Informer<PodView> informer = informers.informer(InformerSpec.<PodView>of(Resources.PODS, this::read)
                    .select(Selection.fields("spec.nodeName=" + name))).addHandler(this);
            pods = informer;
            informers.start();
            var _ = informer.synced().thenRunAsync(() -> {
                sender.tell(new NodeInput.PodsListed(node));
                listed.complete(null);
            }, Thread::startVirtualThread);
            // Not on the loop's thread: the informer may be waiting for room in the loop's mailbox.
            var _ = closed.thenRunAsync(() -> informers.stop(informer), Thread::startVirtualThread);
            return CompletableFuture.anyOf(informer.synced(), closed);
        }

        private PodView read(ApiObject pod) {
            stages.podSeen(pod);
            if (pages != null) {
                pages.podChanged(name, pod);
            }
            PodView view = reader.read(pod.bytes());
            KubemarkWatches own = kubemark;
            if (own != null) {
                own.podChanged(view, pod::content);
            }
            return view;
        }

        @Override
        public void added(ObjectKey key, PodView now, boolean initial) {
            deliver(null, now);
        }

        @Override
        public void updated(ObjectKey key, PodView before, PodView now) {
            if (before.uid().equals(now.uid())) {
                deliver(before, now);
            } else {
                remove(before);
                deliver(null, now);
            }
            podListener.accept(key.namespace(), key.name());
        }

        @Override
        public void deleted(ObjectKey key, PodView last) {
            remove(last);
            podListener.accept(key.namespace(), key.name());
        }

        synchronized void handOver(String uid) {
            Informer<PodView> informer = pods;
            if (informer != null && stages.holdsPod(uid) != staged.contains(uid)) {
                informer.values().stream().filter(pod -> pod.uid().equals(uid)).findAny()
                        .ifPresent(pod -> deliver(pod, pod));
            }
        }

        private synchronized void deliver(@Nullable PodView before, PodView now) {
            if (!stages.holdsPod(now.uid())) {
                boolean returned = !staged.isEmpty() && staged.remove(now.uid());
                sender.tell(new NodeInput.PodSeen(node, returned ? null : before, now));
                return;
            }
            if (staged.add(now.uid())) {
                sender.tell(new NodeInput.PodSeen(node, now, null));
            }
            sender.tell(new NodeInput.StagedAddress(node, now.address(), true));
        }

        private synchronized void remove(PodView last) {
            sender.tell(!staged.isEmpty() && staged.remove(last.uid())
                    ? new NodeInput.StagedAddress(node, last.address(), false)
                    : new NodeInput.PodSeen(node, last, null));
            stages.podDeleted(last.uid());
            KubemarkWatches own = kubemark;
            if (own != null) {
                own.podDeleted(last.uid());
            }
            if (pages != null) {
                pages.podDeleted(name, last.uid());
            }
        }
    }
}

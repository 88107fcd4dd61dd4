package io.myriad.hollow;

import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.control.events.RecordedReasons;
import io.myriad.hollow.api.EventType;
import io.myriad.hollow.model.PodView;

/** Queues and sends the Events of the simulated kubelets. Thread-safe. */
final class KubeletEvents {
    /** Limits event messages, which may quote very long pod fields. */
    private static final int MESSAGE_LENGTH_MAX = 4_096;
    /** The memory for the queued events of each kind for a node in Kubemark mode. Further ones are dropped. */
    private static final int NODE_QUEUE_BYTES = 32 << 10;
    private static final int SHARED_TEXTS_BYTES = 256 << 10;

    private final NodeClients clients;
    private final InstantSource clock;
    private final AtomicLong numbers;
    private final Cache<String, String> texts = Caches.withMaximumWeight(SHARED_TEXTS_BYTES,
            (text, same) -> text.length());

    KubeletEvents(NodeClients clients, InstantSource clock) {
        this.clients = clients;
        this.clock = clock;
        this.numbers = new AtomicLong(clock.millis() * 1_000_000);
    }

    /** Records an event about a pod, or about its container if {@code fieldPath} is not empty. */
    void ofPod(CallGate gate, String node, PodView pod, String fieldPath, EventType type, String reason,
            String message) {
        queue(gate, new KubeletEvent(node, pod.namespace(), pod.name(), pod.uid(), shared(fieldPath), type, reason,
                shared(message), clock.instant().getEpochSecond(), numbers.incrementAndGet()));
    }

    /**
     * Records an event about a node.
     *
     * @param once whether its name is derived from the UID and the reason, so that a second one conflicts
     */
    void ofNode(CallGate gate, String node, String uid, EventType type, String reason, String message, boolean once) {
        long suffix = once ? Integer.toUnsignedLong((uid + reason).hashCode()) : numbers.incrementAndGet();
        queue(gate, new KubeletEvent(node, "", node, uid, "", type, reason, shared(message),
                clock.instant().getEpochSecond(), suffix));
    }

    private String shared(String text) {
        return texts.get(text.substring(0, Math.min(text.length(), MESSAGE_LENGTH_MAX)), Function.identity());
    }

    private void queue(CallGate gate, KubeletEvent event) {
        if (RecordedReasons.include(event.reason())) {
            int kubelet = clients.withIdentity(event.node());
            clients.gate(kubelet, gate, NODE_QUEUE_BYTES).call(event.type() == EventType.WARNING,
                    new Creation(clients, kubelet, event));
        }
    }

    private record Creation(NodeClients clients, int kubelet, KubeletEvent event) implements CallGate.Weighted {
        @Override
        public int weight() {
            return event.bytes();
        }

        @Override
        public CompletableFuture<?> get() {
            ApiRequest request = ApiSender
                    .json("POST", ApiPath.of(Resources.EVENTS).in(event.eventNamespace()), event.tree())
                    .withoutResponseBody();
            return clients.call(kubelet, client -> client.sendAsync(request));
        }
    }
}

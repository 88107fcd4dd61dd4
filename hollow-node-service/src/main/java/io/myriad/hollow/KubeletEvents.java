package io.myriad.hollow;

import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.cache.LruCache;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Futures;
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
    /** Enough for the messages about the images of 2,000 applications. */
    private static final int SHARED_TEXTS_BYTES = 4 << 20;
    /** A shared message of up to this length is charged to its first event only, a longer one to each. */
    private static final int SHORT_MESSAGE_LENGTH = 256;

    private final NodeClients clients;
    private final InstantSource clock;
    private final AtomicLong numbers;
    private final LruCache<String, String> texts = new LruCache<>(SHARED_TEXTS_BYTES);
    private final LongAdder failed = new LongAdder();

    KubeletEvents(NodeClients clients, InstantSource clock) {
        this.clients = clients;
        this.clock = clock;
        this.numbers = new AtomicLong(clock.millis() * 1_000_000);
    }

    /** Returns the number of events whose request has failed. They are not sent again. */
    long failed() {
        return failed.sum();
    }

    /** Records an event about a pod, or about its container if {@code fieldPath} is not empty. */
    void ofPod(CallGate gate, String node, PodView pod, String fieldPath, EventType type, String reason,
            String message) {
        int bytes = bytes(message);
        queue(gate, bytes, new KubeletEvent(node, pod.namespace(), pod.name(), pod.uid(), shared(fieldPath), type,
                reason, shared(message), clock.instant().getEpochSecond(), numbers.incrementAndGet()));
    }

    /**
     * Records an event about a node.
     *
     * @param once whether its name is derived from the UID and the reason, so that a second one conflicts
     */
    void ofNode(CallGate gate, String node, String uid, EventType type, String reason, String message, boolean once) {
        long suffix = once ? Integer.toUnsignedLong((uid + reason).hashCode()) : numbers.incrementAndGet();
        int bytes = bytes(message);
        queue(gate, bytes, new KubeletEvent(node, "", node, uid, "", type, reason, shared(message),
                clock.instant().getEpochSecond(), suffix));
    }

    /** Returns the approximate memory of a queued event whose message has not been added to the shared texts yet. */
    private int bytes(String message) {
        boolean isShared = message.length() <= SHORT_MESSAGE_LENGTH && texts.get(message) != null;
        return KubeletEvent.BYTES + (isShared ? 0 : Math.min(message.length(), MESSAGE_LENGTH_MAX));
    }

    private String shared(String text) {
        String limited = text.substring(0, Math.min(text.length(), MESSAGE_LENGTH_MAX));
        String known = texts.get(limited);
        if (known != null) {
            return known;
        }
        texts.put(limited, limited, limited.length());
        return limited;
    }

    private void queue(CallGate gate, int bytes, KubeletEvent event) {
        if (RecordedReasons.include(event.reason())) {
            int kubelet = clients.withIdentity(event.node());
            clients.gate(kubelet, gate, NODE_QUEUE_BYTES).call(event.type() == EventType.WARNING,
                    new Creation(this, kubelet, event, bytes));
        }
    }

    private record Creation(KubeletEvents events, int kubelet, KubeletEvent event,
            int weight) implements CallGate.Weighted {
        @Override
        public CompletableFuture<?> get() {
            ApiRequest request = ApiRequest.of("POST", ApiPath.of(Resources.EVENTS).in(event.eventNamespace()).text())
                    .withBody(ApiRequest.PROTOBUF, event.requestBody()).withoutResponseBody();
            return events.clients.call(kubelet, client -> client.sendAsync(request)).whenComplete((_, error) -> {
                // An event that a node reports only once may exist already.
                if (error != null && !(Futures.cause(error) instanceof StatusException refused
                        && refused.status().reason() == StatusReason.ALREADY_EXISTS)) {
                    events.failed.increment();
                }
            });
        }
    }
}

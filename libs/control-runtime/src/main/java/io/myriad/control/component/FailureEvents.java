package io.myriad.control.component;

import java.util.concurrent.Semaphore;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.FailureListener;
import io.myriad.control.informer.ObjectKey;

/**
 * Records a Warning event for each object that a component cannot process, so that its owner sees why nothing happens.
 */
final class FailureEvents implements FailureListener {
    private static final Logger log = LoggerFactory.getLogger(FailureEvents.class);
    /** Maximum number of concurrent lookups of an object's kind and UID. Further failures are only logged. */
    private static final int LOOKUPS_MAX = 64;

    private final ApiClient client;
    private final EventRecorder events;
    private final Semaphore lookups = new Semaphore(LOOKUPS_MAX);

    FailureEvents(ApiClient client, EventRecorder events) {
        this.client = client;
        this.events = events;
    }

    @Override
    public void failed(GroupVersionResource resource, ObjectKey key, Throwable failure) {
        // An event about an event could fail in the same way and loop forever.
        if (resource.resource().equals("events") || !lookups.tryAcquire()) {
            return;
        }
        Thread.ofVirtual().name("failure-event").start(() -> {
            try {
                ObjectNode object = client.get(ApiPath.of(resource).in(key.namespace()).named(key.name()));
                events.record(Event.warning(
                        ObjectReference.of(resource.apiVersion(), object.path("kind").asString(""), object),
                        "FailedProcessing", "Cannot process the object: " + failure));
            } catch (RuntimeException e) {
                log.debug("No event for {} {}: {}", resource, key, e.getMessage());
            } finally {
                lookups.release();
            }
        });
    }
}

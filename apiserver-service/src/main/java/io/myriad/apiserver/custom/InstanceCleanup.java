package io.myriad.apiserver.custom;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.registry.DeleteOptions;
import io.myriad.apiserver.registry.FieldValidation;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.Selection;

/**
 * Deletes the instances of a CustomResourceDefinition that is being deleted, waits until they are gone, and then
 * removes the finalizer of the definition. Uses one virtual thread per definition; instances with finalizers can
 * delay it for long.
 */
public final class InstanceCleanup implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(InstanceCleanup.class);
    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final ObjectStorage.ListQuery EVERYTHING = new ObjectStorage.ListQuery(
            new Selection("", LabelSelector.everything(), FieldSelector.everything()), "",
            ObjectStorage.VersionMatch.UNSET, 0, "");

    private final Registry registry;
    private final ObjectWriter writer;
    private final Map<String, Thread> running = new ConcurrentHashMap<>();

    /**
     * @param registry deletes the instances
     * @param writer updates the CRD
     */
    public InstanceCleanup(Registry registry, ObjectWriter writer) {
        this.registry = registry;
        this.writer = writer;
    }

    /**
     * Starts the cleanup unless it is already running.
     *
     * @param resource the CRD's resource in its storage version, or null if the CRD is not established
     * @param definitions the customresourcedefinitions resource
     */
    void start(Definition definition, @Nullable ServedResource resource, ServedResource definitions) {
        running.computeIfAbsent(definition.name(), name -> Thread.ofVirtual().name("cleanup-" + name).start(() -> {
            while (!Thread.currentThread().isInterrupted()
                    && !Isolated.run(log, "delete the instances of " + name + ", retrying",
                            () -> cleanUp(definition, resource, definitions))) {
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }));
    }

    private void cleanUp(Definition definition, @Nullable ServedResource resource, ServedResource definitions)
            throws InterruptedException {
        try {
            if (resource != null) {
                empty(resource);
            }
            release(definition, definitions);
        } catch (StatusException e) {
            // Ignore failures after the CRD is gone, since its storage has been closed.
            if (running.containsKey(definition.name())) {
                throw e;
            }
        }
    }

    private void empty(ServedResource resource) throws InterruptedException {
        Semaphore removals = new Semaphore(0);
        LocalInformer informer = new LocalInformer(resource.groupResource(), resource.storage(),
                new LocalInformer.Handler() {
                    @Override
                    public void changed(CachedObject object) {}

                    @Override
                    public void removed(String namespace, String name) {
                        removals.release();
                    }
                });
        try (informer) {
            // If a user removes the finalizer manually, this thread is interrupted and the storage is closed.
            informer.start().synced().get();
            while (!resource.storage().list(EVERYTHING).items().isEmpty()) {
                registry.deleteCollection(resource, EVERYTHING, request(), DeleteOptions.NONE);
                removals.acquire();
                removals.drainPermits();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private static WriteRequest request() {
        return new WriteRequest(RegistryWriter.SERVER, "deletecollection", "", "", "", "kube-apiserver", false,
                FieldValidation.IGNORE,
                warning -> {});
    }

    /** Removes the cleanup finalizer, which deletes the CRD unless it has other finalizers. */
    private void release(Definition definition, ServedResource definitions) {
        while (true) {
            CachedObject current = definitions.storage().get("", definition.name(), "");
            ObjectNode object = current == null ? null : definitions.form().decode(current);
            if (object == null || !new Definition(object).uid().equals(definition.uid())
                    || !(object.path("metadata").get("finalizers") instanceof ArrayNode finalizers)) {
                return;
            }
            List<JsonNode> others = finalizers.valueStream()
                    .filter(finalizer -> !finalizer.stringValue("").equals(Definition.CLEANUP_FINALIZER)).toList();
            if (others.size() == finalizers.size()) {
                return;
            }
            finalizers.removeAll();
            finalizers.addAll(others);
            try {
                writer.update(Definition.RESOURCE, "", object);
                return;
            } catch (StatusException e) {
                if (e.status().reason() == StatusReason.NOT_FOUND) {
                    return;
                }
                if (e.status().reason() != StatusReason.CONFLICT) {
                    throw e;
                }
            }
        }
    }

    /** Stops the cleanup of a CRD that no longer exists. */
    void forget(String name) {
        Thread thread = running.remove(name);
        if (thread != null) {
            thread.interrupt();
        }
    }

    @Override
    public void close() {
        running.values().forEach(Thread::interrupt);
    }
}

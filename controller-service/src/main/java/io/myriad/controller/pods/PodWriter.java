package io.myriad.controller.pods;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.model.Pod;

/** Creates, deletes, adopts and releases pods for a controller, concurrently, and records upstream's events. */
public final class PodWriter {
    /** Formats event messages, which differ between controllers. */
    public interface EventMessages {
        /** Returns a success message, such as {@code Created pod: web-0}. */
        String done(String verb, ObjectReference owner, String pod);

        /** Returns a failure message, such as {@code Error creating: forbidden}. */
        String failed(String verb, ObjectReference owner, String pod, String why);
    }

    /** The messages that most controllers use. */
    private static final EventMessages PLAIN = new EventMessages() {
        @Override
        public String done(String verb, ObjectReference owner, String pod) {
            return verb + "d pod: " + pod;
        }

        @Override
        public String failed(String verb, ObjectReference owner, String pod, String why) {
            return "Error " + (verb.equals("Create") ? "creating" : "deleting") + ": " + why;
        }
    };

    /** The limit of a controller's in-flight creations and deletions. It leaves the client room for status updates. */
    static final int IN_FLIGHT_MAX = 112;

    private final Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX, true);
    private final ApiClient client;
    private final EventRecorder recorder;
    private final EventMessages wording;

    public PodWriter(ApiClient client, EventRecorder recorder) {
        this(client, recorder, PLAIN);
    }

    public PodWriter(ApiClient client, EventRecorder recorder, EventMessages wording) {
        this.client = client;
        this.recorder = recorder;
        this.wording = wording;
    }

    /**
     * Creates pods in slow-start batches: one pod first, then twice as many each time until one fails. A systematic
     * failure, such as a quota or a webhook, thus costs one request rather than hundreds.
     *
     * @param pods pods with generated names, of which a repeated request would create a second one
     * @param created called for each created pod
     * @param inDoubt called if a pod may have been created although its request failed, with a lookup of such pods
     * @throws StatusException for a rejected pod, unless the namespace is terminating
     */
    public void createWithGeneratedNames(ObjectReference owner, List<ObjectNode> pods, Consumer<ObjectNode> created,
            Consumer<Supplier<List<ObjectNode>>> inDoubt) {
        ApiPath path = ApiPath.of(Resources.PODS).in(owner.namespace());
        // A ReplicaSet passes the same object for all its pods.
        IdentityHashMap<ObjectNode, Supplier<CompletableFuture<ObjectNode>>> creations = new IdentityHashMap<>();
        try {
            createInBatches(owner, pods, pod -> creations.computeIfAbsent(pod, _ -> client.creation(path, pod)).get(),
                    created);
        } catch (StatusException | TransportException e) {
            if (ApiClient.mayBeApplied(e)) {
                String labels = commonLabels(pods);
                inDoubt.accept(() -> owned(owner, labels));
            }
            throw e;
        }
    }

    /** Returns a selector of the labels that all pods have. */
    private static String commonLabels(List<ObjectNode> pods) {
        return pods.getFirst().path("metadata").path("labels").propertyStream()
                .filter(label -> pods.stream()
                        .allMatch(pod -> pod.path("metadata").path("labels").path(label.getKey())
                                .equals(label.getValue())))
                .map(label -> label.getKey() + "=" + label.getValue().asString()).collect(Collectors.joining(","));
    }

    /** Reads the metadata of an owner's pods from the API server. */
    private List<ObjectNode> owned(ObjectReference owner, String labels) {
        return client.list(ApiPath.of(Resources.PODS).in(owner.namespace()), new Selection(labels, "", true), 0, "")
                .items().stream().map(ApiObject::tree)
                .filter(pod -> pod.path("metadata").path("ownerReferences").valueStream()
                        .anyMatch(reference -> reference.path("uid").asString("").equals(owner.uid())))
                .toList();
    }

    /**
     * Creates pods in slow-start batches, each after its prerequisites.
     *
     * @param before creates a pod's prerequisites; if it fails, the pod is not created
     */
    public void create(ObjectReference owner, List<ObjectNode> pods,
            Function<ObjectNode, CompletableFuture<Void>> before,
            Consumer<ObjectNode> created) {
        ApiPath path = ApiPath.of(Resources.PODS).in(owner.namespace());
        createInBatches(owner, pods, pod -> before.apply(pod).thenCompose(ready -> client.createAsync(path, pod)),
                created);
    }

    private void createInBatches(ObjectReference owner, List<ObjectNode> pods,
            Function<ObjectNode, CompletableFuture<ObjectNode>> send, Consumer<ObjectNode> created) {
        int done = 0;
        for (int batch = Math.min(pods.size(), 1); batch > 0; batch = Math.min(Math.min(2 * batch, IN_FLIGHT_MAX),
                pods.size() - done)) {
            List<CompletableFuture<ObjectNode>> asked = new ArrayList<>(batch);
            for (ObjectNode pod : pods.subList(done, done + batch)) {
                asked.add(limited(() -> send.apply(pod)));
            }
            @Nullable
            RuntimeException failure = null;
            for (int i = 0; i < batch; i++) {
                try {
                    ObjectNode made = ApiClient.await(asked.get(i));
                    created.accept(made);
                    recorder.record(
                            Event.normal(owner, "SuccessfulCreate", wording.done("Create", owner, name(made))));
                } catch (StatusException | TransportException e) {
                    if (!ApiErrors.isNamespaceTerminating(e)) {
                        createFailed(owner, name(pods.get(done + i)), e);
                        // A rejection must not hide that another pod may exist.
                        failure = failure == null || ApiClient.mayBeApplied(e) ? e : failure;
                    }
                }
            }
            if (failure != null) {
                throw failure;
            }
            done += batch;
        }
    }

    /**
     * Records a FailedCreate event, except for AlreadyExists: that pod is either not in the cache yet or terminating.
     */
    private void createFailed(ObjectReference owner, String pod, RuntimeException e) {
        if (!(e instanceof StatusException refused && refused.status().reason() == StatusReason.ALREADY_EXISTS)) {
            recorder.record(Event.warning(owner, "FailedCreate",
                    wording.failed("Create", owner, pod, String.valueOf(e.getMessage()))));
        }
    }

    /** Sends a request once the number of in-flight ones allows it. */
    private CompletableFuture<ObjectNode> limited(Supplier<CompletableFuture<ObjectNode>> request) {
        try {
            inFlight.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(new TransportException(
                    "pod request not sent: interrupted while waiting for in-flight requests", false, null));
        }
        try {
            // The caller gets a copy, because cancelling the stage itself would skip the release.
            return request.get().whenComplete((response, error) -> inFlight.release()).copy();
        } catch (RuntimeException | Error e) {
            inFlight.release();
            throw e;
        }
    }

    private static String name(ObjectNode pod) {
        return pod.path("metadata").path("name").asString("");
    }

    /**
     * Deletes pods concurrently.
     *
     * @param deleted called for each pod whose deletion was accepted or that is already gone
     */
    public void delete(ObjectReference owner, List<Pod> pods, Consumer<Pod> deleted) {
        List<CompletableFuture<ObjectNode>> asked = new ArrayList<>(pods.size());
        for (Pod pod : pods) {
            asked.add(limited(() -> client.deleteAsync(path(pod), DeleteOptions.ofUid(pod.meta().uid()))));
        }
        @Nullable
        RuntimeException failure = null;
        for (int i = 0; i < asked.size(); i++) {
            Pod pod = pods.get(i);
            try {
                ApiClient.await(asked.get(i));
                deleted.accept(pod);
                recorder.record(Event.normal(owner, "SuccessfulDelete",
                        wording.done("Delete", owner, pod.meta().name())));
            } catch (StatusException e) {
                if (e.status().reason() == StatusReason.NOT_FOUND || e.status().reason() == StatusReason.CONFLICT) {
                    deleted.accept(pod); // already deleted, or recreated with another UID
                } else {
                    failure = failed(owner, pod, failure, e);
                }
            } catch (TransportException e) {
                failure = failed(owner, pod, failure, e);
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private RuntimeException failed(ObjectReference owner, Pod pod, @Nullable RuntimeException first,
            RuntimeException e) {
        recorder.record(Event.warning(owner, "FailedDelete",
                wording.failed("Delete", owner, pod.meta().name(), String.valueOf(e.getMessage()))));
        return first == null ? e : first;
    }

    /** Asks the API server whether the pod still exists and has the finalizer. */
    public boolean hasFinalizer(Pod pod, String finalizer) {
        ObjectNode fresh = client.find(path(pod));
        return fresh != null && fresh.path("metadata").path("uid").asString("").equals(pod.meta().uid())
                && fresh.path("metadata").path("finalizers").valueStream()
                        .anyMatch(one -> one.asString("").equals(finalizer));
    }

    /** Removes a finalizer from pods concurrently. */
    public void removeFinalizer(List<Pod> pods, String finalizer, Consumer<Pod> removed) {
        List<CompletableFuture<ObjectNode>> asked = new ArrayList<>(pods.size());
        for (Pod pod : pods) {
            asked.add(patch(pod, without(metadata(pod), finalizer)));
        }
        @Nullable
        RuntimeException failure = null;
        for (int i = 0; i < asked.size(); i++) {
            CompletableFuture<ObjectNode> one = asked.get(i);
            try {
                ApiErrors.ignoreNotFound(() -> ApiClient.await(one));
                removed.accept(pods.get(i));
            } catch (StatusException | TransportException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * Makes {@code owner} the controller of an orphaned pod.
     *
     * @param finalizer the finalizer to add, or empty
     */
    ObjectNode adopt(ObjectReference owner, Pod pod, String finalizer) {
        ObjectNode metadata = metadata(pod);
        metadata.putArray("ownerReferences").add(Ownership.controller(owner));
        if (!finalizer.isEmpty()) {
            metadata.putArray("finalizers").add(finalizer);
        }
        return ApiClient.await(patch(pod, metadata));
    }

    /** Removes {@code owner}'s reference and finalizer from a pod; the reverse of {@link #adopt}. */
    ObjectNode release(ObjectReference owner, Pod pod, String finalizer) {
        ObjectNode metadata = metadata(pod);
        metadata.putArray("ownerReferences").addObject().put("$patch", "delete").put("uid", owner.uid());
        return ApiClient.await(patch(pod, finalizer.isEmpty() ? metadata : without(metadata, finalizer)));
    }

    private static ObjectNode without(ObjectNode metadata, String finalizer) {
        metadata.putArray("$deleteFromPrimitiveList/finalizers").add(finalizer);
        return metadata;
    }

    /**
     * Returns patch metadata with the pod's UID, so that the patch cannot apply to a recreated pod of the same name.
     */
    private static ObjectNode metadata(Pod pod) {
        return JsonNodes.FACTORY.objectNode().put("uid", pod.meta().uid());
    }

    private CompletableFuture<ObjectNode> patch(Pod pod, ObjectNode metadata) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.set("metadata", metadata);
        return client.patchAsync(path(pod), PatchType.STRATEGIC, patch);
    }

    private static ApiPath path(Pod pod) {
        return ApiPath.of(Resources.PODS).in(pod.meta().namespace()).named(pod.meta().name());
    }

    /** Builds a pod from a template, with a controller reference to the owner and a {@code generateName}. */
    public static ObjectNode fromTemplate(ObjectReference owner, JsonNode template) {
        ObjectNode pod = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "Pod");
        ObjectNode metadata = pod.putObject("metadata");
        String prefix = owner.name() + "-";
        metadata.put("generateName", Names.dns1123Subdomain(prefix + "a").isEmpty() ? prefix : owner.name());
        for (String part : List.of("labels", "annotations", "finalizers")) {
            JsonNode value = template.path("metadata").path(part);
            if (!value.isEmpty()) {
                metadata.set(part, value);
            }
        }
        metadata.putArray("ownerReferences").add(Ownership.controller(owner));
        pod.set("spec", template.path("spec"));
        return pod;
    }
}

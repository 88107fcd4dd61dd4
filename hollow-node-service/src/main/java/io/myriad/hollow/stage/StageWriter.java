package io.myriad.hollow.stage;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.PatchType;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.interpreter.template.GoTemplate;

/** Performs the steps of stages through the API. Calls block. Thread-safe. */
record StageWriter(ApiClient client, Discovery discovery, EventRecorder events) {
    private static final String FIELD_MANAGER = "myriad-stages";

    /**
     * Performs the steps of a stage in order. Every template sees the object as it was selected.
     *
     * @return the object after the last step, or null if a step deleted it
     */
    @Nullable
    ObjectNode play(Stage stage, ApiPath path, ObjectNode object, GoTemplate.Functions functions) {
        ObjectNode now = object;
        boolean deleted = false;
        for (Stage.Step step : stage.steps()) {
            if (deleted && !(step instanceof Stage.RecordEvent)) {
                continue;
            }
            switch (step) {
                case Stage.RecordEvent event ->
                    event(stage.kind(), object, event.warning(), event.reason(), event.message());
                case Stage.Delete delete -> {
                    client.delete(path, DeleteOptions.ofUid(object.path("metadata").path("uid").asString(""))
                            .withGracePeriodSeconds(0));
                    deleted = true;
                }
                case Stage.Finalizers finalizers -> now = client.patch(path, PatchType.MERGE, finalizers.patch(now));
                case Stage.Patch patch -> now = patch(path, patch, patch.body(object, functions));
                case Stage.Apply apply -> apply(apply.patch(), path.namespace(), apply.patch().body(object, functions));
            }
        }
        return deleted ? null : now;
    }

    void event(GroupVersionKind kind, ObjectNode about, boolean warning, String reason, String message) {
        events.record(
                new Event(ObjectReference.of(kind.apiVersion(), kind.kind(), about), null, warning, reason, "",
                        message));
    }

    private ObjectNode patch(ApiPath path, Stage.Patch patch, JsonNode body) {
        ApiRequest request = request("PATCH", path.sub(patch.subresource()), patch, patch.type().mediaType(), body);
        return client.send(patch.type() == PatchType.APPLY
                ? request.withQuery(ApiRequest.query(Map.of("fieldManager", FIELD_MANAGER, "force", "true")))
                : request).tree();
    }

    private static ApiRequest request(String method, ApiPath path, Stage.Patch patch, String type, JsonNode body) {
        return ApiRequest.of(method, path.text()).withBody(type, JsonMapper.shared().writeValueAsBytes(body))
                .impersonating(patch.user());
    }

    /** Creates or patches another object, by default in the namespace of the selected one. */
    private void apply(Stage.Patch patch, String namespace, JsonNode object) {
        GroupVersionKind kind = GroupVersionKind.of(object.path("apiVersion").asString(""),
                object.path("kind").asString(""));
        String name = object.path("metadata").path("name").asString("");
        Discovery.ApiResource resource = discovery.find(kind);
        if (resource == null || name.isEmpty()) {
            throw new IllegalArgumentException(
                    resource == null ? "the cluster has no kind \"" + kind + "\"" : "the applied object has no name");
        }
        ApiPath collection = ApiPath.of(resource.name())
                .in(resource.namespaced() ? object.path("metadata").path("namespace").asString(namespace) : "");
        try {
            patch(collection.named(name), patch, object);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
            if (!patch.subresource().isEmpty() || patch.type() == PatchType.APPLY) {
                throw new IllegalArgumentException(e.getMessage(), e); // not to be taken for the selected object
            }
            client.send(request("POST", collection, patch, ApiRequest.JSON, object));
        }
    }
}

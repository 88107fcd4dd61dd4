package io.myriad.apiserver.admission.webhook;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.patch.JsonPatch;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.admission.ReinvocablePlugin;
import io.myriad.apiserver.admission.Reinvocation;

/**
 * Calls the matching mutating webhooks one after the other. Webhooks with {@code reinvocationPolicy: IfNeeded} are
 * called again if the object was changed after them.
 */
public final class MutatingWebhooks extends WebhookPlugin implements ReinvocablePlugin {
    public MutatingWebhooks(WebhookDispatcher dispatcher, AdmittedObjects objects) {
        super(dispatcher, objects);
    }

    @Override
    public String name() {
        return "MutatingAdmissionWebhook";
    }

    @Override
    public void admit(Attributes write, Reinvocation.PluginState turn) {
        for (Webhook webhook : dispatcher.webhooks(write)) {
            String key = webhook.configuration() + "/" + webhook.name();
            AdmittedObjects.Version version = turn.shouldInvoke(key)
                    ? dispatcher.match(webhook, write)
                    : null;
            if (version != null) {
                boolean changed = call(webhook, write, version);
                turn.recordInvocation(key, webhook.reinvokeIfNeeded(), changed);
            }
        }
    }

    /** Returns whether the webhook changed the object. */
    private boolean call(Webhook webhook, Attributes write, AdmittedObjects.Version version) {
        ObjectNode object = write.object();
        @Nullable
        ObjectNode sent = objects.toMatchedVersion(object, write, version);
        long start = System.nanoTime();
        Review.Response response;
        try {
            response = dispatcher.call(webhook, write, version, sent, true);
        } finally {
            write.warnings().waited(System.nanoTime() - start);
        }
        if (response == null || response.patch() == null) {
            return false;
        }
        if (object == null || sent == null) {
            throw new StatusException(Status.internal("admission webhook \"" + webhook.name()
                    + "\" attempted to modify the object, which is not supported for this operation"));
        }
        ObjectNode changed = changed(webhook, write, version, sent, response.patch());
        if (changed.equals(object)) {
            return false;
        }
        object.removeAll();
        object.setAll(changed);
        return true;
    }

    private ObjectNode changed(Webhook webhook, Attributes write, AdmittedObjects.Version version, ObjectNode sent,
            JsonNode patch) {
        JsonNode patched;
        try {
            patched = JsonPatch.apply(sent, patch);
        } catch (StatusException e) {
            throw new StatusException(Status.internal("admission webhook \"" + webhook.name() + "\": "
                    + e.status().message()));
        }
        if (!(patched instanceof ObjectNode tree)) {
            throw new StatusException(Status.internal("admission webhook \"" + webhook.name()
                    + "\": patched value is not an object"));
        }
        if (!write.ofResource()) {
            return tree;
        }
        return objects.toRequestVersion(objects.decodeAndDefault(tree, version), write, version);
    }
}

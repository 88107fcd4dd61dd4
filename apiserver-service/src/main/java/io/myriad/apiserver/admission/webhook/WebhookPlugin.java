package io.myriad.apiserver.admission.webhook;

import java.util.Set;

import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmittedObjects;

/** An admission plugin that calls webhooks. Their rules decide which requests concern it. */
abstract sealed class WebhookPlugin implements AdmissionPlugin permits MutatingWebhooks, ValidatingWebhooks {
    final WebhookDispatcher dispatcher;
    final AdmittedObjects objects;

    WebhookPlugin(WebhookDispatcher dispatcher, AdmittedObjects objects) {
        this.dispatcher = dispatcher;
        this.objects = objects;
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.values());
    }

    @Override
    public boolean readsObjects(Attributes write) {
        return dispatcher.matchesRules(write);
    }
}

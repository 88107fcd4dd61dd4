package io.myriad.apiserver.custom;

import java.util.Random;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.KnownObjects;
import io.myriad.apiserver.storage.testing.InMemoryStore;
import io.myriad.cel.validation.CelEngine;

/** Serves custom resources from memory, for tests of the registry. */
public final class CompiledDefinitions {
    private CompiledDefinitions() {}

    /** Returns the first version of a CustomResourceDefinition with accepted names. */
    public static ServedResource resource(ObjectNode definition) {
        Random random = new Random(1);
        ConversionWebhook.Dependencies conversions = new ConversionWebhook.Dependencies(
                new WebhookClient(new ServiceAddresses(new KnownObjects(), random), new BackendClient(true)), random,
                new SimpleMeterRegistry());
        return ServedDefinition.compile(new Definition(definition), new CelEngine(), conversions,
                (indexer, kind) -> new InMemoryStore().storage(kind.kind(), indexer)).resources().getFirst();
    }
}

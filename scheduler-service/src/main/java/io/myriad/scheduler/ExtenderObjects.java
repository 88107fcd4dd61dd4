package io.myriad.scheduler;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.scheduler.core.ExtenderException;
import io.myriad.scheduler.extender.HttpExtenders;
import io.myriad.scheduler.model.Pod;

/**
 * Supplies the full Pod and Node objects for extenders. The scheduler's own cache holds only the fields that it needs.
 */
final class ExtenderObjects implements HttpExtenders.Objects, InformerHandler<JsonNode> {
    private final ApiClient client;
    private final Map<String, JsonNode> nodes = new ConcurrentHashMap<>();

    ExtenderObjects(ApiClient client) {
        this.client = client;
    }

    /** Caches all Nodes, for extenders that are not {@code nodeCacheCapable}. Call it before the informers start. */
    void watchNodes(InformerFactory informers) {
        informers.informer(InformerSpec.of(Resources.NODES, object -> (JsonNode) object.tree())).addHandler(this);
    }

    @Override
    public JsonNode pod(Pod pod) {
        try {
            return client.get(ApiPath.of(Resources.PODS).in(pod.namespace()).named(pod.name()));
        } catch (StatusException | TransportException e) {
            throw new ExtenderException("cannot tell extenders about pod " + pod.key() + ": " + e.getMessage());
        }
    }

    @Override
    public @Nullable JsonNode node(String name) {
        return nodes.get(name);
    }

    @Override
    public void added(ObjectKey key, JsonNode now, boolean initial) {
        nodes.put(key.name(), now);
    }

    @Override
    public void updated(ObjectKey key, JsonNode before, JsonNode now) {
        nodes.put(key.name(), now);
    }

    @Override
    public void deleted(ObjectKey key, JsonNode last) {
        nodes.remove(key.name());
    }
}

package io.myriad.apiserver.custom;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import com.google.common.collect.Streams;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.custom.CustomSchema;
import io.myriad.apiserver.registry.conversion.Conversion;

/**
 * Converts custom resources between versions by webhook. Objects keep the version in which they were stored until
 * they are updated, so even the storage version may require a conversion. As in kube-apiserver, objects that are read
 * get the defaults of their stored version, and converted objects are pruned.
 */
record WebhookConversion(ConversionWebhook webhook, GroupVersionKind storedKind, CustomSchema stored,
        GroupVersionKind servedKind, CustomSchema served) implements Conversion {
    @Override
    public ObjectNode read(ObjectNode object) {
        return served(object, true);
    }

    @Override
    public void prepare(Iterable<ObjectNode> objects) {
        webhook.prepare(Streams.stream(objects).filter(object -> !isOf(object, servedKind)).map(this::conformed)
                .iterator(), servedKind);
    }

    private static boolean isOf(ObjectNode object, GroupVersionKind kind) {
        return object.path("apiVersion").asString("").equals(kind.apiVersion());
    }

    private ObjectNode conformed(ObjectNode object) {
        if (isOf(object, storedKind)) {
            stored.conformStored(object);
        }
        return object;
    }

    @Override
    public ObjectNode toServed(ObjectNode object) {
        return served(object, false);
    }

    private ObjectNode served(ObjectNode object, boolean read) {
        if (isOf(object, servedKind)) {
            served.conformStored(object);
            return object;
        }
        ObjectNode converted = read
                ? webhook.read(conformed(object), servedKind)
                : webhook.convert(conformed(object), servedKind);
        served.prune(converted);
        return converted;
    }

    @Override
    public ObjectNode toStored(ObjectNode object) {
        object.put("kind", servedKind.kind()).put("apiVersion", servedKind.apiVersion());
        if (storedKind.equals(servedKind)) {
            return object;
        }
        ObjectNode converted = webhook.convert(object, storedKind);
        stored.prune(converted);
        return converted;
    }

    @Override
    public Map<String, String> selectableFields(Set<String> own) {
        Map<String, String> fields = new TreeMap<>();
        own.forEach(field -> fields.put(field,
                field.startsWith("metadata.") ? field : ConvertedField.name(servedKind.version(), field)));
        return fields;
    }

    @Override
    public boolean blocks() {
        return true;
    }
}

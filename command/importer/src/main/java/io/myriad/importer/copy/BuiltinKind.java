package io.myriad.importer.copy;

import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.BuiltinCatalog;
import io.myriad.apiserver.registry.ObjectForm;
import io.myriad.apiserver.registry.TableDefaults;
import io.myriad.apiserver.registry.conversion.Conversion;
import io.myriad.apiserver.registry.conversion.Conversions;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.StoredKind;

/** A kind that the API server serves by default, in its preferred version, with its defaults and its stored form. */
record BuiltinKind(Resource resource, Strategy strategy, StoredKind stored, ObjectForm form) {
    static final StorageKeys KEYS = new StorageKeys("/registry/");

    /** Returns all of them by {@link Key#kind}. */
    static Map<String, BuiltinKind> all(InstantSource clock) {
        Schema schema = Schema.builtin();
        Strategies strategies = new Strategies(clock);
        Map<String, String> preferred = schema.groups().stream()
                .collect(Collectors.toMap(Schema.Group::name, Schema.Group::preferredVersion));
        Map<String, BuiltinKind> kinds = new HashMap<>();
        for (Resource resource : schema.resources()) {
            GroupVersionKind kind = resource.kind();
            if (resource.level() == Resource.Level.STABLE && resource.verbs().contains("watch")
                    && kind.version().equals(preferred.get(kind.group()))) {
                StoredKind stored = KEYS.builtin(resource);
                kinds.put(Key.kindName(kind), new BuiltinKind(resource,
                        strategies.of(kind, resource.subresource("status") != null), stored,
                        BuiltinCatalog.form(schema, resource, stored.kind(), stored.encoding())));
            }
        }
        return kinds;
    }

    /**
     * Returns an object in the preferred version, without unknown fields; null if its version cannot be converted.
     *
     * @throws StatusException if a field has the wrong type
     */
    @Nullable
    ObjectNode convert(ObjectNode object) {
        GroupVersionKind given = Key.kindOf(object);
        ObjectNode converted = object;
        if (!given.equals(resource.kind())) {
            Conversion toStored = Conversions.between(stored.kind(), given);
            if (toStored == null && !given.equals(stored.kind()) && !Conversions.sameShape(stored.kind(), given)) {
                return null;
            }
            converted = toStored == null ? object : toStored.toStored(object);
            Conversion toPreferred = form.conversion();
            converted = toPreferred == null ? converted : toPreferred.toServed(converted);
        }
        return JsonReader.read(converted, resource.type()).object().put("apiVersion", resource.kind().apiVersion())
                .put("kind", given.kind());
    }

    /** Applies the defaults to an object, and returns its value in the store. */
    ObjectBytes encode(ObjectNode object) {
        TableDefaults.apply(object, resource.type());
        strategy.applyDefaults(object);
        byte[] encoded = form.encode(object);
        return ObjectBytes.of(stored.encoding() == StoredKind.Encoding.JSON
                ? encoded
                : Envelope.wrap(stored.kind().apiVersion(), stored.kind().kind(), encoded));
    }

    ObjectNode decode(ObjectBytes value) {
        byte[] message = value.isJson()
                ? value.bytes()
                : Arrays.copyOfRange(value.bytes(), value.messageOffset(),
                        value.messageOffset() + value.messageLength());
        return form.decode(new CachedObject("", "", message, 0));
    }
}

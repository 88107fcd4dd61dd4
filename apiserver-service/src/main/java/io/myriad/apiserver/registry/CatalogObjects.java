package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.apply.UntrackedApply;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.admission.AdmittedObjects;

/** Gives webhooks and policies access to the kinds in the catalog. */
public final class CatalogObjects implements AdmittedObjects {
    private final Supplier<ResourceCatalog.State> catalog;

    public CatalogObjects(Supplier<ResourceCatalog.State> catalog) {
        this.catalog = catalog;
    }

    @Override
    public List<Version> equivalentVersions(GroupVersionResource resource) {
        ResourceCatalog.State state = catalog.get();
        ServedResource own = state.served(resource);
        if (own == null) {
            return List.of();
        }
        List<Version> others = new ArrayList<>();
        for (ServedResource served : state.served().values()) {
            if (served != own && served.storage() == own.storage()) {
                others.add(new Version(served.name(), served.kind()));
            }
        }
        others.sort(Comparator.comparing(version -> version.resource().apiVersion()));
        return others;
    }

    @Override
    public @Nullable RestMapping restMapping(GroupVersionKind kind) {
        for (ServedResource served : catalog.get().served().values()) {
            GroupVersionKind own = served.kind();
            if (own.group().equals(kind.group()) && own.version().equals(kind.version())
                    && (own.kind().equals(kind.kind()) || own.kind().toLowerCase(Locale.ROOT).equals(kind.kind()))) {
                return new RestMapping(served.name(), served.resource().namespaced());
            }
        }
        return null;
    }

    @Override
    public ObjectNode converted(ObjectNode object, Version from, Version to) {
        return served(to).form().convert(object.deepCopy(), served(from).form());
    }

    @Override
    public ObjectNode merged(ObjectNode object, ObjectNode configuration, Version version) {
        return decodeAndDefault(UntrackedApply.merge(object, configuration, type(version)), version);
    }

    @Override
    public ObjectNode decodeAndDefault(ObjectNode patched, Version version) {
        return completed(read(patched, version), version);
    }

    @Override
    public ObjectNode decodeAndDefaultStrictly(ObjectNode patched, Version version) {
        JsonReader.Parsed parsed;
        try {
            parsed = read(patched, version);
        } catch (StatusException e) {
            String message = e.status().message();
            throw internal(message.substring(Math.max(0, message.indexOf("json: "))));
        }
        if (!parsed.problems().isEmpty()) {
            throw internal("strict decoding error: " + String.join(", ", parsed.problems()));
        }
        return completed(parsed, version);
    }

    private static StatusException internal(String reason) {
        Status status = Status.internal(reason);
        return new StatusException(new Status(status.code(), status.reason(), status.message(),
                new Status.Details("", "", "", "", List.of(new Status.Cause("", reason, "")), 0)));
    }

    private ObjectNode completed(JsonReader.Parsed parsed, Version version) {
        if (isOwn(version)) {
            served(version).applyDefaults(parsed.object());
        }
        return parsed.object();
    }

    private JsonReader.Parsed read(ObjectNode tree, Version version) {
        return isOwn(version) ? served(version).reread(tree) : JsonReader.reread(tree, type(version));
    }

    /** Whether the kind is that of the resource itself rather than of a subresource. */
    private boolean isOwn(Version version) {
        return served(version).kind().equals(version.kind());
    }

    private ObjectType type(Version version) {
        ObjectType type = isOwn(version) ? served(version).type() : Schema.builtin().kind(version.kind());
        if (type == null) {
            throw new IllegalArgumentException("unknown kind " + version.kind());
        }
        return type;
    }

    private ServedResource served(Version version) {
        ServedResource served = catalog.get().served(version.resource());
        if (served == null) {
            throw new IllegalArgumentException(version.resource() + " is no longer served");
        }
        return served;
    }
}

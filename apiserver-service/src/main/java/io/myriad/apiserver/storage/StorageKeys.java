package io.myriad.apiserver.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;

/**
 * The key prefix, version and encoding that kube-apiserver uses for each kind, from the schema table {@code
 * storage.json}, so that both servers can use the same store. Immutable.
 */
public final class StorageKeys {
    /** The default key prefix used in the table; {@code --etcd-prefix} replaces it. */
    private static final String TABLE_PREFIX = "/registry/";

    private final String root;
    private final JsonNode table;

    /** @param root the prefix of all keys, with a trailing slash, such as {@code /registry/} */
    public StorageKeys(String root) {
        this.root = root;
        try (InputStream in = Schema.class.getResourceAsStream("storage.json")) {
            if (in == null) {
                throw new IllegalStateException("storage.json is missing from the class path");
            }
            this.table = JsonMapper.shared().readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the prefix of all keys. */
    public String root() {
        return root;
    }

    /**
     * Returns the key prefix, storage version and encoding of a built-in resource.
     *
     * @throws IllegalArgumentException for a resource that is not persisted, such as a review
     */
    public StoredKind builtin(Resource resource) {
        String group = resource.name().group();
        String kind = resource.kind().kind();
        JsonNode row = table.get(group.isEmpty() ? kind : kind + "." + group);
        if (row == null) {
            throw new IllegalArgumentException(resource.name() + " is not stored");
        }
        String key = row.path("key").stringValue("");
        int variable = key.indexOf('{');
        return new StoredKind(root + key.substring(TABLE_PREFIX.length(), variable < 0 ? key.length() : variable),
                resource.namespaced(), GroupVersionKind.of(row.path("storageVersion").stringValue(""), kind),
                row.path("encoding").stringValue("").equals("json")
                        ? StoredKind.Encoding.JSON
                        : StoredKind.Encoding.PROTOBUF);
    }

    /**
     * Returns a function from a key to its group resource, such as {@code deployments.apps}, or null for other keys.
     */
    public Function<String, @Nullable String> resources(Schema schema) {
        TreeMap<String, String> byPrefix = new TreeMap<>();
        for (Resource resource : schema.resources()) {
            String group = resource.name().group();
            if (table.has(group.isEmpty() ? resource.kind().kind() : resource.kind().kind() + "." + group)) {
                // Events of both API groups share a prefix: use the core group's name.
                byPrefix.merge(builtin(resource).prefix(), resource.name().groupResource(),
                        (one, other) -> one.length() <= other.length() ? one : other);
            }
        }
        return key -> {
            Map.Entry<String, String> before = byPrefix.floorEntry(key);
            if (before != null && key.startsWith(before.getKey())) {
                return before.getValue();
            }
            String[] parts = key.startsWith(root) ? key.substring(root.length()).split("/", 3) : new String[0];
            return parts.length == 3 && parts[0].indexOf('.') > 0 ? parts[1] + "." + parts[0] : null;
        };
    }

    /** Returns the key prefix, storage version and encoding of a custom resource. */
    public StoredKind custom(GroupVersionResource resource, boolean namespaced, GroupVersionKind storageVersion) {
        return new StoredKind(root + resource.group() + "/" + resource.resource() + "/", namespaced, storageVersion,
                StoredKind.Encoding.JSON);
    }
}

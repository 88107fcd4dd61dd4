package io.myriad.apiserver.storage;

import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.schema.ObjectType;

/**
 * How objects of a kind are stored: key prefix, version, and encoding. Resources whose versions or groups share
 * objects (events, autoscalers) have equal values.
 *
 * @param prefix the prefix of all keys, with a trailing slash: {@code /registry/pods/}
 * @param namespaced whether keys contain the namespace
 * @param kind the stored version
 * @param encoding the encoding of values
 */
public record StoredKind(String prefix, boolean namespaced, GroupVersionKind kind, Encoding encoding) {
    /** The storage encoding of objects. */
    public enum Encoding {
        /** A protobuf message in a {@code runtime.Unknown} envelope. */
        PROTOBUF,
        /** JSON text. */
        JSON
    }

    /** Reads the values of built-in kinds that have another version or encoding than today's writes. */
    public interface Converter {
        /** Converts no value. */
        Converter NONE = (_, target, _) -> {
            throw new MalformedException("not stored as " + target.kind());
        };

        /**
         * Returns the object in the version and encoding of {@code target}, without an envelope.
         *
         * @param type the type of the storage version
         * @throws RuntimeException if the value is malformed, or of an unknown kind or version
         */
        byte[] convert(byte[] value, StoredKind target, ObjectType type);
    }

    /** The namespace and the name in a key; an empty namespace for cluster-scoped objects. */
    public record NamespacedName(String namespace, String name) {}

    /** Returns the key of an object. */
    public String key(String namespace, String name) {
        return namespaced ? prefix + namespace + "/" + name : prefix + name;
    }

    /** Returns the key prefix of a namespace, or of the whole resource if the namespace is empty. */
    public String start(String namespace) {
        return namespace.isEmpty() ? prefix : prefix + namespace + "/";
    }

    /** Returns the exclusive range end for the prefix {@code start}, which ends with a slash. */
    public static String end(String start) {
        return start.substring(0, start.length() - 1) + (char) (start.charAt(start.length() - 1) + 1);
    }

    /** Parses the namespace and name from a key. Returns null if it is not an object key of this kind. */
    public @Nullable NamespacedName parseKey(String key) {
        if (!key.startsWith(prefix)) {
            return null;
        }
        int slash = key.indexOf('/', prefix.length());
        if (!namespaced) {
            return slash >= 0 || key.length() == prefix.length()
                    ? null
                    : new NamespacedName("", key.substring(prefix.length()));
        }
        if (slash <= prefix.length() || slash == key.length() - 1 || key.indexOf('/', slash + 1) >= 0) {
            return null;
        }
        return new NamespacedName(key.substring(prefix.length(), slash), key.substring(slash + 1));
    }
}

package io.myriad.importer.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.MalformedException;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.TransportException;
import io.myriad.files.FileErrors;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Notes;
import io.myriad.store.state.EtcdKeyValues;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads the objects in a snapshot of a cluster's etcd, whatever their key prefix. */
public final class EtcdSnapshot {
    /** The bytes that follow the first page header of a bbolt database. */
    private static final byte[] MAGIC = {(byte) 0xed, (byte) 0xda, 0x0c, (byte) 0xed};
    private static final int MAGIC_OFFSET = 16;
    private static final byte[] ENCRYPTED = "k8s:enc:".getBytes(UTF_8);
    private static final Pattern OBJECT_KEY = Pattern.compile("/[^/]+/(?:(?<group>[^/.]+\\.[^/]+)/)?"
            + "(?<resource>services/\\w+|[^/]+)/(?:(?<namespace>[^/]+)/)?[^/]+");
    private static final Map<String, String> RESOURCES_BY_PREFIX = Map.of("minions", "nodes", "controllers",
            "replicationcontrollers", "services/specs", "services", "services/endpoints", "endpoints");

    private EtcdSnapshot() {}

    public static boolean isOne(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path)) {
            return contains(in.readNBytes(MAGIC_OFFSET + MAGIC.length), MAGIC_OFFSET, MAGIC);
        }
    }

    public static void read(Path path, ObjectSink sink, Notes notes) {
        notes.coverage().exported();
        notes.coverage().readAll(kind -> true);
        try {
            EtcdKeyValues.read(path, (key, value) -> {
                ObjectNode object = decode(value);
                if (contains(value, 0, ENCRYPTED)) {
                    notes.leftOut("objects that are encrypted at rest", key);
                    noteGap(key, "encrypted at rest", true, notes);
                } else if (object != null) {
                    sink.accept(object, key);
                } else {
                    notes.leftOut("keys whose values are not objects of a known version", key);
                    noteGap(key, "not an object of a known version", false, notes);
                }
            });
        } catch (IOException e) {
            throw new UserError(path + ": " + FileErrors.describe(e) + "; save a new one with 'etcdctl snapshot save'",
                    e);
        }
    }

    /**
     * Notes the loss of a key, which is {@code /PREFIX/[GROUP/]RESOURCE/[NAMESPACE/]NAME} if it is that of an object.
     *
     * @param isObject false if it may be another kind of entry, such as an allocation or a key of another program
     */
    private static void noteGap(String key, String reason, boolean isObject, Notes notes) {
        Matcher parts = OBJECT_KEY.matcher(key);
        PathHint hint = PathHint.NONE;
        if (parts.matches()) {
            String resource = RESOURCES_BY_PREFIX.getOrDefault(parts.group("resource"), parts.group("resource"));
            hint = new PathHint(parts.group("group") == null ? resource : resource + "." + parts.group("group"),
                    Objects.requireNonNullElse(parts.group("namespace"), ""));
        }
        if (isObject || hint.builtin() != null) {
            notes.coverage().add(hint.gap(Gaps.Cause.LEFT_OUT, key + ": " + reason));
        }
    }

    private static @Nullable ObjectNode decode(byte[] value) {
        try {
            return ApiObject.of(value).tree();
        } catch (MalformedException | TransportException | StatusException | JacksonException e) {
            return null;
        }
    }

    private static boolean contains(byte[] bytes, int offset, byte[] part) {
        return bytes.length >= offset + part.length
                && Arrays.equals(bytes, offset, offset + part.length, part, 0, part.length);
    }
}

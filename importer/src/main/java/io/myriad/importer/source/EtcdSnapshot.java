package io.myriad.importer.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.MalformedException;
import io.myriad.cli.error.UserError;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.TransportException;
import io.myriad.files.FileErrors;
import io.myriad.importer.copy.Notes;
import io.myriad.store.state.EtcdKeyValues;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads the objects in a snapshot of a cluster's etcd, whatever their key prefix. */
public final class EtcdSnapshot {
    /** The bytes that follow the first page header of a bbolt database. */
    private static final byte[] MAGIC = {(byte) 0xed, (byte) 0xda, 0x0c, (byte) 0xed};
    private static final int MAGIC_OFFSET = 16;
    private static final byte[] ENCRYPTED = "k8s:enc:".getBytes(UTF_8);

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
                } else if (object != null) {
                    sink.accept(object, key);
                } else {
                    notes.leftOut("keys whose values are not objects of a known version", key);
                }
            });
        } catch (IOException e) {
            throw new UserError(path + ": " + FileErrors.describe(e) + "; save a new one with 'etcdctl snapshot save'",
                    e);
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

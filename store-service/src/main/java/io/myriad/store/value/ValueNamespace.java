package io.myriad.store.value;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.myriad.store.disk.DurableFile;

/**
 * The key prefix of a data directory's values in the value store. Written once; it moves with the data directory.
 *
 * @param prefix prefix of all keys
 * @param owner written to the value store as the owner of the prefix, so that no other data directory uses it
 */
public record ValueNamespace(UUID prefix, UUID owner) {

    private static final String FILE = "values.properties";
    private static final String PREFIX = "prefix";
    private static final String OWNER = "owner";

    /** Creates a new, unique namespace. */
    public static ValueNamespace create() {
        UUID random = UUID.randomUUID();
        return new ValueNamespace(random, random);
    }

    /**
     * Returns the namespace of a data directory created before namespace files existed. It is derived from the cluster
     * and member IDs and may not be unique.
     */
    public static ValueNamespace ofMember(long clusterId, long memberId) {
        return new ValueNamespace(new UUID(clusterId, memberId), UUID.randomUUID());
    }

    /** Reads the namespace of a directory; null if there is none yet. */
    public static @Nullable ValueNamespace read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (Files.notExists(file)) {
            return null;
        }
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
            return new ValueNamespace(UUID.fromString(properties.getProperty(PREFIX, "")),
                    UUID.fromString(properties.getProperty(OWNER, "")));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is corrupt: restore it from a backup, or remove the data directory and add"
                    + " the member again");
        }
    }

    /** Writes the namespace file to a directory and syncs it to disk. */
    public void write(Path directory) throws IOException {
        String text = "# Where this member's values are in the value store. Written once. Do not edit.\n" + PREFIX + "="
                + prefix + "\n" + OWNER + "=" + owner + "\n";
        DurableFile.replace(directory.resolve(FILE), text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return Long.toHexString(prefix.getMostSignificantBits()) + "-"
                + Long.toHexString(prefix.getLeastSignificantBits());
    }
}

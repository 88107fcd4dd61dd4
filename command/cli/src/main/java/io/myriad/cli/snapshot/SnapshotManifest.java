package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.terminal.Json;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The description of a snapshot, in its file {@code snapshot.json}.
 *
 * @param version the version of Myriad that saved it
 * @param source the installation that it was saved from
 * @param revision a revision of the store that it includes; writes during the save may have been included too
 * @param keys the number of keys in the store at that revision
 */
public record SnapshotManifest(String version, Instant created, String source, long revision, long keys) {
    static final String FORMAT = "snapshot.myriad.io/v1";
    private static final Pattern VERSION = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})\\.(\\d{1,6}).*");
    /** Leaves room to raise the revision in any number of restores. */
    private static final long REVISION_MAX = 1L << 60;

    /** Returns the fields of {@code snapshot.json}. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("format", FORMAT);
        fields.put("version", version);
        fields.put("created", created);
        fields.put("source", source);
        fields.put("revision", revision);
        fields.put("keys", keys);
        return fields;
    }

    byte[] toJson() {
        return (Json.of(fields()) + "\n").getBytes(UTF_8);
    }

    /**
     * Parses a manifest.
     *
     * @param ownVersion the version of this command
     * @throws UserError if a newer version wrote it
     * @throws IOException if it is malformed
     */
    static SnapshotManifest parse(byte[] json, Path file, String ownVersion) throws IOException {
        try {
            JsonNode root = JsonMapper.shared().readTree(json);
            String version = root.required("version").stringValue();
            if (!FORMAT.equals(root.required("format").stringValue()) || isNewer(version, ownVersion)) {
                throw new UserError(file + " was saved by Myriad " + version + ", and this is " + ownVersion
                        + "; use that version or a later one");
            }
            long revision = root.required("revision").longValue();
            if (revision < 0 || revision > REVISION_MAX) {
                throw new IOException("invalid revision");
            }
            return new SnapshotManifest(version, Instant.parse(root.required("created").stringValue()),
                    root.required("source").stringValue(), revision, root.required("keys").longValue());
        } catch (JacksonException | DateTimeParseException e) {
            throw new IOException("invalid " + SnapshotFile.MANIFEST, e);
        }
    }

    private static boolean isNewer(String version, String other) {
        Matcher one = VERSION.matcher(version);
        Matcher two = VERSION.matcher(other);
        return one.matches() && two.matches() && Arrays.compare(numbers(one), numbers(two)) > 0;
    }

    private static int[] numbers(Matcher version) {
        return IntStream.rangeClosed(1, 3).map(part -> Integer.parseInt(version.group(part))).toArray();
    }
}

package io.myriad.store;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.zip.CRC32C;

import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.disk.DurableFile;
import io.myriad.store.state.DataFormat;

/**
 * The content of {@code member.properties}: the member that owns a data directory. It takes precedence over flags.
 *
 * @param joined whether the member joined a running cluster
 * @param format see {@link DataFormat}
 */
record Identity(long clusterId, long memberId, boolean joined, int format) {

    /** The oldest versions that stored this file wrote no checksum. */
    private static final String CHECKSUM = "checksum";

    /** @throws DamagedDataException if the file is invalid */
    static Identity read(Path file) throws IOException {
        Properties values = new Properties();
        try {
            values.load(new StringReader(Files.readString(file, StandardCharsets.ISO_8859_1)));
            String joined = values.getProperty("joined", "");
            Identity found = new Identity(Long.parseUnsignedLong(values.getProperty("cluster-id", ""), 16),
                    Long.parseUnsignedLong(values.getProperty("member-id", ""), 16), Boolean.parseBoolean(joined),
                    Integer.parseInt(values.getProperty("format", "")));
            if (joined.equals(Boolean.toString(found.joined))
                    && values.getProperty(CHECKSUM, found.checksum()).equals(found.checksum())) {
                return found;
            }
        } catch (IllegalArgumentException e) {
            throw new DamagedDataException(file + " is corrupt: " + e.getMessage());
        }
        throw new DamagedDataException(file + " is truncated or corrupt");
    }

    /** Writes the file, unless it has this content already. */
    void write(Path file) throws IOException {
        String text = "# Do not edit.\n" + fields() + CHECKSUM + "=" + checksum() + "\n";
        if (Files.notExists(file) || !Files.readString(file, StandardCharsets.ISO_8859_1).equals(text)) {
            DurableFile.replace(file, text.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private String fields() {
        return "format=" + format + "\n" + ids();
    }

    private String ids() {
        return "cluster-id=" + Long.toHexString(clusterId) + "\nmember-id=" + Long.toHexString(memberId) + "\njoined="
                + joined + "\n";
    }

    /** Leaves out the format, so that a format of a later version is reported as such. */
    private String checksum() {
        CRC32C checksum = new CRC32C();
        checksum.update(ids().getBytes(StandardCharsets.ISO_8859_1));
        return Long.toHexString(checksum.getValue());
    }
}

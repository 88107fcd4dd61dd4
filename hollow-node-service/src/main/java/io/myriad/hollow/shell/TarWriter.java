package io.myriad.hollow.shell;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** Writes a tar archive in ustar format. */
final class TarWriter {
    static final int BLOCK_BYTES = 512;
    private static final int NAME_BYTES = 100;
    private static final int PREFIX_BYTES = 155;

    private final OutputStream out;
    private final Instant time;

    /** @param time the modification time of all entries */
    TarWriter(OutputStream out, Instant time) {
        this.out = out;
        this.time = time;
    }

    /**
     * Appends a file, or a directory if the path ends with a slash.
     *
     * @throws IOException also when the path is too long for the format
     */
    void add(String name, byte[] content) throws IOException {
        // One character per byte, because the limits are in bytes.
        String path = new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        byte[] header = new byte[BLOCK_BYTES];
        int split = path.length() <= NAME_BYTES ? -1 : path.indexOf('/', path.length() - NAME_BYTES - 1);
        if (path.length() > NAME_BYTES && (split < 0 || split > PREFIX_BYTES)) {
            throw new ShellException(name + ": file name is too long");
        }
        put(header, 0, path.substring(split + 1));
        put(header, 100, path.endsWith("/") ? "0000755" : "0000644");
        put(header, 108, "0000000");
        put(header, 116, "0000000");
        put(header, 124, "%011o".formatted(content.length));
        put(header, 136, "%011o".formatted(time.getEpochSecond()));
        put(header, 148, "        "); // the checksum is computed with its own field set to spaces
        put(header, 156, path.endsWith("/") ? "5" : "0");
        put(header, 257, "ustar\00000");
        put(header, 345, split < 0 ? "" : path.substring(0, split));
        int sum = 0;
        for (byte b : header) {
            sum += b & 0xff;
        }
        put(header, 148, "%06o\0 ".formatted(sum));
        out.write(header);
        out.write(content);
        out.write(new byte[-content.length & BLOCK_BYTES - 1]);
    }

    private static void put(byte[] header, int offset, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        System.arraycopy(bytes, 0, header, offset, bytes.length);
    }

    /** Writes the end-of-archive marker. */
    void end() throws IOException {
        out.write(new byte[2 * BLOCK_BYTES]);
    }
}

package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.process.Sandbox;

/** Writes a tar archive in GNU format, as busybox does. */
final class TarWriter {
    static final int BLOCK_BYTES = 512;
    private static final int NAME_BYTES = 100;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int CHECKSUM_BYTES = 8;
    /** The largest time that the header can hold. */
    private static final long SECONDS_MAX = (1L << 33) - 1;

    private final OutputStream out;

    TarWriter(OutputStream out) {
        this.out = out;
    }

    /** Appends a file or directory. */
    void add(String name, FileEntry entry) throws IOException {
        String full = entry.isDirectory() ? name + "/" : name;
        byte[] bytes = Sandbox.bytes(full);
        if (bytes.length > NAME_BYTES) {
            write(Sandbox.bytes("././@LongLink"), 'L', FileEntry.file(full + '\0', 0));
        }
        write(bytes, entry.isDirectory() ? '5' : '0', entry);
    }

    private void write(byte[] name, char type, FileEntry entry) throws IOException {
        byte[] header = new byte[BLOCK_BYTES];
        System.arraycopy(name, 0, header, 0, Math.min(name.length, NAME_BYTES));
        put(header, 100, "%07o".formatted(entry.mode()));
        put(header, 108, "0000000");
        put(header, 116, "0000000");
        put(header, 124, "%011o".formatted(entry.size()));
        put(header, 136, "%011o".formatted(Math.clamp(entry.modified() / 1_000, 0, SECONDS_MAX)));
        put(header, 156, String.valueOf(type));
        put(header, 257, "ustar  ");
        put(header, CHECKSUM_OFFSET, "%06o\0 ".formatted(checksum(header)));
        out.write(header);
        entry.open().transferTo(out);
        out.write(new byte[-entry.size() & (BLOCK_BYTES - 1)]);
    }

    /** Returns the checksum of a header, for which the checksum's own field counts as spaces. */
    static int checksum(byte[] header) {
        int sum = 0;
        for (int i = 0; i < header.length; i++) {
            sum += i >= CHECKSUM_OFFSET && i < CHECKSUM_OFFSET + CHECKSUM_BYTES ? ' ' : header[i] & 0xff;
        }
        return sum;
    }

    private static void put(byte[] header, int offset, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(bytes, 0, header, offset, bytes.length);
    }

    /** Writes the end-of-archive marker. */
    void end() throws IOException {
        out.write(new byte[2 * BLOCK_BYTES]);
    }
}

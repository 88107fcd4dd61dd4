package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.process.ShellException;

/** Reads a tar archive in ustar format, with the long names of the GNU and pax formats. Not thread-safe. */
final class TarReader {
    /** Maximum size of a long name or a pax header. */
    private static final int EXTENSION_BYTES_MAX = 16 << 10;
    private static final int CHUNK_BYTES = 32 << 10;
    private static final int PERMISSIONS = 0777;

    /** @param type the type flag, such as {@code '0'} for a file and {@code '5'} for a directory */
    record Member(String name, char type, int mode, long size) {}

    private final InputStream in;
    private final Budget budget;

    TarReader(InputStream in, Budget budget) {
        this.in = in;
        this.budget = budget;
    }

    /**
     * Returns the next member, whose content must then be {@linkplain #copy copied}. Returns null at the end-of-archive
     * marker, without waiting for the end of the input, which some clients cannot signal.
     */
    @Nullable
    Member next() throws IOException {
        String longName = "";
        while (true) {
            byte[] header = read(TarWriter.BLOCK_BYTES);
            if (Arrays.equals(header, new byte[TarWriter.BLOCK_BYTES])) {
                in.readNBytes(TarWriter.BLOCK_BYTES);
                return null;
            }
            if (number(header, 148, 8) != TarWriter.checksum(header)) {
                throw new ShellException("invalid tar header checksum");
            }
            char type = header[156] == 0 ? '0' : (char) header[156];
            long size = number(header, 124, 12);
            if ("LKxg".indexOf(type) < 0) {
                String prefix = text(header, 257, 6).equals("ustar") ? text(header, 345, 155) : "";
                String name = (prefix.isEmpty() ? "" : prefix + "/") + text(header, 0, 100);
                return new Member(longName.isEmpty() ? name : longName, type,
                        (int) number(header, 100, 8) & PERMISSIONS,
                        size);
            }
            if (size > EXTENSION_BYTES_MAX) {
                throw new ShellException("extended header is too long");
            }
            byte[] extension = read((int) size + padding(size));
            if (type == 'L') {
                longName = text(extension, 0, (int) size);
            } else if (type == 'x') {
                longName = paxPath(text(extension, 0, (int) size), longName);
            }
        }
    }

    /** Returns the path among pax records, which are lines of the form {@code LENGTH KEY=VALUE}. */
    private static String paxPath(String records, String fallback) {
        return records.lines().map(line -> line.substring(line.indexOf(' ') + 1))
                .filter(line -> line.startsWith("path="))
                .map(line -> line.substring("path=".length())).findFirst().orElse(fallback);
    }

    /** Copies the content of the member that {@link #next} returned. */
    void copy(Member member, OutputStream out) throws IOException {
        for (long left = member.size; left > 0; left -= CHUNK_BYTES) {
            out.write(read((int) Math.min(left, CHUNK_BYTES)));
        }
        read(padding(member.size));
    }

    private static int padding(long size) {
        return (int) (-size & (TarWriter.BLOCK_BYTES - 1));
    }

    private byte[] read(int length) throws IOException {
        budget.spend(length);
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new ShellException("short read");
        }
        return bytes;
    }

    private static String text(byte[] bytes, int offset, int lengthMax) {
        int length = 0;
        while (length < lengthMax && bytes[offset + length] != 0) {
            length++;
        }
        return new String(bytes, offset, length, StandardCharsets.UTF_8);
    }

    private static long number(byte[] header, int offset, int length) throws ShellException {
        String digits = text(header, offset, length).strip();
        if (!digits.matches("[0-7]*")) {
            throw new ShellException("invalid tar magic");
        }
        return digits.isEmpty() ? 0 : Long.parseLong(digits, 8);
    }
}

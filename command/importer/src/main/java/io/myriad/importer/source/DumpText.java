package io.myriad.importer.source;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

import io.myriad.api.codec.document.JsonDocuments;
import io.myriad.files.TextFile;

/**
 * The text of a dump, decompressed and decoded. The container logs that {@code kubectl cluster-info dump} writes
 * between its lists are replaced by empty lines, so line numbers are those of the file. Failures are {@link UnusableFile}s.
 */
final class DumpText extends Reader {
    private static final int BUFFER_SIZE = 1 << 16;
    private static final byte[] GZIP = {0x1f, (byte) 0x8b};
    /** What troubleshoot.sh writes over confidential text. In YAML it would begin an alias. */
    private static final String MASK = "***HIDDEN***";
    private static final String LOG_START = "==== START logs for container ";
    private static final String LOG_END = "==== END logs for container ";

    private final String file;
    private final BufferedReader lines;
    private final boolean json;
    private String current = "";
    /** The position in the current line; its length stands for the line break. */
    private int position = 1;
    private int line;
    private boolean inLog;

    /** The caller closes the stream. */
    DumpText(String file, InputStream bytes) {
        this.file = file;
        try {
            InputStream in = decompressed(new BufferedInputStream(bytes, BUFFER_SIZE));
            byte[] head = peek(in, BUFFER_SIZE);
            Charset charset = TextFile.charset(ByteBuffer.wrap(head));
            String start = new String(head, charset);
            int mark = start.startsWith("\uFEFF") ? 1 : 0;
            this.json = JsonDocuments.isJson(start.substring(mark));
            this.lines = new BufferedReader(new InputStreamReader(in, charset), BUFFER_SIZE);
            lines.skip(mark);
        } catch (IOException e) {
            throw new UnusableFile(file + ":1", e);
        }
    }

    /** Returns the content of a stream that may be compressed with gzip. Both streams support marks. */
    static InputStream decompressed(InputStream in) throws IOException {
        return Arrays.equals(peek(in, GZIP.length), GZIP)
                ? new BufferedInputStream(new GZIPInputStream(in, BUFFER_SIZE), BUFFER_SIZE)
                : in;
    }

    static byte[] peek(InputStream in, int length) throws IOException {
        in.mark(length);
        byte[] head = in.readNBytes(length);
        in.reset();
        return head;
    }

    boolean isJson() { return json; }

    /** Returns the number of the last line that was read. */
    int line() {
        return line;
    }

    @Override
    public int read(char[] buffer, int offset, int length) {
        int count = 0;
        while (count < length && (position <= current.length() || nextLine())) {
            int part = Math.min(length - count, current.length() - position);
            if (part == 0) {
                buffer[offset + count] = '\n';
                part = 1;
            } else {
                current.getChars(position, position + part, buffer, offset + count);
            }
            position += part;
            count += part;
        }
        return count == 0 && length > 0 ? -1 : count;
    }

    private boolean nextLine() {
        String next;
        try {
            next = lines.readLine();
        } catch (IOException e) {
            throw new UnusableFile(file + ":" + (line + 1), e);
        }
        if (next == null && inLog) {
            throw new UnusableFile(file + ":" + line, "truncated within a container's log");
        }
        if (next == null) {
            return false;
        }
        line++;
        inLog |= next.startsWith(LOG_START);
        // Files that were joined keep their byte order marks.
        current = inLog ? "" : unmasked(next.startsWith("\uFEFF") ? next.substring(1) : next);
        position = 0;
        inLog = inLog && !next.contains(LOG_END);
        return true;
    }

    /** Makes masked YAML valid. Masked keys get the number of their line, since they would be duplicates. */
    private String unmasked(String text) {
        if (json || !text.contains(MASK)) {
            return text;
        }
        boolean inKey = text.endsWith(":") || text.indexOf(MASK) < text.indexOf(": ");
        return text.replace(MASK, inKey ? "HIDDEN-" + line : "HIDDEN");
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}

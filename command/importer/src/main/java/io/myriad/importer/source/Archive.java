package io.myriad.importer.source;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.zip.ZipEntry;

import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.jspecify.annotations.Nullable;

import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The files in a ZIP or tar archive, the latter optionally compressed with gzip. Nothing is written to disk. */
final class Archive implements FileTree {
    private static final int FILES_MAX = 5_000_000;
    private static final long UNPACKED_GIBIBYTES_MAX = 256;
    private static final int PATH_LENGTH_MAX = 4_096;
    private static final int BUFFER_SIZE = 1 << 16;
    private static final byte[] ZIP = {'P', 'K', 3, 4};

    /** Opens the archive. */
    interface Bytes {
        SeekableByteChannel open() throws IOException;
    }

    private final String name;
    private final Bytes bytes;
    private final boolean zip;
    private String lastPlace = "";
    private int files;
    private long unpackedBytes;

    private Archive(String name, Bytes bytes, boolean zip) {
        this.name = name;
        this.bytes = bytes;
        this.zip = zip;
    }

    /** Returns the archive, or empty if the file does not begin like one. */
    static Optional<Archive> of(String name, Bytes bytes) throws IOException {
        try (InputStream in = new BufferedInputStream(Channels.newInputStream(bytes.open()))) {
            boolean zip = Arrays.equals(DumpText.peek(in, ZIP.length), ZIP);
            return zip || isTar(in) ? Optional.of(new Archive(name, bytes, zip)) : Optional.empty();
        }
    }

    private static boolean isTar(InputStream in) {
        try (InputStream plain = DumpText.decompressed(in)) {
            byte[] header = plain.readNBytes(TarConstants.DEFAULT_RCDSIZE);
            return TarArchiveInputStream.matches(header, header.length);
        } catch (IOException e) {
            return false; // Reading it as text reports the problem.
        }
    }

    /**
     * {@inheritDoc}
     *
     * @throws UserError if the archive is truncated, damaged or beyond the limits
     */
    @Override
    public void forEach(Visitor visitor) {
        lastPlace = name;
        files = 0;
        unpackedBytes = 0;
        try (SeekableByteChannel channel = bytes.open()) {
            if (zip) {
                readZip(channel, visitor);
            } else {
                readTar(channel, visitor);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new UserError(lastPlace + ": the archive is truncated or damaged; copy or create it again", e);
        }
    }

    /** The directory at the end is used, since a stream of entries would not show that some are missing. */
    private void readZip(SeekableByteChannel channel, Visitor visitor) throws IOException {
        try (ZipFile archive = ZipFile.builder().setSeekableByteChannel(channel).get()) {
            for (ZipArchiveEntry entry : Collections.list(archive.getEntriesInPhysicalOrder())) {
                // The library's other methods need optional native code.
                boolean readable = !entry.isUnixSymlink()
                        && (entry.getMethod() == ZipEntry.STORED || entry.getMethod() == ZipEntry.DEFLATED);
                visit(entry, readable, () -> archive.getInputStream(entry), visitor);
            }
        }
    }

    private void readTar(SeekableByteChannel channel, Visitor visitor) throws IOException {
        try (InputStream plain = DumpText
                .decompressed(new BufferedInputStream(Channels.newInputStream(channel), BUFFER_SIZE));
                Tar archive = new Tar(plain)) {
            for (TarArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (entry.isSparse()) {
                    // Even skipping it takes as long as its holes are large.
                    throw new UserError(name + " has a sparse file; unpack it, and pass the directory");
                }
                visit(entry, !entry.isLink() && !entry.isSymbolicLink(), () -> new FilterInputStream(archive) {
                    @Override
                    public void close() {
                        // The next file follows in the same stream.
                    }
                }, visitor);
            }
            if (!archive.ended) {
                throw new EOFException();
            }
            plain.transferTo(OutputStream.nullOutputStream()); // verifies gzip's checksum
        }
    }

    private void visit(ArchiveEntry entry, boolean readable, Content content, Visitor visitor) throws IOException {
        String path = entry.getName().startsWith("./") ? entry.getName().substring(2) : entry.getName();
        unpackedBytes += Math.clamp(entry.getSize(), 0, Long.MAX_VALUE / 2);
        if (++files > FILES_MAX || unpackedBytes >> 30 >= UNPACKED_GIBIBYTES_MAX || path.length() > PATH_LENGTH_MAX) {
            throw new UserError(name + " exceeds the limits of " + FILES_MAX + " files, " + UNPACKED_GIBIBYTES_MAX
                    + " GiB and paths of " + PATH_LENGTH_MAX + " characters; unpack it, and pass the directory");
        }
        if (!entry.isDirectory()) {
            lastPlace = name + "/" + path;
            visitor.visit(new Entry(path, lastPlace, readable ? content : () -> {
                throw new IOException("it is a link, or its compression is not supported");
            }));
        }
    }

    /** The library accepts an archive that is cut between two files, so this one looks for the end marker. */
    private static final class Tar extends TarArchiveInputStream {
        private boolean ended;

        Tar(InputStream in) {
            super(in, UTF_8.name());
        }

        @Override
        protected boolean isEOFRecord(byte @Nullable [] record) {
            boolean end = super.isEOFRecord(record);
            ended |= end && record != null;
            return end;
        }
    }
}

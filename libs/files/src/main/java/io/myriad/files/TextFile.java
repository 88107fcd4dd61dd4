package io.myriad.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Reads users' text files in the encodings that kubectl accepts: UTF-8, and UTF-8 or UTF-16 with a byte order mark, as
 * written by Windows editors and PowerShell. Other encodings are ambiguous and are rejected with the number of the
 * first invalid line.
 *
 * <p>Each exception has a one-line message with the file name and the reason.
 */
public final class TextFile {
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    /** Maximum file size. It keeps a log or disk image that was named by mistake from exhausting the memory. */
    private static final int SIZE_LIMIT_BYTES = 16 << 20;

    private TextFile() {}

    /**
     * Reads a whole file, without its byte order mark.
     *
     * @throws IOException if it cannot be read or has an unsupported encoding
     */
    public static String read(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(bytes(file));
        Charset charset = charset(bytes);
        CharsetDecoder decoder = charset.newDecoder();
        CharBuffer text = CharBuffer.allocate((int) Math.ceil(bytes.remaining() * (double) decoder.maxCharsPerByte()));
        CoderResult result = decoder.decode(bytes, text, true);
        text.flip();
        boolean binary = text.chars().anyMatch(character -> character == 0);
        if (result.isError() || binary) {
            long line = 1 + text.chars().takeWhile(character -> character != 0).filter(c -> c == '\n').count();
            throw new IOException(file + ":" + line + ": is not " + charset + " text: save the file as UTF-8");
        }
        return withoutMark(text.toString());
    }

    /** Reads a whole file and converts it to UTF-8, for parsers that take bytes. */
    public static byte[] readUtf8(Path file) throws IOException {
        return read(file).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads a file in which only the ASCII content matters, such as PEM. Other text in it may have any encoding.
     *
     * @throws IOException if it cannot be read
     */
    public static String readAscii(Path file) throws IOException {
        byte[] bytes = bytes(file);
        Charset charset = charset(ByteBuffer.wrap(bytes));
        return withoutMark(new String(bytes, charset));
    }

    /**
     * Atomically replaces a file with one that only its owner can read. If the write fails, for example on a full disk,
     * the old file remains.
     *
     * @throws IOException with the file name and the reason
     */
    public static void replace(Path file, String text) throws IOException {
        replace(file, text, "rw-------");
    }

    /** Atomically replaces a file with one that has the given mode, such as {@code rw-r--r--}. */
    public static void replace(Path file, String text, String mode) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IOException(file + ": is a directory");
        }
        try {
            // Create it with its final mode or a stricter one, so that others can never open it.
            Path temporary = Files.createTempFile(directory, "." + file.getFileName(), ".tmp",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try {
                Files.writeString(temporary, text);
                Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString(mode));
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (AccessDeniedException e) {
            throw new AccessDeniedException(directory.toString());
        } catch (NoSuchFileException e) {
            throw new NoSuchFileException(directory.toString());
        } catch (FileSystemException e) {
            throw new FileSystemException(file.toString(), null, e.getReason());
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            throw new FileSystemException(file.toString(), null, e.getMessage());
        }
    }

    private static byte[] bytes(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + ": is a directory");
        }
        // Read it as a stream: it may be a pipe, whose size is unknown.
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(SIZE_LIMIT_BYTES + 1);
            if (bytes.length > SIZE_LIMIT_BYTES) {
                throw new FileSystemException(file.toString(), null, "is larger than 16 MiB");
            }
            return bytes;
        } catch (FileSystemException e) {
            throw new IOException(FileErrors.describe(e), e);
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(file + ": cannot be read: " + e.getMessage(), e);
        }
    }

    private static String withoutMark(String text) {
        return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    }

    /** Returns the encoding of a text that begins with these bytes. */
    public static Charset charset(ByteBuffer bytes) {
        int mark = bytes.remaining() < 2 ? 0 : bytes.getShort(0) & 0xffff;
        return switch (mark) {
            case 0xfffe -> StandardCharsets.UTF_16LE;
            case 0xfeff -> StandardCharsets.UTF_16BE;
            default -> StandardCharsets.UTF_8;
        };
    }
}

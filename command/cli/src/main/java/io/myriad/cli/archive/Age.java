package io.myriad.cli.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import com.google.common.io.ByteStreams;

import io.myriad.files.FileErrors;
import io.myriad.files.TextFile;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Encrypts and decrypts files in the format age, for X25519 keys as {@code age-keygen} makes them. */
public final class Age {
    private static final byte[] MAGIC = "age-encryption.org/v1".getBytes(UTF_8);

    private Age() {}

    /**
     * Checks public keys.
     *
     * @throws UserError if one is invalid
     */
    public static void check(List<String> recipients) {
        recipients.forEach(Age::writer);
    }

    private static RecipientStanzaWriter writer(String recipient) {
        try {
            return X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // The text is not repeated, since it may be a private key.
            throw new UserError("a recipient must be a public key that begins with age1, as 'age-keygen -y' prints it",
                    e);
        }
    }

    /** Returns a stream that encrypts. Closing it writes the last block, and closes the given one. */
    static OutputStream encrypting(OutputStream out, List<String> recipients) throws IOException {
        try {
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(Channels.newChannel(out), recipients.stream().map(Age::writer).toList()));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt: " + e.getMessage(), e);
        }
    }

    /** Whether a file is in this format. */
    public static boolean isEncrypted(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
        }
    }

    /**
     * Decrypts a file with one of the private keys in another.
     *
     * @throws UserError if no key fits, or the file is damaged
     */
    public static void decrypt(Path file, Path identities, Path target) throws IOException {
        List<RecipientStanzaReader> readers = readers(identities);
        try (FileChannel encrypted = FileChannel.open(file);
                ReadableByteChannel plain = new StandardDecryptingChannelFactory().newDecryptingChannel(encrypted,
                        readers);
                FileChannel out = FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            // Files.copy suppresses a failure that follows a successful read, and then retries a damaged chunk forever.
            ByteStreams.copy(plain, out);
        } catch (GeneralSecurityException e) {
            throw new UserError(file + " is not encrypted for a key in " + identities + ", or is damaged", e);
        } catch (IOException e) {
            throw new UserError("cannot decrypt " + file + " to " + target.getParent() + ": " + FileErrors.describe(e),
                    e);
        }
    }

    private static List<RecipientStanzaReader> readers(Path identities) throws IOException {
        List<RecipientStanzaReader> readers = new ArrayList<>();
        try {
            for (String line : TextFile.read(identities).lines().map(String::strip).toList()) {
                if (line.startsWith("AGE-SECRET-KEY-")) {
                    readers.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(line));
                }
            }
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new UserError(identities + " has a damaged private key", e);
        }
        if (readers.isEmpty()) {
            throw new UserError(identities + " has no private key; use a file of 'age-keygen' without a passphrase");
        }
        return readers;
    }
}

package io.myriad.apiserver.config;

import java.io.IOException;
import java.nio.file.Path;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;

/** Reads a configuration file in YAML or JSON, and reports any problem in one line that names the file. */
public final class ConfigFile {
    /** Turns a document into settings. */
    public interface Decoder<T> {
        /**
         * Decodes and validates a document.
         *
         * @throws IllegalArgumentException if it is invalid; the message names the field
         * @throws IOException if a file that it refers to cannot be used; the message names that file
         */
        T decode(ConfigNode document) throws IOException;
    }

    private ConfigFile() {}

    /** @throws IOException if the file is unreadable, has duplicate keys, or is invalid */
    public static <T> T read(Path file, Decoder<T> decoder) throws IOException {
        return decode(file.toString(), TextFile.readUtf8(file), decoder);
    }

    /** Decodes file content that is already in memory. */
    public static <T> T decode(String file, byte[] content, Decoder<T> decoder) throws IOException {
        try {
            return decoder.decode(ConfigNode.of(YamlReader.read(content)));
        } catch (StatusException | IllegalArgumentException e) {
            throw new IOException(file + ": " + oneLine(String.valueOf(e.getMessage())), e);
        }
    }

    private static String oneLine(String message) {
        return message.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
    }
}

package io.myriad.dashboard.web;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

import org.springframework.security.crypto.keygen.KeyGenerators;

import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Generates, stores and compares tokens and keys. */
final class Secrets {
    /** In hexadecimal digits. */
    static final int LENGTH = 64;

    private Secrets() {}

    static String generate() {
        return HexFormat.of().formatHex(KeyGenerators.secureRandom(LENGTH / 2).generateKey());
    }

    static void store(Path file, String text) throws IOException {
        TextFile.replace(file, text, "rw-------");
    }

    /** Compares in constant time. */
    static boolean isEqual(String expected, String actual) {
        return MessageDigest.isEqual(expected.getBytes(UTF_8), actual.getBytes(UTF_8));
    }
}

package io.myriad.apiserver.kind.validation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import org.bouncycastle.cert.X509CertificateHolder;
import org.jspecify.annotations.Nullable;

/**
 * A PEM block.
 *
 * @param headers whether the block has headers
 */
@SuppressWarnings("ArrayRecordComponent")
public // blocks are never compared
record PemBlock(String type, boolean headers, byte[] content) {
    public static final String CERTIFICATE = "CERTIFICATE";

    private static final String BEGIN = "-----BEGIN ";
    private static final String DASHES = "-----";

    /** Parses all PEM blocks in linear time. As in Go, text between blocks and malformed blocks are skipped. */
    public static List<PemBlock> all(String pem) {
        List<PemBlock> blocks = new ArrayList<>();
        String type = null;
        boolean headers = false;
        StringBuilder body = new StringBuilder();
        for (String text : pem.split("\n", -1)) {
            String line = text.stripTrailing();
            if (line.startsWith(BEGIN) && line.endsWith(DASHES)) {
                type = line.substring(BEGIN.length(), line.length() - DASHES.length());
                headers = false;
                body.setLength(0);
            } else if (type != null && line.startsWith("-----END ")) {
                byte[] content = line.equals("-----END " + type + DASHES) ? decode(body.toString()) : null;
                if (content != null) {
                    blocks.add(new PemBlock(type, headers, content));
                }
                type = null;
            } else if (type != null && body.isEmpty() && line.contains(":")) {
                headers = true;
            } else if (type != null) {
                body.append(line);
            }
        }
        return blocks;
    }

    private static byte @Nullable [] decode(String body) {
        try {
            return Base64.getDecoder().decode(body.replace(" ", "").replace("\t", ""));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Parses the content as a certificate; null if it is malformed. */
    public @Nullable X509CertificateHolder certificate() {
        try {
            return new X509CertificateHolder(content);
        } catch (IOException | RuntimeException e) {
            // BouncyCastle throws unchecked exceptions for some malformed structures.
            return null;
        }
    }
}

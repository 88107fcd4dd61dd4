package io.myriad.local.cluster;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.Pem;
import io.myriad.certificates.PemKeys;
import io.myriad.files.TextFile;

/**
 * A rotation of all CAs and of the service account key. It is one file with both sets of keys, from which
 * {@link Pki#ensure} derives the others, so that an interruption never leaves a mixture.
 *
 * @param previous the old {@link Pki#keyFiles}, by their relative paths
 * @param next the new ones
 */
public record CaRotation(Stage stage, Map<String, String> previous, Map<String, String> next) {
    private static final String STAGE = "stage";
    private static final String PREVIOUS = "previous.";
    private static final String NEXT = "next.";

    /** The stages in their order. Each may begin only when all services have restarted in the one before it. */
    public enum Stage {
        /** Services trust both sets of keys, and use the old one. */
        TRUST,
        /** Tokens and the certificates of API clients come from the new keys. Servers keep theirs. */
        RENEW,
        /** As before, while users, nodes and pods get their new credentials and the new CA. */
        PAUSE,
        /** All certificates come from the new CAs. */
        SERVE,
        /** Services trust only the new keys. */
        RETIRE
    }

    /**
     * Generates new keys for a PKI that is not in a rotation.
     *
     * @param clusterAuthority the new cluster CA, unless it is to be generated too
     */
    public static CaRotation begin(Pki pki, Optional<Credential> clusterAuthority, InstantSource clock)
            throws IOException {
        Map<String, String> previous = new TreeMap<>();
        for (Path file : pki.keyFiles()) {
            previous.put(name(pki, file), TextFile.readAscii(file).strip() + "\n");
        }
        Map<String, String> next = new TreeMap<>();
        for (Pki.Authority authority : Pki.Authority.values()) {
            Credential created = clusterAuthority.filter(_ -> authority == Pki.Authority.CLUSTER)
                    .orElseGet(() -> CertificateAuthority.create(authority.commonName, clock).credential());
            next.put(name(pki, pki.certificate(authority)), created.certificatePem());
            next.put(name(pki, pki.key(authority)), created.privateKeyPem());
        }
        KeyPair tokens = KeyPairs.generate();
        next.put(name(pki, pki.serviceAccountKey()), Pem.encode(tokens.getPrivate()));
        next.put(name(pki, pki.serviceAccountPublicKey()), Pem.encode(tokens.getPublic()));
        return new CaRotation(Stage.TRUST, previous, next);
    }

    private static String name(Pki pki, Path file) {
        return pki.directory().relativize(file).toString();
    }

    /** Returns the path of the rotation's file. */
    public static Path file(Pki pki) {
        return pki.directory().resolve("rotation");
    }

    /** Returns the rotation in progress, if there is one. */
    public static Optional<CaRotation> read(Pki pki) throws IOException {
        if (Files.notExists(file(pki))) {
            return Optional.empty();
        }
        Properties entries = new Properties();
        entries.load(new StringReader(TextFile.read(file(pki))));
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> previous = new TreeMap<>();
        Map<String, String> next = new TreeMap<>();
        for (Path file : pki.keyFiles()) {
            previous.put(name(pki, file), entries.getProperty(PREVIOUS + name(pki, file), ""));
            next.put(name(pki, file), entries.getProperty(NEXT + name(pki, file), ""));
        }
        Stage stage = Stream.of(Stage.values()).filter(known -> known.name().equals(entries.getProperty(STAGE)))
                .filter(_ -> !previous.containsValue("") && !next.containsValue("")).findFirst()
                .orElseThrow(() -> new IOException(file(pki) + " is damaged; restore it from a copy"));
        return Optional.of(new CaRotation(stage, previous, next));
    }

    /** Returns this rotation in another stage. */
    public CaRotation in(Stage other) {
        return new CaRotation(other, previous, next);
    }

    /** Records this rotation. */
    public void write(Pki pki) throws IOException {
        Properties entries = new Properties();
        entries.setProperty(STAGE, stage.name());
        previous.forEach((name, pem) -> entries.setProperty(PREVIOUS + name, pem));
        next.forEach((name, pem) -> entries.setProperty(NEXT + name, pem));
        StringWriter text = new StringWriter();
        entries.store(text, "Kept by 'myriad rotate ca'.");
        Pem.writeSecret(file(pki), text.toString());
    }

    /** Records that no rotation is in progress. The file stays, since copies of a PKI do not follow deletions. */
    public static void end(Pki pki) throws IOException {
        Pem.writeSecret(file(pki), "# No rotation is in progress.\n");
    }

    /** Writes the {@link Pki#keyFiles} of this stage. A file of public keys has the signing one first. */
    void writeKeys(Pki pki) throws IOException {
        Map<String, String> signing = stage == Stage.TRUST ? previous : next;
        Map<String, String> trusted = stage == Stage.TRUST ? next : stage == Stage.RETIRE ? Map.of() : previous;
        for (Map.Entry<String, String> file : signing.entrySet()) {
            writeIfChanged(pki.directory().resolve(file.getKey()),
                    file.getValue() + (file.getKey().endsWith(".key") ? "" : trusted.getOrDefault(file.getKey(), "")));
        }
    }

    static void writeIfChanged(Path file, String pem) throws IOException {
        if (Files.notExists(file) || !TextFile.readAscii(file).equals(pem)) {
            TextFile.replace(file, pem, file.toString().endsWith(".key") ? "rw-------" : "rw-r--r--");
        }
    }

    /** Whether servers still need certificates of the old CAs, since their peers may not know the new ones. */
    boolean holdsServers() {
        return stage == Stage.RENEW || stage == Stage.PAUSE;
    }

    CertificateAuthority previous(Pki.Authority authority, InstantSource clock) throws IOException {
        try {
            return CertificateAuthority.of(
                    new Credential(PemKeys.parsePrivateKey(previous.getOrDefault(authority.file + ".key", "")),
                            PemKeys.parseCertificates(previous.getOrDefault(authority.file + ".crt", "")).getFirst()),
                    clock);
        } catch (GeneralSecurityException e) {
            throw new IOException("the rotation's copy of " + authority.file + " is damaged", e);
        }
    }

    /** Shows only the stage, so that the keys are never logged. */
    @Override
    public String toString() {
        return "CaRotation[" + stage + "]";
    }
}

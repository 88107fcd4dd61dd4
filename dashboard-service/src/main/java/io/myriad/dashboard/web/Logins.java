package io.myriad.dashboard.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;

import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Exchanges one-time links for sessions. A session is its signed expiration time, so it outlives a restart. Thread-safe. */
public final class Logins {
    static final Duration SESSION = Duration.ofHours(24);
    private static final String ALGORITHM = "HmacSHA256";
    private static final String PRIVATE = "rw-------";
    private static final int SECRET_BYTES = 32;
    private static final Pattern COOKIE = Pattern.compile("(\\d{1,18})\\.\\w+");

    private final SecureRandom random = new SecureRandom();
    private final @Nullable Path directory;
    private final InstantSource clock;
    private final SecretKeySpec key;
    private String url = "";
    private String token = secret();

    /** Keeps the key and the link in a directory; without one, links are printed. */
    public Logins(@Nullable Path directory, InstantSource clock) throws IOException {
        this.directory = directory;
        this.clock = clock;
        this.key = new SecretKeySpec((directory == null ? secret() : storedKey(directory)).getBytes(UTF_8), ALGORITHM);
    }

    /** Publishes a new link to the page at this URL, in place of the previous one. */
    synchronized void publish(String pageUrl) throws IOException {
        String next = secret();
        // Browsers do not send the fragment, so neither a proxy's log nor a link preview gets the token.
        String link = pageUrl + "/#token=" + next;
        if (directory == null) {
            System.out.println("One-time link: " + link);
        } else {
            TextFile.replace(directory.resolve("link"), link + "\n", PRIVATE);
        }
        url = pageUrl;
        token = next;
    }

    /** Returns a session for the token of the current link, which is then replaced. */
    synchronized Optional<String> redeem(String candidate) throws IOException {
        if (!isEqual(token, candidate)) {
            return Optional.empty();
        }
        publish(url);
        return Optional.of(session(clock.instant().plus(SESSION).toEpochMilli()));
    }

    boolean isValid(String session) {
        Matcher parts = COOKIE.matcher(session);
        long expiration = parts.matches() ? Long.parseLong(parts.group(1)) : 0;
        return expiration > clock.millis() && isEqual(session(expiration), session);
    }

    private String session(long expiration) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return expiration + "." + HexFormat.of().formatHex(mac.doFinal(Long.toString(expiration).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // Every JDK supports the algorithm.
        }
    }

    private String storedKey(Path stateDirectory) throws IOException {
        Path file = Files.createDirectories(stateDirectory).resolve("session-key");
        if (!Files.exists(file) || Files.size(file) != 2L * SECRET_BYTES) {
            TextFile.replace(file, secret(), PRIVATE);
        }
        return TextFile.readAscii(file);
    }

    private String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static boolean isEqual(String expected, String actual) {
        return MessageDigest.isEqual(expected.getBytes(UTF_8), actual.getBytes(UTF_8));
    }
}

package io.myriad.store.value;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The connection settings of the value store, parsed from {@code redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE]}, or
 * {@code rediss://…[?ca=FILE][&cert=FILE&key=FILE]} for TLS. User and password are percent-encoded. Error messages
 * never contain them, nor an invalid URL.
 *
 * @param authorities PEM file with trusted CA certificates; null for the JVM's trust store
 * @param certificate PEM file with the client certificate; null for none
 * @param key private key file of the client certificate
 * @param user empty for the server's default user
 * @param password empty for none
 */
public record ValueStoreOptions(boolean tls, @Nullable Path authorities, @Nullable Path certificate,
        @Nullable Path key, String host, int port, String user, String password, int database) {

    private static final int DEFAULT_PORT = 6379;
    private static final String PLAIN_SCHEME = "redis";
    private static final String TLS_SCHEME = "rediss";
    private static final String AUTHORITIES = "ca";
    private static final String CERTIFICATE = "cert";
    private static final String KEY = "key";
    private static final String EXPECTED = "expected redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE] or rediss://...[?ca=FILE&cert=FILE&key=FILE]";

    /** Parses a URL; throws with the reason if it is invalid. */
    public static ValueStoreOptions parse(String url) {
        URI uri = uri(url);
        boolean tls = TLS_SCHEME.equals(uri.getScheme());
        if (!tls && !PLAIN_SCHEME.equals(uri.getScheme())) {
            throw wrong("unsupported scheme");
        }
        String host = uri.getHost();
        if (host == null) {
            throw wrong("missing host, or a special character in user or password is not written as %XX");
        }
        if (uri.getRawFragment() != null) {
            throw wrong("unexpected #, write it as %23 in a password");
        }
        if (uri.getPort() == 0 || uri.getPort() > 65_535) {
            throw wrong("port must be a number from 1 to 65535");
        }
        String userInfo = uri.getRawUserInfo() == null ? "" : uri.getRawUserInfo();
        int separator = userInfo.indexOf(':');
        if (!userInfo.isEmpty() && separator < 0) {
            throw wrong("a user needs a password; a password alone is written :PASSWORD@");
        }
        Map<String, Path> files = files(uri.getRawQuery(), tls);
        return new ValueStoreOptions(tls, files.get(AUTHORITIES), files.get(CERTIFICATE), files.get(KEY),
                host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                uri.getPort() < 0 ? DEFAULT_PORT : uri.getPort(),
                separator < 0 ? "" : decode(userInfo.substring(0, separator)),
                separator < 0 ? "" : decode(userInfo.substring(separator + 1)), database(uri.getRawPath()));
    }

    private static URI uri(String url) {
        try {
            return new URI(url);
        } catch (URISyntaxException e) {
            // The exception's message contains the URL, and so possibly the password.
            throw wrong("invalid URL, or a special character in user or password is not written as %XX");
        }
    }

    private static int database(String path) {
        String number = path.startsWith("/") ? path.substring(1) : path;
        if (number.isEmpty()) {
            return 0;
        }
        try {
            int database = Integer.parseInt(number);
            if (database >= 0) {
                return database;
            }
        } catch (NumberFormatException e) {
            // Invalid input falls through to the error below.
        }
        throw wrong("database must be a number from 0");
    }

    private static Map<String, Path> files(@Nullable String query, boolean tls) {
        if (query == null) {
            return Map.of();
        }
        if (!tls) {
            throw wrong("parameters after ? require rediss://");
        }
        Map<String, Path> files = new HashMap<>();
        for (String each : query.split("&", -1)) {
            int separator = each.indexOf('=');
            String name = each.substring(0, Math.max(0, separator));
            if (!List.of(AUTHORITIES, CERTIFICATE, KEY).contains(name) || separator == each.length() - 1
                    || files.put(name, Path.of(decode(each.substring(separator + 1)))) != null) {
                throw wrong("only ca=FILE, cert=FILE and key=FILE are supported after ?");
            }
        }
        if (files.containsKey(CERTIFICATE) != files.containsKey(KEY)) {
            throw wrong("cert=FILE and key=FILE must be given together");
        }
        return files;
    }

    /** Returns the TLS files that the URL refers to. */
    List<Path> files() {
        return Stream.of(authorities, certificate, key).filter(Objects::nonNull).toList();
    }

    /** Percent-decodes as in RFC 3986, where a plus sign is not a space. */
    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static IllegalArgumentException wrong(String reason) {
        return new IllegalArgumentException(EXPECTED + ": " + reason);
    }

    /** The URL without user and password, for messages. */
    public String address() {
        return (tls ? TLS_SCHEME : PLAIN_SCHEME) + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port
                + "/" + database;
    }

    @Override
    public String toString() {
        return address();
    }
}

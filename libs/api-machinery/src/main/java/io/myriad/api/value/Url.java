package io.myriad.api.value;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A URL parsed like Go's {@code net/url}, which is more lenient than RFC 3986 and {@link java.net.URI}: paths may
 * contain braces, spaces and letters of any script, and hostnames may contain underscores.
 *
 * @param scheme in lower case, or empty
 * @param user the user info before {@code @}, or null
 * @param host the host with its port, or empty
 * @param path the raw path
 * @param query the raw query
 * @param fragment the raw fragment
 */
public record Url(String scheme, @Nullable String user, String host, String path, String query, String fragment) {
    private static final Pattern SCHEME = Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]*):");
    private static final Pattern PORT = Pattern.compile("(:[0-9]*)?");
    private static final Pattern USER = Pattern.compile("[a-zA-Z0-9-._:~!$&'()*+,;=%@]*");
    private static final String HOST_MARKS = "!$&'()*+,;=:[]<>\"-_.~";
    private static final String PATH_MARKS = "!$&'()*+,;=:@[]-_.~/";
    private static final String HEX = "0123456789ABCDEF";

    /** Parses an absolute or relative URL; returns null if it is invalid. */
    public static @Nullable Url parse(String text) {
        int hash = text.indexOf('#');
        String fragment = hash < 0 ? "" : text.substring(hash + 1);
        Url url = parse(hash < 0 ? text : text.substring(0, hash), false);
        return url == null || !isEscaped(fragment)
                ? null
                : new Url(url.scheme, url.user, url.host, url.path, url.query, fragment);
    }

    /** Parses a request URI: an absolute URL or absolute path without a fragment. Returns null if it is invalid. */
    public static @Nullable Url parseTarget(String text) {
        return text.isEmpty() ? null : parse(text, true);
    }

    private static @Nullable Url parse(String text, boolean target) {
        if (text.startsWith(":") || text.chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
            return null;
        }
        if (text.equals("*")) {
            return new Url("", null, "", text, "", "");
        }
        Matcher matcher = SCHEME.matcher(text);
        String scheme = matcher.lookingAt() ? matcher.group(1).toLowerCase(Locale.ROOT) : "";
        String rest = scheme.isEmpty() ? text : text.substring(matcher.end());
        int mark = rest.indexOf('?');
        String query = mark < 0 ? "" : rest.substring(mark + 1);
        String path = mark < 0 ? rest : rest.substring(0, mark);
        if (!path.startsWith("/") && !scheme.isEmpty()) {
            return new Url(scheme, null, "", "", query, "");
        }
        if (!path.startsWith("/") && (target || path.split("/", 2)[0].contains(":"))) {
            return null;
        }
        boolean hosted = path.startsWith("//") && (!scheme.isEmpty() || !target && !path.startsWith("///"));
        if (!hosted) {
            return isEscaped(path) ? new Url(scheme, null, "", path, query, "") : null;
        }
        int slash = path.indexOf('/', 2);
        String authority = path.substring(2, slash < 0 ? path.length() : slash);
        path = slash < 0 ? "" : path.substring(slash);
        int at = authority.lastIndexOf('@');
        String user = at < 0 ? null : authority.substring(0, at);
        String host = authority.substring(at + 1);
        boolean valid = (user == null || USER.matcher(user).matches() && isEscaped(user)) && isHost(host, scheme)
                && isEscaped(path);
        return valid ? new Url(scheme, user, host, path, query, "") : null;
    }

    private static boolean isHost(String host, String scheme) {
        int open = host.lastIndexOf('[');
        if (open > 0) {
            return false;
        }
        if (open == 0) {
            int close = host.lastIndexOf(']');
            return close > 0 && isPort(host.substring(close + 1)) && isIpv6(host.substring(1, close));
        }
        // Other schemes may have several colons, because some database URLs list several hosts.
        boolean one = scheme.equals("http") || scheme.equals("https");
        int colon = one ? host.indexOf(':') : host.lastIndexOf(':');
        return (colon < 0 || isPort(host.substring(colon))) && isName(host);
    }

    private static boolean isPort(String text) {
        return PORT.matcher(text).matches();
    }

    private static boolean isIpv6(String address) {
        int zone = address.indexOf("%25");
        boolean zoned = zone >= 0;
        String number = zoned ? address.substring(0, zone) : address;
        if (!number.matches("[0-9a-fA-F.]*:[0-9a-fA-F:.]*") || zoned && zone + 3 == address.length()
                || !isEscaped(address)) {
            return false;
        }
        try {
            InetAddress.ofLiteral(number);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether a hostname is valid. Its percent escapes may encode only non-ASCII characters. */
    private static boolean isName(String host) {
        for (int i = 0; i < host.length(); i++) {
            char c = host.charAt(i);
            boolean known = c >= 0x80 || Character.isLetterOrDigit(c) || HOST_MARKS.indexOf(c) >= 0
                    || c == '%' && (host.startsWith("%25", i) || host.length() > i + 1 && host.charAt(i + 1) >= '8');
            if (!known) {
                return false;
            }
        }
        return isEscaped(host);
    }

    private static boolean isEscaped(String text) {
        return unescape(text, false) != null;
    }

    /** The host without its port and without the brackets of an IPv6 address. */
    public String hostname() {
        int colon = host.lastIndexOf(':');
        String name = colon >= 0 && isPort(host.substring(colon)) ? host.substring(0, colon) : host;
        return name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
    }

    /** The digits of the port, or empty. */
    public String port() {
        int colon = host.lastIndexOf(':');
        return colon >= 0 && isPort(host.substring(colon)) ? host.substring(colon + 1) : "";
    }

    /** Returns the path, percent-encoded where necessary. */
    public String escapedPath() {
        if (path.chars().allMatch(c -> isPlain(c) || c == '%')) {
            return path;
        }
        StringBuilder out = new StringBuilder();
        for (byte b : String.valueOf(unescape(path, false)).getBytes(StandardCharsets.UTF_8)) {
            if (b > 0 && isPlain(b) && b != '[' && b != ']' && "!'()*".indexOf(b) < 0) {
                out.append((char) b);
            } else {
                out.append('%').append(HEX.charAt(b >> 4 & 0xf)).append(HEX.charAt(b & 0xf));
            }
        }
        return out.toString();
    }

    private static boolean isPlain(int c) {
        return c < 0x80 && Character.isLetterOrDigit(c) || PATH_MARKS.indexOf(c) >= 0;
    }

    /** Decodes percent escapes ({@code plusIsSpace} as in queries); null when an escape is malformed. */
    public static @Nullable String unescape(String text, boolean plusIsSpace) {
        if (text.indexOf('%') < 0 && (!plusIsSpace || text.indexOf('+') < 0)) {
            return text;
        }
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        byte[] decoded = new byte[encoded.length];
        int length = 0;
        for (int i = 0; i < encoded.length; i++) {
            byte b = encoded[i];
            if (b == '%') {
                int high = i + 2 <= encoded.length - 1 ? Character.digit(encoded[i + 1], 16) : -1;
                int low = i + 2 <= encoded.length - 1 ? Character.digit(encoded[i + 2], 16) : -1;
                if (high < 0 || low < 0) {
                    return null;
                }
                decoded[length++] = (byte) (high << 4 | low);
                i += 2;
            } else {
                decoded[length++] = b == '+' && plusIsSpace ? (byte) ' ' : b;
            }
        }
        return new String(decoded, 0, length, StandardCharsets.UTF_8);
    }
}

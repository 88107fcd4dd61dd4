package io.myriad.apiserver.proxy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The path and query of a request to a backend. Both are always percent-encoded, and the path begins with a slash, so
 * a target can name no host and cannot end the request line. Escapes that a client sent are kept. Immutable.
 */
public final class RequestTarget {
    /** The unreserved punctuation of RFC 3986, section 2.3. */
    private static final String UNRESERVED = "-._~";
    /**
     * The characters allowed in a path or query (RFC 3986, sections 3.3 and 3.4), and {@code %} for existing escapes.
     */
    private static final String IN_TARGET = UNRESERVED + "!$&'()*+,;=:@/?%";
    private static final Pattern SEPARATOR = Pattern.compile("/|%2[fF]");
    private static final Pattern DOT = Pattern.compile("%2[eE]");
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private final String path;
    /** The query including its question mark, or empty. */
    private final String query;

    private RequestTarget(String path, String query) {
        this.path = path;
        this.query = query;
    }

    /** Parses the target of a request line, escaping characters that a URL must not contain. */
    public static RequestTarget parse(String sent) {
        String encoded = escape(HeaderValues.bytes(sent), IN_TARGET);
        int question = encoded.indexOf('?');
        String path = question < 0 ? encoded : encoded.substring(0, question);
        return new RequestTarget(path.startsWith("/") ? path : "/" + path,
                question < 0 ? "" : encoded.substring(question));
    }

    /** Builds a target from unencoded path segments. */
    public static RequestTarget of(String... segments) {
        StringBuilder path = new StringBuilder();
        for (String segment : segments) {
            path.append('/').append(escape(segment));
        }
        return new RequestTarget(path.toString(), "");
    }

    /** Escapes everything but letters, digits and {@code -._~}. */
    static String escape(String text) {
        return escape(text.getBytes(StandardCharsets.UTF_8), UNRESERVED);
    }

    private static String escape(byte[] bytes, String kept) {
        StringBuilder escaped = new StringBuilder(bytes.length);
        for (byte b : bytes) {
            if (b > 0 && (Character.isLetterOrDigit(b) || kept.indexOf(b) >= 0)) {
                escaped.append((char) b);
            } else {
                escaped.append('%').append(HEX.toHexDigits(b));
            }
        }
        return escaped.toString();
    }

    /** Returns this path with a query of these names and values, which are not encoded yet. */
    public RequestTarget withQuery(List<Map.Entry<String, String>> parameters) {
        StringJoiner joined = new StringJoiner("&", "?", "").setEmptyValue("");
        parameters.forEach(one -> joined.add(escape(one.getKey()) + "=" + escape(one.getValue())));
        return new RequestTarget(path, joined.toString());
    }

    /** Returns this path with the query of another target. */
    public RequestTarget withQueryOf(RequestTarget other) {
        return new RequestTarget(path, other.query);
    }

    /** Returns this path, followed by the path and query of another target. */
    public RequestTarget append(RequestTarget other) {
        return new RequestTarget(path + other.path, other.query);
    }

    /**
     * Returns the first segments of the path. Segments are counted as in the decoded path, which is what was
     * authorized.
     */
    public String prefix(int segments) {
        int at = 0;
        while (separatorLength(at) > 0) {
            at += separatorLength(at);
        }
        for (int seen = 0; at < path.length(); at++) {
            if (separatorLength(at) > 0 && ++seen == segments) {
                break;
            }
        }
        return path.substring(0, at);
    }

    private int separatorLength(int at) {
        return path.startsWith("/", at) ? 1 : path.regionMatches(true, at, "%2F", 0, 3) ? 3 : 0;
    }

    /**
     * Returns the remainder after the {@linkplain #prefix first segments}, with the query. As in kube-apiserver, empty
     * and dot segments are removed, so the result cannot escape a path that it is appended to.
     */
    public RequestTarget after(int segments) {
        int start = prefix(segments).length();
        String rest = path.substring(start + separatorLength(start));
        Deque<String> kept = new ArrayDeque<>();
        for (String segment : rest.split("/", -1)) {
            // A backend may decode an escaped slash and then resolve the adjacent dot segments.
            List<String> parts = List.of(SEPARATOR.split(segment, -1));
            for (String part : parts.stream().anyMatch(one -> dots(one) > 0) ? parts : List.of(segment)) {
                if (dots(part) == 2) {
                    kept.pollLast();
                } else if (dots(part) == 0 && !part.isEmpty()) {
                    kept.addLast(part);
                }
            }
        }
        boolean directory = rest.endsWith("/") && !kept.isEmpty();
        return new RequestTarget("/" + String.join("/", kept) + (directory ? "/" : ""), query);
    }

    /** Returns 1 for the segment {@code .}, 2 for {@code ..}, and 0 for any other. */
    private static int dots(String segment) {
        String decoded = DOT.matcher(segment).replaceAll(".");
        return decoded.equals(".") || decoded.equals("..") ? decoded.length() : 0;
    }

    /** Returns the encoded path. */
    public String path() {
        return path;
    }

    /** Returns the encoded query with its question mark, or empty. */
    public String query() {
        return query;
    }

    @Override
    public String toString() {
        return path + query;
    }
}

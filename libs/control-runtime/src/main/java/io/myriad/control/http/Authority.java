package io.myriad.control.http;

import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The authority of a URL. Unlike {@link URI}, it allows underscores in host names and {@code @} in passwords.
 *
 * @param user the decoded user name, or null
 * @param host without the brackets of an IPv6 address
 * @param port the scheme's default if the URL has none
 */
public record Authority(@Nullable String user, String password, String host, int port) {
    private static final Pattern HOST_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+))(?::(\\d{1,5})?)?");
    private static final int PORT_MAX = 65_535;

    /** Throws {@link IllegalArgumentException} if the URL has no valid host and port. */
    public static Authority of(URI url) {
        String raw = Objects.toString(url.getRawAuthority(), "");
        int at = raw.lastIndexOf('@');
        Matcher address = HOST_PORT.matcher(raw.substring(at + 1));
        if (!address.matches() || (address.group(3) != null && Integer.parseInt(address.group(3)) > PORT_MAX)) {
            throw new IllegalArgumentException("invalid host or port");
        }
        String[] login = raw.substring(0, Math.max(0, at)).split(":", 2);
        return new Authority(at < 0 ? null : decode(login[0]), login.length == 2 ? decode(login[1]) : "",
                Objects.requireNonNullElse(address.group(1), address.group(2)),
                address.group(3) == null ? defaultPort(url) : Integer.parseInt(address.group(3)));
    }

    private static int defaultPort(URI url) {
        return switch (Objects.toString(url.getScheme(), "").toLowerCase(Locale.ROOT)) {
            case "https" -> 443;
            case "socks5", "socks5h" -> 1080;
            default -> 80;
        };
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    /** Returns the value of an Authorization header for basic authentication. */
    public static String basicAuthorization(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return NetUtil.toSocketAddressString(host, port);
    }
}

package io.myriad.check.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An attempt of the operator to reach its application or another server.
 *
 * @param step the index of the scenario's step
 * @param host the server's name or address; empty if it is not known
 * @param description a phrase such as "an HTTP request to example.com"
 */
public record Contact(int step, String host, String description) {
    /** What clients of databases and other protocols log when they cannot reach a server. */
    private static final Pattern FAILURE = Pattern.compile("(?i)dial (tcp|udp)|no such host|UnknownHostException"
            + "|NoRouteToHost|ConnectException|connect(ion)? (refused|timed out)|network is unreachable");
    /** The server's address in such a line. An address after it may be that of a name server. */
    private static final Pattern ADDRESS = Pattern
            .compile("(?::\\slookup|dial (?:tcp|udp)[46]?|UnknownHostException:) ([-\\w.:\\[\\]]*[\\w\\]])");
    private static final Pattern LOOPBACK = Pattern
            .compile("\\b127(\\.\\d{1,3}){3}\\b|\\blocalhost\\b|\\[(::|(0:){7})1]|'::1'|^(0\\.0\\.0\\.0)?:\\d+$");

    /** Returns a request for an address, which may have a port. */
    public static Contact byHttp(int step, String address) {
        return new Contact(step, hostOf(address), "an HTTP request to " + address);
    }

    /** Returns the failed connection that a line of the log reports, unless its server is on this machine. */
    public static Optional<Contact> logged(int step, String line) {
        Matcher failure = FAILURE.matcher(line);
        if (!failure.find()) {
            return Optional.empty();
        }
        String address = ADDRESS.matcher(line).results().map(found -> found.group(1)).findFirst().orElse("");
        if (LOOPBACK.matcher(address.isEmpty() ? line : address).find()) {
            return Optional.empty();
        }
        return Optional.of(new Contact(step, hostOf(address), address.isEmpty()
                ? "a connection for which it logs \"" + failure.group() + "\""
                : "a connection to " + address));
    }

    private static String hostOf(String address) {
        return address.replaceFirst(":\\d+$", "");
    }
}

package io.myriad.apiserver.proxy;

import java.util.List;

import io.myriad.api.Status;
import io.myriad.api.StatusException;

/**
 * The name in the path of a {@code proxy} subresource: {@code [SCHEME:]NAME[:PORT]}.
 *
 * @param secure whether the scheme is {@code https}
 * @param port a number, the name of a Service's port, or empty
 */
public record ProxyName(boolean secure, String name, String port) {
    private static final int MAX_PORT = 65_535;

    /**
     * Splits a name.
     *
     * @param kind {@code node}, {@code pod} or {@code service}, for the message
     * @throws StatusException 400 when it is malformed
     */
    public static ProxyName parse(String text, String kind) {
        String[] parts = text.split(":", -1);
        ProxyName parsed = parts.length == 3
                ? new ProxyName(parts[0].equals("https"), parts[1], parts[2])
                : new ProxyName(false, parts[0], parts.length == 2 ? parts[1] : "");
        boolean numeric = parsed.port.isEmpty() || parsed.portNumber() > 0;
        if (parts.length > 3 || parts.length == 3 && !List.of("", "http", "https").contains(parts[0])
                || parsed.name.isEmpty() || !numeric && !kind.equals("service")) {
            throw new StatusException(Status.badRequest("invalid " + kind + " request \"" + text + "\""));
        }
        return parsed;
    }

    /** Returns the port as a number; 0 when it is empty, a name, or out of range. */
    int portNumber() {
        int number = port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 0;
        return isPort(number) ? number : 0;
    }

    static boolean isPort(int number) {
        return number > 0 && number <= MAX_PORT;
    }
}

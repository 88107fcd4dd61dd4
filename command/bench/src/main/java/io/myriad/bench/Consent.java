package io.myriad.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;

import io.myriad.terminal.UserError;

/**
 * Guards against loading a server by accident: one that is not on the loopback interface gets no request until the user
 * confirms or passes {@code --yes}.
 *
 * @param given whether the user has already agreed
 * @param questions the stream for the prompt
 * @param answers the stream for the user's reply
 */
public record Consent(boolean given, PrintStream questions, BufferedReader answers) {

    /**
     * Returns only if the server may be put under load.
     *
     * @param proxied whether the connection goes through a proxy, so that even a loopback address may be another
     *         machine
     * @throws UserError if the user declines
     */
    void require(URI server, boolean proxied) throws IOException {
        if (given || (!proxied && isLoopback(server))) {
            return;
        }
        questions.print("Put load on " + server + ", which is not on this machine? Others may depend on it. [y/N] ");
        questions.flush();
        String answer = answers.readLine();
        if (answer == null || !(answer.strip().equalsIgnoreCase("y") || answer.strip().equalsIgnoreCase("yes"))) {
            throw new UserError("nothing was sent to " + server + ". To load it without a question, add --yes");
        }
    }

    /**
     * Whether the URL names the loopback interface. Other host names are not resolved, since their addresses can
     * change.
     */
    public static boolean isLoopback(URI server) {
        String host = server.getHost();
        if (host == null) {
            return false;
        }
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host.replaceAll("[\\[\\]]", "")).isLoopbackAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}

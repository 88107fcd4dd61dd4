package io.myriad.cli.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;

import io.myriad.cli.error.UserError;

/**
 * Keeps load away from servers that nobody meant: one that is not on the loopback interface gets a request only after an answer of the user, or with {@code --yes}.
 *
 * @param given whether the user has agreed beforehand
 * @param questions where the user is asked
 * @param answers where the answer comes from
 */
record Consent(boolean given, PrintStream questions, BufferedReader answers) {

    /**
     * Returns if the server may be loaded.
     *
     * @param proxied whether a proxy connects to the server, so that even a loopback address may be another machine
     * @throws UserError if it may not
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

    /** Whether the URL names the loopback interface. Other names are not looked up: what they mean can change. */
    private static boolean isLoopback(URI server) {
        String host = server.getHost();
        if (host == null) {
            return false;
        }
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host.replaceAll("[\\[\\]]", "")).isLoopbackAddress();
        } catch (IllegalArgumentException name) {
            return false;
        }
    }
}

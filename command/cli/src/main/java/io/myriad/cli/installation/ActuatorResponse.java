package io.myriad.cli.installation;

import java.io.IOException;
import java.util.Arrays;

import io.myriad.local.client.Management;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Parses an Actuator's response with its headers, as the shell of a container has received it. */
public final class ActuatorResponse {
    private static final String END_OF_HEADERS = "\r\n\r\n";

    private ActuatorResponse() {}

    /**
     * Returns the body of a successful response.
     *
     * @throws Management.ErrorResponseException for another status
     */
    public static byte[] body(byte[] response) throws IOException {
        String text = new String(response, ISO_8859_1);
        int headers = text.indexOf(END_OF_HEADERS);
        String status = text.lines().findFirst().orElse("no response");
        if (headers < 0) {
            throw new IOException(status);
        }
        if (!status.contains(" 200 ")) {
            throw new Management.ErrorResponseException(status, text.substring(headers).strip());
        }
        return Arrays.copyOfRange(response, headers + END_OF_HEADERS.length(), response.length);
    }

    /** Returns the health that a request for the body of {@code health/readiness} shows. */
    public static Management.Health health(Installation.Source readiness) throws InterruptedException {
        try {
            return Management.Health.parse(true, new String(readiness.read(), UTF_8));
        } catch (Management.ErrorResponseException e) {
            return e.health();
        } catch (IOException e) {
            return Management.Health.unknown("does not answer");
        }
    }
}

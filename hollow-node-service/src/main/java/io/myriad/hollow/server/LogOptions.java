package io.myriad.hollow.server;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Timestamps;

/**
 * The PodLogOptions of a log request.
 *
 * @param since older lines are omitted; null for no limit
 * @param tailLines the maximum number of lines from the end of the log, or -1
 * @param limitBytes the maximum size of the response, or -1
 * @param empty whether only stderr is requested, which is always empty for simulated containers
 */
record LogOptions(boolean follow, boolean previous, boolean timestamps, @Nullable Instant since, long tailLines,
        long limitBytes, boolean empty) {
    private static final List<String> STREAMS = List.of("All", "Stdout", "Stderr");

    /** @throws RequestRejectedException if a value is invalid */
    static LogOptions parse(Map<String, List<String>> query, Instant now) {
        long tail = number(query, text(query, "tailLines").isEmpty() ? "tail" : "tailLines", 0);
        long sinceSeconds = number(query, "sinceSeconds", 1);
        String sinceTime = text(query, "sinceTime");
        String stream = text(query, "stream");
        if (sinceSeconds > 0 && !sinceTime.isEmpty() || !stream.isEmpty() && !STREAMS.contains(stream)) {
            throw invalid();
        }
        try {
            Instant since = sinceSeconds > 0
                    ? now.minusSeconds(sinceSeconds)
                    : sinceTime.isEmpty() ? null : Timestamps.parse(sinceTime);
            return new LogOptions(flag(query, "follow"), flag(query, "previous"), flag(query, "timestamps"), since,
                    tail, number(query, "limitBytes", 1), stream.equals("Stderr"));
        } catch (DateTimeException | ArithmeticException e) {
            throw new RequestRejectedException(400, "{\"message\": \"Unable to decode query.\"}");
        }
    }

    private static RequestRejectedException invalid() {
        return new RequestRejectedException(422, "{\"message\": \"Invalid request.\"}");
    }

    private static String text(Map<String, List<String>> query, String name) {
        List<String> values = query.get(name);
        return values == null ? "" : values.getFirst();
    }

    private static boolean flag(Map<String, List<String>> query, String name) {
        return query.containsKey(name) && !List.of("false", "0").contains(text(query, name));
    }

    private static long number(Map<String, List<String>> query, String name, long min) {
        String text = text(query, name);
        if (text.isEmpty() || name.equals("tail") && text.equals("all")) {
            return -1;
        }
        try {
            long number = Long.parseLong(text);
            if (number < min) {
                throw invalid();
            }
            return number;
        } catch (NumberFormatException e) {
            throw new RequestRejectedException(400, "{\"message\": \"Unable to decode query.\"}");
        }
    }
}

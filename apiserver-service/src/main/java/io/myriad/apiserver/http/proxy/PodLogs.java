package io.myriad.apiserver.http.proxy;

import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.http.call.QueryParameters;

/** Validates pod log requests, and maps kubelet errors to a Status. */
final class PodLogs {
    private static final GroupVersionKind OPTIONS = new GroupVersionKind("", "v1", "PodLogOptions");
    private static final List<String> STREAMS = List.of("All", "Stderr", "Stdout");

    private PodLogs() {}

    /** @throws StatusException if the query is not a valid PodLogOptions */
    static void check(QueryParameters query, String pod) {
        if (!query.text("sinceTime").isEmpty()) {
            try {
                Timestamps.parse(query.text("sinceTime"));
            } catch (DateTimeException e) {
                throw new StatusException(Status.badRequest("sinceTime: " + e.getMessage()));
            }
        }
        List<FieldError> errors = new ArrayList<>();
        Long tail = number(query, "tailLines");
        if (tail != null && tail < 0) {
            errors.add(FieldError.invalid("tailLines", tail, "must be greater than or equal to 0"));
        }
        atLeastOne(query, "limitBytes", errors);
        if (query.has("sinceSeconds") && query.has("sinceTime")) {
            errors.add(FieldError.forbidden("[]", "at most one of `sinceTime` or `sinceSeconds` may be specified"));
        } else {
            atLeastOne(query, "sinceSeconds", errors);
        }
        String stream = query.has("stream") ? query.text("stream") : "All";
        if (!STREAMS.contains(stream)) {
            errors.add(FieldError.notSupported("stream", stream, STREAMS));
        }
        if (!stream.equals("All") && tail != null) {
            errors.add(FieldError.forbidden("[]", "`tailLines` and specific `stream` are mutually exclusive for now"));
        }
        if (!errors.isEmpty()) {
            throw new StatusException(Status.invalid(OPTIONS, pod, errors));
        }
    }

    private static void atLeastOne(QueryParameters query, String name, List<FieldError> errors) {
        Long number = number(query, name);
        if (number != null && number < 1) {
            errors.add(FieldError.invalid(name, number, "must be greater than 0"));
        }
    }

    private static @Nullable Long number(QueryParameters query, String name) {
        if (!query.has(name)) {
            return null;
        }
        try {
            return Long.valueOf(query.text(name));
        } catch (NumberFormatException e) {
            throw new StatusException(Status.badRequest("strconv.ParseInt: parsing \"" + query.text(name)
                    + "\": invalid syntax"));
        }
    }

    /** Converts a kubelet's error response to a Status. */
    static Status kubeletError(int code, String text, String pod) {
        String request = " ( pods/log " + pod + ")";
        return switch (code) {
            case 400 -> Status.badRequest(text);
            case 401 -> Status.of(StatusReason.UNAUTHORIZED,
                    "the server has asked for the client to provide credentials" + request);
            case 403 -> Status.of(StatusReason.FORBIDDEN, text + request);
            case 404 -> Status.of(StatusReason.NOT_FOUND, "the server could not find the requested resource" + request);
            case 429 -> Status.of(StatusReason.TOO_MANY_REQUESTS,
                    "the server has received too many requests and has asked us to try again later" + request);
            case 503 -> Status.of(StatusReason.SERVICE_UNAVAILABLE,
                    "the server is currently unable to handle the request" + request);
            default -> Status.internal(text);
        };
    }
}

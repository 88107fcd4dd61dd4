package io.myriad.test;

import java.net.URLEncoder;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An operation of the server, with its parameters as a URL query. */
record Request(String operation, String query) {
    Request(String operation) {
        this(operation, "");
    }

    Request with(String name, String value) {
        return with(name, List.of(value));
    }

    Request with(String name, List<String> values) {
        StringBuilder longer = new StringBuilder(query);
        for (String value : values) {
            longer.append('&').append(name).append('=').append(URLEncoder.encode(value, UTF_8));
        }
        return new Request(operation, longer.toString());
    }
}

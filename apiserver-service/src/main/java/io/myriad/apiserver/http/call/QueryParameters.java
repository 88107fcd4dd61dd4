package io.myriad.apiserver.http.call;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Url;

/** The parameters of a request's query, decoded, in the order sent. Immutable. */
public final class QueryParameters {
    public static final QueryParameters NONE = new QueryParameters(Map.of());

    /** The maximum number of parameters; further ones are ignored. */
    private static final int MAX_PAIRS = 1000;

    private final Map<String, List<String>> values;

    private QueryParameters(Map<String, List<String>> values) {
        this.values = values;
    }

    /** Parses a query string. Malformed pairs are skipped, as in Go's HTTP server. */
    public static QueryParameters parse(String query) {
        if (query.isEmpty()) {
            return NONE;
        }
        Map<String, List<String>> values = new LinkedHashMap<>();
        int start = 0;
        for (int pairs = 0; start <= query.length() && pairs < MAX_PAIRS; pairs++) {
            int end = query.indexOf('&', start);
            end = end < 0 ? query.length() : end;
            String pair = query.substring(start, end);
            start = end + 1;
            if (pair.isEmpty() || pair.indexOf(';') >= 0) {
                continue;
            }
            int equals = pair.indexOf('=');
            String name = Url.unescape(equals < 0 ? pair : pair.substring(0, equals), true);
            String value = equals < 0 ? "" : Url.unescape(pair.substring(equals + 1), true);
            if (name != null && value != null) {
                values.computeIfAbsent(name, any -> new ArrayList<>(1)).add(value);
            }
        }
        return new QueryParameters(values);
    }

    /** Returns the first value of a parameter, or null when it was not sent. */
    public @Nullable String first(String name) {
        List<String> all = values.get(name);
        return all == null ? null : all.getFirst();
    }

    /** Returns the first value of a parameter, or empty when it was not sent. */
    public String text(String name) {
        String value = first(name);
        return value == null ? "" : value;
    }

    /** Returns all values of a query parameter. */
    public List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** Whether the parameter was sent, with or without a value. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /**
     * Parses a boolean parameter as apimachinery does: true if present with any value but {@code false} and {@code 0}.
     */
    public boolean flag(String name) {
        String value = first(name);
        return value != null && !value.equalsIgnoreCase("false") && !value.equals("0");
    }
}

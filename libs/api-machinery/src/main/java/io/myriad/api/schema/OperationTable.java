package io.myriad.api.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The operations of the API for OpenAPI documents: paths, methods, parameters, bodies, and media types. Read on
 * demand and not cached.
 */
public final class OperationTable {
    private static final String TABLE = "operations.json";

    private OperationTable() {}

    /**
     * Loads the latest version's table; {@link History} has the patches for the others. Its keys are {@code operations}, {@code parameters}, {@code queries}, {@code media},
     * {@code other}, and {@code extensions}, which has the OpenAPI extensions of types and fields ({@code TYPE/FIELD})
     * that only clients use.
     */
    public static JsonNode read() {
        return readTree(TABLE);
    }

    static JsonNode readTree(String table) {
        try (InputStream in = OperationTable.class.getResourceAsStream(table)) {
            if (in == null) {
                throw new IllegalStateException("the table " + table + " is missing from the class path");
            }
            return JsonMapper.shared().readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.myriad.api.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A lazy JSON parser for this module's schema tables. A general parser would add half a second to a cold start, mostly
 * for parts that the process never uses; this one skips such parts and parses them on demand. It does not validate the
 * text, which the tests parse completely.
 */
final class TableText {
    /** A skipped value that can be parsed later. */
    record Slice(TableText text, int offset) {
        /** Parses the value as an object. */
        Map<String, Object> object() {
            return text.at(offset).object();
        }
    }

    /** Visits an object member. It must read or skip the member's value. */
    interface Member {
        void read(String name, Cursor value);
    }

    /** The value of {@code null}. */
    static final Object NULL = new Object();

    private final byte[] text;
    /** Interned strings; the tables repeat them many times. */
    private final Map<String, String> known = new HashMap<>();

    private TableText(byte[] text) {
        this.text = text;
    }

    /** Loads a table from this package's classpath resources. */
    static TableText load(String name) {
        try (InputStream in = TableText.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the table " + name + " is missing from the class path");
            }
            return new TableText(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a cursor at the start of the table. */
    Cursor start() {
        return at(0);
    }

    private Cursor at(int offset) {
        return new Cursor(offset);
    }

    private synchronized String shared(String value) {
        return known.computeIfAbsent(value, first -> first);
    }

    /** A position in the text. Not thread-safe. */
    final class Cursor {
        private int at;

        private Cursor(int offset) {
            at = offset;
        }

        /** Visits the members of the next object. */
        void members(Member member) {
            expect('{');
            while (next() != '}') {
                String name = string();
                expect(':');
                member.read(name, this);
                if (next() == ',') {
                    at++;
                }
            }
            at++;
        }

        /** Skips the next value and returns it as a slice. */
        Slice skip() {
            next();
            int start = at;
            int depth = 0;
            do {
                switch (text[at++]) {
                    case '{', '[' -> depth++;
                    case '}', ']' -> depth--;
                    case '"' -> skipString();
                    default -> {}
                }
            } while (depth > 0);
            return new Slice(TableText.this, start);
        }

        private void skipString() {
            while (text[at] != '"') {
                at += text[at] == '\\' ? 2 : 1;
            }
            at++;
        }

        /** Parses the next value as an object. */
        Map<String, Object> object() {
            Map<String, Object> object = new LinkedHashMap<>();
            members((name, value) -> object.put(name, value.value()));
            return object;
        }

        /** Parses the next value to a map, list, string, boolean, long, or double (if it has a decimal point). */
        Object value() {
            return switch (next()) {
                case '{' -> object();
                case '[' -> list();
                case '"' -> string();
                default -> literal();
            };
        }

        private List<Object> list() {
            List<Object> list = new ArrayList<>();
            expect('[');
            while (next() != ']') {
                list.add(value());
                if (next() == ',') {
                    at++;
                }
            }
            at++;
            return list;
        }

        private Object literal() {
            int from = at;
            while (",]} \n".indexOf(text[at]) < 0) {
                at++;
            }
            String literal = new String(text, from, at - from, StandardCharsets.US_ASCII);
            return switch (literal) {
                case "null" -> NULL;
                case "true" -> Boolean.TRUE;
                case "false" -> Boolean.FALSE;
                default -> literal.indexOf('.') < 0 ? (Object) Long.valueOf(literal) : Double.valueOf(literal);
            };
        }

        private String string() {
            expect('"');
            int from = at;
            skipString();
            String value = new String(text, from, at - 1 - from, StandardCharsets.UTF_8);
            if (value.indexOf('\\') >= 0) {
                throw new IllegalStateException("the tables have no escapes, but: " + value);
            }
            return shared(value);
        }

        private int next() {
            while (text[at] == ' ' || text[at] == '\n') {
                at++;
            }
            return text[at];
        }

        private void expect(char c) {
            if (next() != c) {
                throw new IllegalStateException("expected " + c + " at offset " + at + " of a table");
            }
            at++;
        }
    }
}

package io.myriad.cel;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import com.google.common.primitives.UnsignedLong;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.TypeType;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelEvaluationException;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code '%s has %d'.format([name, count])}, with the clauses and messages of version 2 of the strings
 * extension.
 */
final class StringFormat {
    private static final int STANDARD_PRECISION = 6;
    /** Maximum precision. No double has more digits, so a higher one would only waste memory. */
    private static final int MAX_PRECISION = 1_100;
    private static final String SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";

    private final String pattern;
    private final List<?> arguments;
    private final StringBuilder out = new StringBuilder();

    private StringFormat(String pattern, List<?> arguments) {
        this.pattern = pattern;
        this.arguments = arguments;
    }

    static String format(String pattern, List<?> arguments) throws CelEvaluationException {
        return new StringFormat(pattern, arguments).run();
    }

    /** Validates a format string against the types of its arguments; returns the error, or an empty string. */
    static String problem(String pattern, List<CelKind> arguments) {
        int next = 0;
        for (int i = 0; i < pattern.length(); i++) {
            if (pattern.charAt(i) != '%') {
                continue;
            }
            i++;
            if (i < pattern.length() && pattern.charAt(i) == '%') {
                continue;
            }
            while (i < pattern.length() && (pattern.charAt(i) == '.' || Character.digit(pattern.charAt(i), 10) >= 0)) {
                i++;
            }
            if (i >= pattern.length()) {
                return "unexpected end of string";
            }
            if (next >= arguments.size()) {
                return "index " + next + " out of range";
            }
            Set<CelKind> allowed = allowed(pattern.charAt(i));
            CelKind given = arguments.get(next);
            if (allowed == null) {
                return "could not parse formatting clause: unrecognized formatting clause \"" + pattern.charAt(i)
                        + "\"";
            }
            if (!allowed.isEmpty() && given != CelKind.DYN && !allowed.contains(given)) {
                return "error during formatting: clause %" + pattern.charAt(i) + " cannot be used on "
                        + given.name().toLowerCase(Locale.ROOT);
            }
            next++;
        }
        return next == arguments.size()
                ? ""
                : "too many arguments supplied to string.format (expected " + next + ", got " + arguments.size() + ")";
    }

    /** Returns the argument types that a clause accepts: empty for any type, null for an unknown clause. */
    private static @Nullable Set<CelKind> allowed(char clause) {
        return switch (clause) {
            case 's' -> Set.of();
            case 'd', 'o' -> Set.of(CelKind.INT, CelKind.UINT);
            case 'b' -> Set.of(CelKind.INT, CelKind.UINT, CelKind.BOOL);
            case 'x', 'X' -> Set.of(CelKind.INT, CelKind.UINT, CelKind.STRING, CelKind.BYTES);
            case 'f', 'e' -> Set.of(CelKind.DOUBLE, CelKind.STRING);
            default -> null;
        };
    }

    private String run() throws CelEvaluationException {
        int next = 0;
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c != '%') {
                out.append(c);
                continue;
            }
            i++;
            if (i < pattern.length() && pattern.charAt(i) == '%') {
                out.append('%');
                continue;
            }
            if (next >= arguments.size()) {
                throw FunctionTable.failure("index " + next + " out of range");
            }
            int precision = -1;
            if (i < pattern.length() && pattern.charAt(i) == '.') {
                int digits = ++i;
                while (i < pattern.length() && Character.digit(pattern.charAt(i), 10) >= 0) {
                    i++;
                }
                precision = precision(pattern.substring(digits, i));
            }
            if (i >= pattern.length()) {
                throw FunctionTable.failure("unexpected end of string");
            }
            out.append(clause(pattern.charAt(i), precision, arguments.get(next)));
            GrowingFunctions.check(out);
            next++;
        }
        return out.toString();
    }

    private static int precision(String digits) throws CelEvaluationException {
        if (digits.isEmpty() || digits.length() > 4 || Integer.parseInt(digits) > MAX_PRECISION) {
            throw FunctionTable.failure("error while parsing precision: '" + digits + "'");
        }
        return Integer.parseInt(digits);
    }

    private static String clause(char clause, int precision, Object value) throws CelEvaluationException {
        return switch (clause) {
            case 's' -> text(value);
            case 'd' -> integer(value, 10, "decimal clause can only be used on integers");
            case 'o' -> integer(value, 8, "octal clause can only be used on integers");
            case 'b' -> value instanceof Boolean bit
                    ? bit ? "1" : "0"
                    : integer(value, 2, "only integers and bools can be formatted as binary");
            case 'x' -> hex(value);
            case 'X' -> hex(value).toUpperCase(Locale.ROOT);
            case 'f' -> fixed(number(value, "fixed-point"), precision < 0 ? STANDARD_PRECISION : precision);
            case 'e' -> scientific(number(value, "scientific"), precision < 0 ? STANDARD_PRECISION : precision);
            default -> throw FunctionTable.failure("unrecognized formatting clause \"" + clause + "\"");
        };
    }

    private static String integer(Object value, int radix, String rule) throws CelEvaluationException {
        return switch (value) {
            case Long number -> Long.toString(number, radix);
            case UnsignedLong number -> number.toString(radix);
            default -> throw FunctionTable.failure(rule + ", was given " + typeName(value));
        };
    }

    private static String hex(Object value) throws CelEvaluationException {
        return switch (value) {
            case String text -> HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
            case CelByteString bytes -> HexFormat.of().formatHex(bytes.toByteArray());
            default -> integer(value, 16, "only integers, byte buffers, and strings can be formatted as hex");
        };
    }

    private static double number(Object value, String clause) throws CelEvaluationException {
        return switch (value) {
            case Double number -> number;
            case String text -> switch (text) {
                case "NaN" -> Double.NaN;
                case "Infinity" -> Double.POSITIVE_INFINITY;
                case "-Infinity" -> Double.NEGATIVE_INFINITY;
                default -> throw noDouble(value, clause);
            };
            default -> throw noDouble(value, clause);
        };
    }

    private static CelEvaluationException noDouble(Object value, String clause) {
        return FunctionTable.failure(clause + " clause can only be used on doubles, was given " + typeName(value));
    }

    private static String fixed(double value, int precision) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            return special(value);
        }
        DecimalFormat format = new DecimalFormat("#,##0", DecimalFormatSymbols.getInstance(Locale.ROOT));
        format.setMinimumFractionDigits(precision);
        format.setMaximumFractionDigits(precision);
        format.setRoundingMode(RoundingMode.HALF_EVEN);
        return format.format(new BigDecimal(value));
    }

    private static String scientific(double value, int precision) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            return special(value);
        }
        String[] parts = String.format(Locale.ROOT, "%." + precision + "e", value).split("e", 2);
        StringBuilder exponent = new StringBuilder();
        for (char c : parts[1].toCharArray()) {
            exponent.append(c == '+' ? "" : c == '-' ? "⁻" : SUPERSCRIPTS.charAt(c - '0'));
        }
        return parts[0] + "×10" + exponent;
    }

    private static String special(double value) {
        return Double.isNaN(value) ? "NaN" : value > 0 ? "∞" : "-∞";
    }

    private static String text(Object value) throws CelEvaluationException {
        return switch (value) {
            case String text -> text;
            case CelByteString bytes -> bytes.toStringUtf8();
            case Double number -> ValueStrings.of(number);
            case Instant time -> ValueStrings.of(time);
            case Duration duration -> ValueStrings.of(duration);
            case Boolean truth -> truth.toString();
            case Long number -> number.toString();
            case UnsignedLong number -> number.toString();
            case NullValue none -> "null";
            case TypeType type -> type.containingTypeName();
            case CelType type -> type.name();
            case List<?> list -> list(list);
            case Map<?, ?> map -> map(map);
            default -> throw FunctionTable.failure("string clause can only be used on strings, bools, bytes, ints, "
                    + "doubles, maps, lists, types, durations, and timestamps, was given " + typeName(value));
        };
    }

    private static String list(List<?> list) throws CelEvaluationException {
        List<String> parts = new ArrayList<>(list.size());
        for (Object element : list) {
            parts.add(literal(element));
        }
        return "[" + String.join(", ", parts) + "]";
    }

    private static String map(Map<?, ?> map) throws CelEvaluationException {
        List<String> parts = new ArrayList<>(map.size());
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            parts.add(literal(entry.getKey()) + ":" + literal(entry.getValue()));
        }
        Collections.sort(parts);
        return "{" + String.join(", ", parts) + "}";
    }

    /** Formats a list element or map entry as a CEL literal. */
    private static String literal(Object value) throws CelEvaluationException {
        return switch (value) {
            case String text -> quoted(text);
            case CelByteString bytes -> "b" + quoted(bytes.toStringUtf8());
            case Double number -> number.isNaN() || number.isInfinite()
                    ? quoted(ValueStrings.of(number))
                    : new BigDecimal(number).setScale(STANDARD_PRECISION, RoundingMode.HALF_EVEN).toPlainString();
            case Instant time -> "timestamp(" + quoted(ValueStrings.of(time)) + ")";
            case Duration duration -> "duration(" + quoted(ValueStrings.of(duration)) + ")";
            default -> text(value);
        };
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            switch (c) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                default -> {
                    if (c < ' ' || c == 0x7f) {
                        quoted.append(String.format(Locale.ROOT, "\\x%02x", c));
                    } else {
                        quoted.appendCodePoint(c);
                    }
                }
            }
        });
        return quoted.append('"').toString();
    }

    private static String typeName(Object value) {
        return switch (value) {
            case String text -> "string";
            case Long number -> "int";
            case UnsignedLong number -> "uint";
            case Double number -> "double";
            case Boolean truth -> "bool";
            case CelByteString bytes -> "bytes";
            case NullValue none -> "null_type";
            case List<?> list -> "list";
            case Map<?, ?> map -> "map";
            case Instant time -> "google.protobuf.Timestamp";
            case Duration duration -> "google.protobuf.Duration";
            default -> value.getClass().getSimpleName();
        };
    }
}

package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.process.Invocation;

/** The program {@code printf}. */
final class Printf {
    private static final Pattern FIELD = Pattern.compile("%([-+ 0#]*)([0-9]{0,4})(?:\\.([0-9]{1,4}))?([sbcdiuxXo%])");
    private static final String ESCAPES = "abfnrtv\\";
    private static final String ESCAPED = "\u0007\b\f\n\r\t\u000b\\";

    private Printf() {}

    /** Reuses the format until all arguments are consumed. */
    static int run(Invocation invocation) throws IOException {
        List<String> words = invocation.arguments();
        if (words.isEmpty()) {
            return invocation.fail(Invocation.USAGE_ERROR, "usage: printf format [arg ...]");
        }
        String format = unescape(words.getFirst());
        Budget budget = invocation.budget();
        int used = 1;
        int code = 0;
        do {
            int before = used;
            long mark = budget.mark();
            budget.allocate(format.length());
            StringBuilder text = new StringBuilder();
            Matcher field = FIELD.matcher(format);
            int end = 0;
            while (field.find()) {
                text.append(format, end, field.start());
                end = field.end();
                char type = field.group(4).charAt(0);
                if (type == '%') {
                    text.append('%');
                    continue;
                }
                String word = used < words.size() ? words.get(used) : "";
                used++;
                try {
                    String formatted = format(field, type, word); // at most 9,999 characters longer than the word
                    budget.allocate(formatted.length());
                    text.append(formatted);
                } catch (NumberFormatException e) {
                    invocation.sandbox().require(word);
                    code = invocation.fail(1, word + ": expected numeric value");
                    text.append('0');
                }
            }
            if (format.indexOf('%', end) >= 0) {
                throw invocation.unknown(format.substring(end));
            }
            invocation.print(text + format.substring(end));
            budget.release(mark);
            if (before == used) {
                break;
            }
        } while (used < words.size());
        return code;
    }

    private static String format(Matcher field, char type, String word) {
        String flags = field.group(1);
        int width = field.group(2).isEmpty() ? 0 : Integer.parseInt(field.group(2));
        int precision = field.group(3) == null ? -1 : Integer.parseInt(field.group(3));
        String sign = "";
        String text;
        if (type == 's' || type == 'b' || type == 'c') {
            text = type == 'b' ? unescape(word) : type == 'c' && !word.isEmpty() ? word.substring(0, 1) : word;
            text = precision < 0 ? text : text.substring(0, Math.min(text.length(), precision));
        } else {
            long number = word.isEmpty()
                    ? 0
                    : word.length() > 1 && word.startsWith("'") ? word.codePointAt(1) : Long.decode(word);
            boolean signed = type == 'd' || type == 'i';
            sign = signed && number < 0 ? "-" : signed && flags.contains("+") ? "+" : "";
            text = switch (type) {
                case 'x' -> Long.toHexString(number);
                case 'X' -> Long.toHexString(number).toUpperCase(Locale.ROOT);
                case 'o' -> Long.toOctalString(number);
                case 'u' -> Long.toUnsignedString(number);
                default -> Long.toString(number).replace("-", "");
            };
            boolean zeros = flags.contains("0") && !flags.contains("-") && precision < 0;
            int digits = zeros ? width - sign.length() : precision;
            text = "0".repeat(Math.max(0, digits - text.length())) + text;
        }
        String blanks = " ".repeat(Math.max(0, width - sign.length() - text.length()));
        return flags.contains("-") ? sign + text + blanks : blanks + sign + text;
    }

    /** Replaces backslash escape sequences with their characters. */
    static String unescape(String text) {
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int escape = c == '\\' && i + 1 < text.length() ? ESCAPES.indexOf(text.charAt(i + 1)) : -1;
            int digits = i + 1;
            while (c == '\\' && digits < text.length() && digits < i + 5 && text.charAt(digits) >= '0'
                    && text.charAt(digits) <= '7') {
                digits++;
            }
            if (escape >= 0) {
                plain.append(ESCAPED.charAt(escape));
                i++;
            } else if (digits > i + 1) {
                plain.append((char) (Integer.parseInt(text.substring(i + 1, digits), 8) & 0xff));
                i = digits - 1;
            } else {
                plain.append(c);
            }
        }
        return plain.toString();
    }
}

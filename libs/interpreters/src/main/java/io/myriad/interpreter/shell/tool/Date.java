package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.myriad.interpreter.shell.process.CommandOutput;
import io.myriad.interpreter.shell.process.Invocation;

/** The program {@code date}. The time zone is UTC. */
final class Date {
    private static final String USUAL = "%a %b %e %T UTC %Y";
    private static final Map<Character, DateTimeFormatter> FIELDS = Map.ofEntries(field('a', "EEE"), field('A', "EEEE"),
            field('b', "MMM"), field('B', "MMMM"), field('d', "dd"), field('e', "ppd"), field('F', "uuuu-MM-dd"),
            field('H', "HH"), field('I', "hh"), field('j', "DDD"), field('m', "MM"), field('M', "mm"),
            field('N', "nnnnnnnnn"),
            field('p', "a"), field('R', "HH:mm"), field('S', "ss"), field('T', "HH:mm:ss"), field('y', "uu"),
            field('Y', "uuuu"), field('z', "xx"), field('Z', "'UTC'"));

    /** The work charged for formatting one field. */
    private static final int FIELD_WORK = 20;

    private Date() {}

    private static Map.Entry<Character, DateTimeFormatter> field(char letter, String pattern) {
        return Map.entry(letter, DateTimeFormatter.ofPattern(pattern, Locale.ROOT));
    }

    static int run(Invocation invocation) throws IOException {
        List<String> words = invocation.arguments().stream()
                .filter(word -> !word.equals("-u") && !word.equals("--utc")).toList();
        if (words.size() > 1 || words.size() == 1 && !words.getFirst().startsWith("+")) {
            throw invocation.unknown(String.join(" ", words));
        }
        String format = words.isEmpty() ? USUAL : words.getFirst().substring(1);
        String placeholder = invocation.sandbox().mode.varying;
        if (!placeholder.isEmpty()) {
            return invocation.print(placeholder + "\n");
        }
        if (!(invocation.out() instanceof CommandOutput)) {
            invocation.sandbox().changed(); // a loop may be waiting for a time
        }
        ZonedDateTime time = invocation.sandbox().time().instant().atZone(ZoneOffset.UTC);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < format.length(); i++) {
            char c = format.charAt(i);
            if (c != '%' || ++i == format.length()) {
                text.append(c);
                continue;
            }
            invocation.budget().allocate(FIELD_WORK);
            char letter = format.charAt(i);
            DateTimeFormatter field = FIELDS.get(letter);
            if (letter == 's') {
                text.append(time.toEpochSecond());
            } else if (letter == '%') {
                text.append('%');
            } else if (field != null) {
                text.append(field.format(time));
            } else {
                throw invocation.unknown("%" + letter);
            }
        }
        return invocation.print(text + "\n");
    }
}

package io.myriad.cel.validation;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the {@code fieldPath} of a rule to the notation of field errors. */
final class FieldNames {
    private static final Pattern QUOTED = Pattern.compile("\\['((?:[^'\\\\]|\\\\.)+)'\\]");

    private FieldNames() {}

    /** Normalizes a path: {@code .spec['a.b']} becomes {@code .spec[a.b]}, and simple names use dot notation. */
    static String normal(String path) {
        return QUOTED.matcher(path.strip()).replaceAll(step -> {
            String name = step.group(1).replace("\\'", "'");
            return Matcher.quoteReplacement(name.matches("[a-zA-Z_][a-zA-Z0-9_-]*") ? "." + name : "[" + name + "]");
        });
    }
}

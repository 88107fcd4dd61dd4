package io.myriad.cel;

import java.math.BigInteger;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;

/**
 * A semantic version as defined by semver.org. Build metadata is ignored in comparisons.
 *
 * @param preRelease the identifiers after the hyphen; empty for a release
 */
record SemanticVersion(long major, long minor, long patch, List<String> preRelease)
        implements
            Comparable<SemanticVersion> {
    static final CelType TYPE = FunctionTable.type("kubernetes.Semver");
    private static final String NUMBER = "(0|[1-9][0-9]{0,19})";
    private static final String IDENTIFIER = "(?:0|[1-9][0-9]*|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*)";
    private static final Pattern FORM = Pattern.compile(NUMBER + "\\." + NUMBER + "\\." + NUMBER + "(?:-(" + IDENTIFIER
            + "(?:\\." + IDENTIFIER + ")*+))?(?:\\+[0-9a-zA-Z-]+(?:\\.[0-9a-zA-Z-]+)*+)?");
    /** Longer strings are rejected without matching the pattern. */
    private static final int MAX_CHARACTERS = 4096;

    static void addTo(FunctionTable table) {
        List<CelType> text = List.of(SimpleType.STRING);
        List<CelType> textAndChoice = List.of(SimpleType.STRING, SimpleType.BOOL);
        List<Class<?>> string = List.of(String.class);
        List<Class<?>> stringAndChoice = List.of(String.class, Boolean.class);
        table.add("semver", false, TYPE, text, string, given -> parse((String) given[0]));
        table.add("semver", false, TYPE, textAndChoice, stringAndChoice, SemanticVersion::parse);
        table.add("isSemver", false, SimpleType.BOOL, text, string,
                given -> FunctionTable.succeeds(() -> parse((String) given[0])));
        table.add("isSemver", false, SimpleType.BOOL, textAndChoice, stringAndChoice,
                given -> FunctionTable.succeeds(() -> parse(given)));
        List<CelType> one = List.of(TYPE);
        List<Class<?>> version = List.of(SemanticVersion.class);
        table.add("major", true, SimpleType.INT, one, version, given -> ((SemanticVersion) given[0]).major);
        table.add("minor", true, SimpleType.INT, one, version, given -> ((SemanticVersion) given[0]).minor);
        table.add("patch", true, SimpleType.INT, one, version, given -> ((SemanticVersion) given[0]).patch);
        List<CelType> two = List.of(TYPE, TYPE);
        List<Class<?>> both = List.of(SemanticVersion.class, SemanticVersion.class);
        table.add("isGreaterThan", true, SimpleType.BOOL, two, both, given -> compare(given) > 0);
        table.add("isLessThan", true, SimpleType.BOOL, two, both, given -> compare(given) < 0);
        table.add("compareTo", true, SimpleType.INT, two, both, given -> (long) Integer.signum(compare(given)));
    }

    private static int compare(Object[] given) {
        return ((SemanticVersion) given[0]).compareTo((SemanticVersion) given[1]);
    }

    private static SemanticVersion parse(Object[] given) throws CelEvaluationException {
        return parse((Boolean) given[1] ? normal((String) given[0]) : (String) given[0]);
    }

    static SemanticVersion parse(String text) throws CelEvaluationException {
        Matcher parts = FORM.matcher(text);
        if (text.length() <= MAX_CHARACTERS && parts.matches()) {
            try {
                String pre = parts.group(4);
                return new SemanticVersion(Long.parseUnsignedLong(parts.group(1)),
                        Long.parseUnsignedLong(parts.group(2)), Long.parseUnsignedLong(parts.group(3)),
                        pre == null ? List.of() : List.of(pre.split("\\.")));
            } catch (NumberFormatException e) {
                // Invalid input falls through to the error below.
            }
        }
        throw FunctionTable.failure("\"" + text + "\" is not a semantic version such as 1.2.3");
    }

    /**
     * Normalizes a version: removes a leading {@code v} and leading zeros, and adds a missing minor or patch number.
     */
    private static String normal(String text) throws CelEvaluationException {
        String[] parts = (text.startsWith("v") ? text.substring(1) : text).split("\\.", 3);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = parts[i].replaceFirst("^0+(?=[0-9])", "");
        }
        String last = parts[parts.length - 1];
        if (parts.length < 3 && (last.indexOf('+') >= 0 || last.indexOf('-') >= 0)) {
            throw FunctionTable.failure("short version cannot contain PreRelease/Build meta data");
        }
        return String.join(".", parts) + ".0".repeat(3 - parts.length);
    }

    @Override
    public int compareTo(SemanticVersion other) {
        int numbers = Long.compareUnsigned(major, other.major);
        numbers = numbers != 0 ? numbers : Long.compareUnsigned(minor, other.minor);
        numbers = numbers != 0 ? numbers : Long.compareUnsigned(patch, other.patch);
        if (numbers != 0 || preRelease.isEmpty() || other.preRelease.isEmpty()) {
            return numbers != 0 ? numbers : Boolean.compare(preRelease.isEmpty(), other.preRelease.isEmpty());
        }
        for (int i = 0; i < preRelease.size() && i < other.preRelease.size(); i++) {
            int order = compare(preRelease.get(i), other.preRelease.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(preRelease.size(), other.preRelease.size());
    }

    /** Compares pre-release identifiers. Numeric ones sort before alphanumeric ones. */
    private static int compare(String one, String other) {
        boolean isNumber = one.chars().allMatch(c -> c >= '0' && c <= '9');
        boolean otherIsNumber = other.chars().allMatch(c -> c >= '0' && c <= '9');
        if (isNumber && otherIsNumber) {
            return new BigInteger(one).compareTo(new BigInteger(other));
        }
        return isNumber == otherIsNumber ? one.compareTo(other) : isNumber ? -1 : 1;
    }
}

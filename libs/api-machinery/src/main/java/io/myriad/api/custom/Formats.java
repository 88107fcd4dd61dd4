package io.myriad.api.custom;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import com.google.re2j.Pattern;

import io.myriad.api.value.IpAddresses;
import io.myriad.api.value.Names;
import io.myriad.api.value.Url;

/** The string and number formats of kube-openapi's {@code strfmt}. Unknown formats are ignored. */
public final class Formats {
    private static final Set<String> INTEGERS = Set.of("int32", "int64");
    private static final Set<String> NUMBERS = Set.of("float", "double");
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    /** IPv4 addresses with leading zeros. Early Go versions accepted them, so existing objects contain them. */
    private static final Pattern SLOPPY_IPV4 = Pattern.compile("0*" + OCTET + "(\\.0*" + OCTET + "){3}");
    private static final Pattern STRICT_IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    /** A character of a hostname label: a letter or symbol of any script, or a digit. */
    private static final String HOST = "[\\p{L}\\p{S}0-9]";
    private static final Pattern HOSTNAME = Pattern.compile(HOST + "-?" + HOST + "{0,62}|(" + HOST
            + "([\\p{L}\\p{S}0-9-]{0,61}" + HOST + ")?\\.)+\\p{L}{2,63}");
    private static final Pattern TIME = Pattern.compile(
            "([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](.[0-9]+)?(z|[+-][0-9]{2}:[0-9]{2})");
    private static final Pattern CREDIT_CARD = Pattern.compile("4[0-9]{12}([0-9]{3})?|5[1-5][0-9]{14}"
            + "|6(011|5[0-9]{2})[0-9]{12}|3[47][0-9]{13}|3(0[0-5]|[68][0-9])[0-9]{11}|(2131|1800|35[0-9]{3})[0-9]{11}");
    private static final String HEX4 = "[0-9a-f]{4}";
    private static final Pattern LONG_NAME = Pattern
            .compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");
    private static final Map<String, Predicate<String>> TEXTS = Map.ofEntries(
            text("bsonobjectid", "(?i)[0-9a-f]{24}"), Map.entry("uri", text -> Url.parseTarget(text) != null),
            Map.entry("email", MailAddress::isValid),
            Map.entry("hostname", Formats::isHostname),
            Map.entry("ipv4", Formats::isIpv4), Map.entry("ipv6", value -> isIpv6(value, STRICT_IPV4)),
            Map.entry("cidr", Formats::isCidr),
            text("mac", "(?i)" + mac("[0-9a-f]{2}:") + "|" + mac("[0-9a-f]{2}-") + "|(" + HEX4 + "\\.){2}" + HEX4 + "|("
                    + HEX4 + "\\.){3}" + HEX4 + "|(" + HEX4 + "\\.){9}" + HEX4
                    + "|[0-9a-f]{12}|[0-9a-f]{16}|[0-9a-f]{40}"),
            text("uuid", "(?i)[0-9a-f]{8}-?" + HEX4 + "-?" + HEX4 + "-?" + HEX4 + "-?[0-9a-f]{12}"),
            text("uuid3", "(?i)[0-9a-f]{8}-?" + HEX4 + "-?3[0-9a-f]{3}-?" + HEX4 + "-?[0-9a-f]{12}"),
            text("uuid4", "(?i)[0-9a-f]{8}-?" + HEX4 + "-?4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}"),
            text("uuid5", "(?i)[0-9a-f]{8}-?" + HEX4 + "-?5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}"),
            Map.entry("isbn", value -> isIsbn10(value) || isIsbn13(value)), Map.entry("isbn10", Formats::isIsbn10),
            Map.entry("isbn13", Formats::isIsbn13), Map.entry("creditcard", Formats::isCreditCard),
            text("ssn", "[0-9]{3}[- ][0-9]{2}[- ][0-9]{4}"),
            text("hexcolor", "#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})"),
            text("rgbcolor", "rgb\\(\\s*" + OCTET + "\\s*,\\s*" + OCTET + "\\s*,\\s*" + OCTET + "\\s*\\)"),
            text("byte", "([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})"),
            Map.entry("password", value -> true),
            Map.entry("date", Formats::isDate),
            Map.entry("duration", value -> DurationFormat.parse(value).isPresent()),
            Map.entry("datetime", Formats::isDateTime),
            text("k8sshortname", "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?"),
            Map.entry("k8slongname", value -> value.length() <= 253 && LONG_NAME.matcher(value).matches()));

    private Formats() {}

    private static Map.Entry<String, Predicate<String>> text(String name, String pattern) {
        Pattern compiled = Pattern.compile(pattern);
        return Map.entry(name, value -> compiled.matcher(value).matches());
    }

    /**
     * Whether a format is validated for a type.
     *
     * @param type the schema's type, or empty
     */
    public static boolean isKnown(String format, String type) {
        return switch (type) {
            case "", "string" -> TEXTS.containsKey(normal(format));
            case "integer" -> INTEGERS.contains(format);
            case "number" -> NUMBERS.contains(format);
            default -> false;
        };
    }

    private static String normal(String format) {
        return format.replace("-", "");
    }

    /** Whether a string matches a format. Unknown formats match everything. */
    public static boolean matches(String format, String value) {
        Predicate<String> known = TEXTS.get(normal(format));
        return known == null || known.test(value);
    }

    /** Builds a pattern for MAC addresses of 6, 8 or 20 bytes with a consistent separator. */
    private static String mac(String part) {
        String last = part.substring(0, part.length() - 1);
        return "((" + part + "){5}|(" + part + "){7}|(" + part + "){19})" + last;
    }

    private static boolean isHostname(String value) {
        return HOSTNAME.matcher(value).matches() && Names.utf8Length(value) <= 255
                && Arrays.stream(value.split("\\.")).allMatch(part -> Names.utf8Length(part) <= 63);
    }

    /** Whether a string is an IPv4 address without leading zeros. */
    static boolean isStrictIpv4(String value) {
        return value.indexOf(':') < 0 && IpAddresses.tryParse(value) != null;
    }

    private static boolean isIpv4(String value) {
        return SLOPPY_IPV4.matcher(value).matches() || value.indexOf('.') >= 0 && isIpv6(value, SLOPPY_IPV4);
    }

    /** @param embedded the pattern for an IPv4 address at the end of the IPv6 address */
    private static boolean isIpv6(String value, Pattern embedded) {
        String hex = value;
        int limit = 8;
        int lastColon = value.lastIndexOf(':');
        if (lastColon < 0) {
            return false;
        }
        if (value.indexOf('.') >= 0) {
            if (!embedded.matcher(value.substring(lastColon + 1)).matches()) {
                return false;
            }
            hex = value.substring(0, lastColon + 1) + "0:0";
        }
        int gap = hex.indexOf("::");
        if (gap != hex.lastIndexOf("::")) {
            return false;
        }
        String rest = gap < 0 ? hex : hex.substring(0, gap);
        String tail = gap < 0 ? "" : hex.substring(gap + 2);
        int groups = groups(rest) + groups(tail);
        return groups >= 0 && (gap < 0 ? groups == limit : groups < limit);
    }

    /** Counts the colon-separated hexadecimal groups; returns a large negative number if one is invalid. */
    private static int groups(String text) {
        if (text.isEmpty()) {
            return 0;
        }
        String[] groups = text.split(":", -1);
        for (String group : groups) {
            if (group.isEmpty() || group.length() > 4
                    || !group.chars().allMatch(c -> Character.digit(c, 16) >= 0)) {
                return -100;
            }
        }
        return groups.length;
    }

    private static boolean isCidr(String value) {
        int slash = value.indexOf('/');
        if (slash < 0) {
            return false;
        }
        String address = value.substring(0, slash);
        String bits = value.substring(slash + 1);
        boolean v4 = SLOPPY_IPV4.matcher(address).matches();
        if (!v4 && !isIpv6(address, SLOPPY_IPV4) || bits.isEmpty()
                || !bits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return false;
        }
        String significant = bits.replaceFirst("^0+(?=.)", "");
        return significant.length() <= 3 && Integer.parseInt(significant) <= (v4 ? 32 : 128);
    }

    private static String digits(String value) {
        return value.replaceAll("[\\s-]+", "");
    }

    private static boolean isIsbn10(String value) {
        String digits = digits(value);
        if (!digits.matches("[0-9]{9}[0-9X]")) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < 10; i++) {
            sum += (i + 1) * (digits.charAt(i) == 'X' ? 10 : digits.charAt(i) - '0');
        }
        return sum % 11 == 0;
    }

    private static boolean isIsbn13(String value) {
        String digits = digits(value);
        if (!digits.matches("[0-9]{13}")) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < 13; i++) {
            sum += (i % 2 == 0 ? 1 : 3) * (digits.charAt(i) - '0');
        }
        return sum % 10 == 0;
    }

    /** Whether a string is a card number of a major issuer with a valid Luhn check digit. */
    private static boolean isCreditCard(String value) {
        String digits = value.replaceAll("[^0-9]+", "");
        if (!CREDIT_CARD.matcher(digits).matches()) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(digits.length() - 1 - i) - '0';
            int doubled = digit * 2;
            sum += i % 2 == 0 ? digit : doubled > 9 ? doubled - 9 : doubled;
        }
        return sum % 10 == 0;
    }

    private static boolean isDateTime(String value) {
        String[] parts = value.toLowerCase(Locale.ROOT).split("t", -1);
        return parts.length > 1 && isDate(parts[0]) && TIME.matcher(parts[1]).matches();
    }

    private static boolean isDate(String value) {
        try {
            LocalDate.parse(value);
            return value.length() == 10;
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}

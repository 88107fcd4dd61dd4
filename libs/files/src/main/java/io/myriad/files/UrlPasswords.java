package io.myriad.files;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hides the passwords of URLs in text that is shown or logged. */
public final class UrlPasswords {
    private static final String SEPARATOR = "://";
    /**
     * Matches from the start of an authority to its last {@code @}. A password may lack escapes, and a user name may be an
     * email address. A port that is followed by a path is no password.
     */
    private static final Pattern LOGIN = Pattern.compile("([^\\s/:\\[]*+:)(?!\\d++[/?\"])\\S*@");

    private UrlPasswords() {}

    /** Replaces each password by {@code ***}, as Go's HTTP client does. */
    public static String mask(String text) {
        if (text.indexOf('@') < 0) {
            return text;
        }
        String[] parts = text.split(SEPARATOR, -1);
        for (int i = 1; i < parts.length; i++) {
            Matcher login = LOGIN.matcher(parts[i]);
            if (login.lookingAt()) {
                parts[i] = login.group(1) + "***@" + parts[i].substring(login.end());
            }
        }
        return String.join(SEPARATOR, parts);
    }
}

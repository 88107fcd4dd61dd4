package io.myriad.api.custom;

/**
 * The OpenAPI format {@code email}: one RFC 5322 address as Go's {@code mail.ParseAddress} accepts it, optionally with
 * a display name, such as {@code Ann <a@example.com>}. An instance parses one string.
 */
final class MailAddress {
    private static final int NONE = -1;

    private final String text;
    private int at;

    private MailAddress(String text) {
        this.text = text;
    }

    static boolean isValid(String text) {
        MailAddress address = new MailAddress(text);
        return address.addresses(true) == 1 && address.skipComments() && address.atEnd();
    }

    /**
     * Parses a mailbox, or a group if {@code groups} is true; returns the number of addresses, or {@link #NONE} if
     * invalid.
     */
    private int addresses(boolean groups) {
        skipSpace();
        if (atEnd()) {
            return NONE;
        }
        int start = at;
        if (plain()) {
            skipSpace();
            return !take('(') || comment() ? 1 : NONE;
        }
        at = start;
        if (text.charAt(at) != '<' && !phrase()) {
            return NONE;
        }
        skipSpace();
        if (groups && take(':')) {
            return group();
        }
        return take('<') && plain() && take('>') ? 1 : NONE;
    }

    private int group() {
        skipSpace();
        if (take(';')) {
            return skipComments() ? 0 : NONE;
        }
        int count = 0;
        do {
            int more = addresses(false);
            if (more == NONE || !skipComments()) {
                return NONE;
            }
            count += more;
            if (take(';')) {
                return skipComments() ? count : NONE;
            }
        } while (take(','));
        return NONE;
    }

    /** Parses an {@code addr-spec}: an address without a display name. */
    private boolean plain() {
        skipSpace();
        int start = at;
        boolean local = !atEnd() && text.charAt(at) == '"' ? quoted() && at > start + 2 : dotted();
        if (!local || !take('@')) {
            return false;
        }
        skipSpace();
        return take('[') ? literal() : dotted();
    }

    private boolean literal() {
        int end = text.indexOf(']', at);
        if (end < 0) {
            return false;
        }
        String address = text.substring(at, end);
        at = end + 1;
        return Formats.matches("ipv6", address) || Formats.isStrictIpv4(address);
    }

    /** Parses a {@code phrase}: a sequence of atoms and quoted strings. */
    private boolean phrase() {
        int words = 0;
        while (true) {
            if (words > 0 && !skipComments()) {
                return false;
            }
            skipSpace();
            if (atEnd() || !(text.charAt(at) == '"' ? quoted() : atom())) {
                return words > 0;
            }
            words++;
        }
    }

    private boolean dotted() {
        int start = at;
        if (!atom()) {
            return false;
        }
        String atom = text.substring(start, at);
        return !atom.startsWith(".") && !atom.endsWith(".") && !atom.contains("..");
    }

    private boolean atom() {
        int start = at;
        while (!atEnd() && isVisible(text.charAt(at)) && "()<>[]:;@\\,\"".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return at > start;
    }

    private boolean quoted() {
        int start = at++;
        while (!atEnd()) {
            char c = text.charAt(at++);
            if (c == '"') {
                return true;
            }
            if (c == '\\' && !atEnd()) {
                c = text.charAt(at++);
            }
            if (!isVisible(c) && c != ' ' && c != '\t') {
                break;
            }
        }
        at = start;
        return false;
    }

    private static boolean isVisible(char c) {
        return c > ' ' && c != 0x7f;
    }

    private boolean skipComments() {
        skipSpace();
        while (take('(')) {
            if (!comment()) {
                return false;
            }
            skipSpace();
        }
        return true;
    }

    /** Parses the rest of a comment, including nested comments. */
    private boolean comment() {
        for (int depth = 1; depth > 0; at++) {
            if (atEnd()) {
                return false;
            }
            switch (text.charAt(at)) {
                case '\\' -> at += at + 1 < text.length() ? 1 : 0;
                case '(' -> depth++;
                case ')' -> depth--;
                default -> {}
            }
        }
        return true;
    }

    private void skipSpace() {
        while (!atEnd() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
            at++;
        }
    }

    private boolean take(char c) {
        boolean there = !atEnd() && text.charAt(at) == c;
        at += there ? 1 : 0;
        return there;
    }

    private boolean atEnd() {
        return at >= text.length();
    }
}

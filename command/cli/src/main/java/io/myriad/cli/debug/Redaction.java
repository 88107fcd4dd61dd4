package io.myriad.cli.debug;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes credentials from text. The services do not log any, but users' flags and other programs' messages may. */
final class Redaction {
    private static final String MASK = "[REDACTED]";
    /** Each pattern matches a secret, after a prefix in group 1 that is kept. */
    private static final List<Pattern> SECRETS = Stream.of(
            // A private key, also with escaped line breaks or without its end.
            "(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[\\w+/=\\s\\\\]++",
            // The same in Base64, as in a kubeconfig.
            "()\\bLS0tLS1CRUdJTi[\\w+/=]++",
            // A JSON Web Token, such as a service account's.
            "()\\beyJ[\\w-]++\\.[\\w-]++\\.[\\w-]*+",
            // The secret part of a bootstrap token.
            "(\\b[a-z0-9]{6}\\.)[a-z0-9]{16}(?![\\w.(/])",
            "(?i)(\\b(?:bearer|basic) )[\\w+/=.~-]{8,}+",
            // The password of a URL.
            "(://[^\\s/:@]*+:)[^\\s/]+(?=@)",
            "(?i)((?:password|passwd|secret|token|key-data)\"?[ ]?[=:][ ]?[\"']?)(?![{\\[])[^\\s\"',}]++")
            .map(Pattern::compile).toList();

    private Redaction() {}

    static String apply(String text) {
        String redacted = text;
        for (Pattern secret : SECRETS) {
            redacted = secret.matcher(redacted).replaceAll("$1" + MASK);
        }
        return redacted;
    }
}

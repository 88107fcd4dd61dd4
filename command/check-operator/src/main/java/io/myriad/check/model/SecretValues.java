package io.myriad.check.model;

import java.net.URLEncoder;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import tools.jackson.databind.JsonNode;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The values of all Secrets that have been seen, so that reports can leave them out. Thread-safe. */
public final class SecretValues {
    static final int MAX_CHARACTERS = 64 << 20;
    private static final String MASK = "[secret]";
    /** A shorter value is masked only as a whole word, since it may occur in other words by chance. */
    private static final int DISTINCTIVE_LENGTH = 6;
    private static final Pattern TOKEN = Pattern.compile("eyJ[-\\w]{8,}\\.[-\\w]{8,}\\.[-\\w]+");

    private final Set<String> values = new HashSet<>();
    private final Set<String> spellings = new HashSet<>();
    private long characters;

    /** Adds the values of a Secret, which need not be valid. */
    public synchronized void add(JsonNode secret) {
        secret.path("stringData").forEach(value -> addValue(value.asString("").getBytes(UTF_8)));
        secret.path("data").forEach(value -> addValue(decoded(value.asString(""))));
    }

    private static byte[] decoded(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return text.getBytes(UTF_8);
        }
    }

    private void addValue(byte[] value) {
        String encoded = Base64.getEncoder().encodeToString(value);
        if (characters > MAX_CHARACTERS || !values.add(encoded)) {
            return;
        }
        addSpelling(encoded);
        // Go prints a byte slice as decimal numbers.
        addSpelling(IntStream.range(0, value.length).mapToObj(i -> Integer.toString(Byte.toUnsignedInt(value[i])))
                .collect(Collectors.joining(" ", "[", "]")));
        List<String> lines = new String(value, UTF_8).strip().lines().map(String::strip).toList();
        for (String line : lines) {
            if (lines.size() == 1 || line.length() >= DISTINCTIVE_LENGTH) {
                addSpelling(line);
                addSpelling(line.replace("\\", "\\\\").replace("\"", "\\\""));
                addSpelling(URLEncoder.encode(line, UTF_8));
            }
        }
    }

    private void addSpelling(String text) {
        if (!text.isEmpty() && !text.equals("[]") && spellings.add(text)) {
            characters += text.length();
        }
    }

    /** Returns a text without the values of Secrets and without ServiceAccount tokens. */
    public synchronized String mask(String text) {
        if (characters > MAX_CHARACTERS && !text.isEmpty()) {
            return "[withheld, since there are too many values of Secrets to mask]";
        }
        BitSet hidden = new BitSet();
        TOKEN.matcher(text).results().forEach(token -> hidden.set(token.start(), token.end()));
        for (String value : spellings) {
            for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
                int end = at + value.length();
                if (value.length() >= DISTINCTIVE_LENGTH || !(isInWord(text, at - 1) || isInWord(text, end))) {
                    hidden.set(at, end);
                }
            }
        }
        StringBuilder masked = new StringBuilder();
        int from = 0;
        for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(from)) {
            masked.append(text, from, at).append(MASK);
            from = hidden.nextClearBit(at);
        }
        return masked.append(text, from, text.length()).toString();
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetterOrDigit(text.charAt(index));
    }

    /** Masks a text, and then shortens it. */
    public String quote(String text, int maxCharacters) {
        String masked = mask(text);
        return masked.length() > maxCharacters ? masked.substring(0, maxCharacters) + "..." : masked;
    }
}

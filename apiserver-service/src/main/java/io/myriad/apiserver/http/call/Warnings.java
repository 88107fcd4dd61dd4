package io.myriad.apiserver.http.call;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.admission.WarningRecorder;

/**
 * Collects the warnings of a request for its response headers, and annotations for its audit event. Used by one
 * thread.
 */
public final class Warnings implements WarningRecorder {
    /** The total length of warnings that is safe for clients. Beyond it warnings are truncated, then dropped. */
    private static final int MAX_TOTAL_CHARACTERS = 4 << 10;
    private static final int MAX_SHORTENED_CHARACTERS = 256;

    private final BiConsumer<String, String> annotations;
    private final Stages stages;
    /** Allocated lazily, since most requests have no warnings. */
    private @Nullable Set<String> texts;

    /** @param annotations receives audit annotations */
    Warnings(BiConsumer<String, String> annotations, Stages stages) {
        this.stages = stages;
        this.annotations = annotations;
    }

    @Override
    public void annotate(String key, String value) {
        annotations.accept(key, value);
    }

    @Override
    public void waited(long nanos) {
        stages.add(Stages.Stage.WEBHOOKS, nanos);
    }

    @Override
    public void accept(String text) {
        if (texts == null) {
            texts = new LinkedHashSet<>();
        }
        texts.add(text);
    }

    void writeTo(HttpHeaders headers) {
        if (texts == null) {
            return;
        }
        int total = texts.stream().mapToInt(String::length).sum();
        int written = 0;
        for (String text : texts) {
            String shown = total > MAX_TOTAL_CHARACTERS && text.length() > MAX_SHORTENED_CHARACTERS
                    ? text.substring(0, MAX_SHORTENED_CHARACTERS)
                    : text;
            written += shown.length();
            if (written > MAX_TOTAL_CHARACTERS) {
                return;
            }
            headers.add("Warning", "299 - \"" + quoted(shown) + "\"");
        }
    }

    private static String quoted(String text) {
        StringBuilder out = new StringBuilder(text.length() + 8);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else {
                out.append(c < 0x20 || c > 0x7e ? ' ' : c);
            }
        }
        return out.toString();
    }
}

package io.myriad.control.events;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;

import org.jspecify.annotations.Nullable;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * An event to record about an object.
 *
 * @param about the involved object
 * @param related a secondary object, or null
 * @param warning whether its type is Warning rather than Normal
 * @param reason the machine-readable reason, in CamelCase
 * @param action the attempted action, in CamelCase; only {@code events.k8s.io} has it
 * @param message the human-readable description
 */
public record Event(ObjectReference about, @Nullable ObjectReference related, boolean warning, String reason,
        String action, String message) {
    /** The API's limit on the size of an event's note in UTF-8. */
    static final int MESSAGE_BYTES_MAX = 1024;

    public Event {
        if (message.length() > MESSAGE_BYTES_MAX / 3 && message.getBytes(UTF_8).length > MESSAGE_BYTES_MAX) {
            CharBuffer text = CharBuffer.wrap(message);
            // The encoder stops before the first character that does not fit.
            UTF_8.newEncoder().encode(text, ByteBuffer.allocate(MESSAGE_BYTES_MAX - 3), true);
            message = message.substring(0, text.position()) + "...";
        }
    }

    public static Event normal(ObjectReference about, String reason, String message) {
        return new Event(about, null, false, reason, "", message);
    }

    public static Event warning(ObjectReference about, String reason, String message) {
        return new Event(about, null, true, reason, "", message);
    }

    public String type() {
        return warning ? "Warning" : "Normal";
    }
}

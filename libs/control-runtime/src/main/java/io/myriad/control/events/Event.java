package io.myriad.control.events;

import org.jspecify.annotations.Nullable;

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
    /** The API's limit on the length of an event's note. */
    static final int MESSAGE_CHARS_MAX = 1024;

    public Event {
        if (message.length() > MESSAGE_CHARS_MAX) {
            message = message.substring(0, MESSAGE_CHARS_MAX - 3) + "...";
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

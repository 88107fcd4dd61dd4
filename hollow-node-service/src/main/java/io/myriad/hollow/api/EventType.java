package io.myriad.hollow.api;

/** The {@code type} of an Event. */
public enum EventType {
    NORMAL("Normal"), WARNING("Warning");

    /** The value in the API. */
    public final String text;

    EventType(String text) {
        this.text = text;
    }
}

package io.myriad.hollow.server;

import org.jspecify.annotations.Nullable;

/** The streams of a remote command. The ordinal is the channel number in the WebSocket protocol. */
enum CommandStream {
    STDIN,
    STDOUT,
    STDERR,
    /** Carries the command's result as a Status object. */
    ERROR,
    /** Carries the size of the client's terminal. */
    RESIZE;

    private static final CommandStream[] ALL = values();

    static @Nullable CommandStream of(int number) {
        return number >= 0 && number < ALL.length ? ALL[number] : null;
    }
}

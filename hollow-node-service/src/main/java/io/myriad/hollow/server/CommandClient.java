package io.myriad.hollow.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;

/** The client of an exec or attach session, independent of the protocol. Thread-safe. */
interface CommandClient {
    /** Returns the client's connection. */
    Channel channel();

    /** Sends a chunk of output on a stream. */
    ChannelFuture send(CommandStream stream, byte[] bytes);

    /**
     * Sends a message that the client ignores. If the client has disconnected, this fails and closes the connection.
     */
    void probe();

    /** Closes the connection after all pending output is sent. */
    void end();
}

package io.myriad.hollow.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;

/** The client of a command, whichever protocol it speaks. Thread-safe. */
interface CommandClient {
    /** The connection. */
    Channel channel();

    /** Sends a piece of an output. */
    ChannelFuture send(CommandStream stream, byte[] bytes);

    /** Sends something that the client ignores. This fails, and closes the connection, if the client has gone. */
    void probe();

    /** Ends the connection when all has been sent. */
    void end();
}

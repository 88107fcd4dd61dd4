package io.myriad.hollow.server;

import io.netty.channel.Channel;

/** Streams a container's log to the stdout of an attached client. */
record AttachedReader(CommandClient client) implements LogFollowers.Reader {
    @Override
    public Channel channel() {
        return client.channel();
    }

    @Override
    public void read(byte[] lines) {
        client.send(CommandStream.STDOUT, lines);
    }

    @Override
    public void end() {
        new CommandSession(client).end(0); // the exit code is in the pod's status
    }
}

package io.myriad.hollow.server;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;

/** Streams a container's log as the body of an HTTP response. */
record HttpLogReader(Channel channel) implements LogFollowers.Reader {
    @Override
    public void read(byte[] lines) {
        channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(lines)));
    }

    @Override
    public void end() {
        channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(ChannelFutureListener.CLOSE);
    }
}

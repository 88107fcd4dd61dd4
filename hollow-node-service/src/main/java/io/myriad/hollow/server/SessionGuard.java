package io.myriad.hollow.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last handler in a session's pipeline. Disconnects a client that sends malformed frames or does not read the
 * replies.
 */
final class SessionGuard extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(SessionGuard.class);

    /** Limit on buffered replies to pings and port-forwarded requests. */
    private static final int UNSENT_BYTES_MAX = 1 << 20;

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (ctx.channel().bytesBeforeWritable() > UNSENT_BYTES_MAX) {
            ctx.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof Error) {
            log.error("Unexpected error in a session", cause);
        } else {
            log.debug("Closing a session: {}", cause.toString());
        }
        ctx.close();
    }
}

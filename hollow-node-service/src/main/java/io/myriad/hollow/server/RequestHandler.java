package io.myriad.hollow.server;

import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.timeout.IdleStateEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the requests of one connection answered, one at a time. */
final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger log = LoggerFactory.getLogger(RequestHandler.class);

    private final KubeletApi api;
    private final Executor threads;
    private volatile boolean busy;

    RequestHandler(KubeletApi api, Executor threads) {
        this.api = api;
        this.threads = threads;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
        if (busy || request.decoderResult().isFailure()) {
            ctx.close(); // no client sends a request before it has the answer to the last
            return;
        }
        busy = true;
        Exchange exchange = new Exchange(ctx, request, () -> busy = false);
        threads.execute(() -> serve(exchange));
    }

    private void serve(Exchange exchange) {
        try {
            api.serve(exchange);
        } catch (Refusal refusal) {
            exchange.answer(refusal.code, refusal.text());
        } catch (CancellationException clientLeft) {
            log.debug("The client of {} {} has left", exchange.method(), exchange.target());
        } catch (RuntimeException | Error e) {
            log.warn("Failed to answer {} {}", exchange.method(), exchange.target(), e);
            exchange.answer(500, "Internal Server Error: " + e.getMessage());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof IdleStateEvent && !busy) {
            ctx.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (!(cause instanceof IOException)) {
            log.debug("Closing a connection", cause);
        }
        ctx.close();
    }
}

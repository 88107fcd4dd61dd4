package io.myriad.control.serving;

import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.timeout.IdleStateEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches the requests of one connection to a handler, one at a time. */
public final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger log = LoggerFactory.getLogger(RequestHandler.class);
    private static final String BAD_REQUEST = "400 Bad Request";

    private final Consumer<ServerExchange> handler;
    private final Executor threads;
    private volatile boolean busy;

    /** @param threads the executor that runs the handler */
    RequestHandler(Consumer<ServerExchange> handler, Executor threads) {
        this.handler = handler;
        this.threads = threads;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
        // Pipelining is not supported, nor a request before the last response has been read.
        if (busy || !ctx.channel().isWritable() || request.decoderResult().isFailure()) {
            ctx.close();
            return;
        }
        busy = true;
        ServerExchange exchange = new ServerExchange(ctx, request, () -> busy = false);
        threads.execute(() -> serve(exchange));
    }

    private void serve(ServerExchange exchange) {
        if (!exchange.hasValidPath()) {
            exchange.answer(400, BAD_REQUEST);
            return;
        }
        try {
            handler.accept(exchange);
        } catch (ServerExchange.MalformedQueryException e) {
            exchange.answer(400, BAD_REQUEST);
        } catch (CancellationException e) {
            log.debug("The client of {} {} has left", exchange.method(), exchange.path());
            exchange.channel().close();
        } catch (RuntimeException | Error e) {
            log.warn("Failed to answer {} {}", exchange.method(), exchange.path(), e);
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

package io.myriad.control.http;

import java.io.IOException;
import java.util.List;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import org.jspecify.annotations.Nullable;

/** An HTTP/1.1 connection, which handles one exchange at a time. Confined to the event loop. */
final class Http1ClientHandler extends SimpleChannelInboundHandler<HttpObject> implements HttpExchange.Stream {
    private final String authority;
    private final NetworkConnection owner;
    private @Nullable ChannelHandlerContext context;
    private @Nullable HttpExchange exchange;
    private boolean reusable;
    private String problem = "connection closed";

    Http1ClientHandler(String authority, NetworkConnection owner) {
        this.authority = authority;
        this.owner = owner;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext newContext) {
        context = newContext;
        if (newContext.channel().isActive()) { // the channel is already active after a TLS handshake
            owner.connected(this);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext active) {
        owner.connected(this);
    }

    /** Sends a request. Returns false if the connection has been closed since the previous one. */
    boolean send(HttpExchange next) {
        ChannelHandlerContext active = context;
        if (active == null || !active.channel().isActive()) {
            return false;
        }
        next.begin(this);
        exchange = next;
        DefaultFullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(next.request.method()), next.request.target(),
                Unpooled.wrappedBuffer(next.request.body()));
        HttpHeaders headers = request.headers().set(HttpHeaderNames.HOST, authority);
        List<String> fields = next.request.fields();
        for (int i = 0; i < fields.size(); i += 2) {
            headers.add(fields.get(i), fields.get(i + 1));
        }
        if (next.request.body().length > 0) {
            headers.setInt(HttpHeaderNames.CONTENT_LENGTH, next.request.body().length);
        }
        active.writeAndFlush(request);
        return true;
    }

    void close() {
        ChannelHandlerContext active = context;
        if (active != null) {
            active.close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext read, HttpObject message) {
        HttpExchange receiving = exchange;
        if (receiving == null) {
            read.close(); // an unsolicited response
            return;
        }
        if (message.decoderResult().isFailure()) {
            problem = "invalid answer: " + message.decoderResult().cause().getMessage();
            read.close();
            return;
        }
        if (message instanceof HttpResponse response) {
            reusable = HttpUtil.isKeepAlive(response);
            if (!reusable) {
                owner.onGoAway();
            }
            receiving.head(response.status().code(), response.headers()::get);
        }
        if (message instanceof HttpContent content && !receiving.data(content.content())) {
            read.channel().config().setAutoRead(false);
        }
        if (message instanceof LastHttpContent) {
            exchange = null;
            receiving.end();
            receiving.deliver();
            if (reusable) {
                read.channel().config().setAutoRead(true);
                owner.idle(this);
            } else {
                read.close();
            }
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext read) {
        HttpExchange receiving = exchange;
        if (receiving != null) {
            receiving.deliver();
        }
    }

    @Override
    public void resume() {
        ChannelHandlerContext active = context;
        if (active != null) {
            active.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void cancel() {
        close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext failed, Throwable cause) {
        problem = String.valueOf(cause.getMessage());
        failed.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext inactive) {
        owner.gone(this);
        HttpExchange broken = exchange;
        if (broken != null) {
            exchange = null;
            broken.fail(new IOException(problem));
        }
    }
}

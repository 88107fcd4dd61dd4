package io.myriad.hollow.server;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

import io.myriad.control.serving.ComponentPages;

/** A request and its answer. */
final class Exchange {
    private final Channel channel;
    private final String method;
    private final String target;
    private final QueryStringDecoder query;
    private final HttpHeaders headers;
    private final @Nullable X509Certificate certificate;
    private final Runnable done;

    /** @param done runs when the connection may be used for the next request */
    Exchange(ChannelHandlerContext ctx, FullHttpRequest request, Runnable done) {
        this.channel = ctx.channel();
        this.method = request.method().name();
        this.target = request.uri();
        this.query = new QueryStringDecoder(request.uri());
        this.headers = request.headers();
        this.certificate = certificate(ctx);
        this.done = done;
    }

    private static @Nullable X509Certificate certificate(ChannelHandlerContext ctx) {
        SslHandler tls = ctx.pipeline().get(SslHandler.class);
        try {
            return tls != null && tls.engine().getSession()
                    .getPeerCertificates()[0] instanceof X509Certificate certificate ? certificate : null;
        } catch (SSLPeerUnverifiedException none) {
            return null;
        }
    }

    String method() {
        return method;
    }

    /** Path and query as sent. */
    String target() {
        return target;
    }

    /** Without the query, decoded. */
    String path() {
        String path = decoded(query::path);
        if (!path.startsWith("/")) {
            throw new Refusal(400, "400 Bad Request");
        }
        return path;
    }

    Map<String, List<String>> query() {
        return decoded(query::parameters);
    }

    private static <T> T decoded(Supplier<T> part) {
        try {
            return part.get();
        } catch (IllegalArgumentException invalidEscape) {
            throw new Refusal(400, "400 Bad Request");
        }
    }

    /** Runs a task when the connection is closed. */
    void onClose(Runnable task) {
        channel.closeFuture().addListener(closed -> task.run());
    }

    /**
     * Waits for a result.
     *
     * @throws CancellationException if the client leaves first, which cancels the work
     */
    <T> T await(CompletableFuture<T> result) {
        ChannelFutureListener cancel = closed -> result.cancel(false);
        channel.closeFuture().addListener(cancel);
        try {
            return result.join();
        } finally {
            channel.closeFuture().removeListener(cancel);
        }
    }

    /** A header's value, or empty. */
    String header(String name) {
        return headers.get(name, "");
    }

    /** The request as the pages of every component see it. */
    ComponentPages.Request asked() {
        int question = target.indexOf('?');
        return new ComponentPages.Request(method, path(), question < 0 ? null : target.substring(question + 1),
                certificate, headers.get(HttpHeaderNames.AUTHORIZATION));
    }

    void answer(int code, String text) {
        answer(ComponentPages.Page.text(code, text));
    }

    void answer(ComponentPages.Page page) {
        answer(page.code(), page.type(), page.text().getBytes(StandardCharsets.UTF_8));
    }

    void answer(int code, String type, byte[] body) {
        DefaultFullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(code), Unpooled.wrappedBuffer(body));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type)
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length).set("X-Content-Type-Options", "nosniff");
        if (headers.contains(HttpHeaderNames.UPGRADE)) { // what was reserved for a session is freed with the connection
            response.headers().set(HttpHeaderNames.CONNECTION, "close");
            channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        done.run();
        channel.writeAndFlush(response);
    }

    /** What the connection can be switched to in place of an answer. */
    Upgrade upgrade() {
        return new Upgrade(channel, target, headers);
    }

    /** Begins an answer whose body follows in pieces; the connection is closed after it. */
    Channel stream(String type) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type).set(HttpHeaderNames.CONNECTION, "close");
        HttpUtil.setTransferEncodingChunked(response, true);
        channel.writeAndFlush(response);
        return channel;
    }
}

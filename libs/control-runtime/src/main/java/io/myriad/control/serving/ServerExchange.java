package io.myriad.control.serving;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/** A request to a {@link SecurePort}, and its response. */
public final class ServerExchange {
    /** Thrown if the query has an invalid escape sequence. */
    static final class MalformedQueryException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MalformedQueryException(Throwable cause) {
            super(cause);
        }
    }

    private final Channel channel;
    private final String method;
    private final String target;
    private final QueryStringDecoder query;
    private final HttpHeaders headers;
    private final boolean keepAlive;
    private final @Nullable X509Certificate certificate;
    private final Runnable done;

    /** @param done runs when the connection may be used for the next request */
    ServerExchange(ChannelHandlerContext ctx, FullHttpRequest request, Runnable done) {
        this.channel = ctx.channel();
        this.method = request.method().name();
        this.target = request.uri();
        this.query = new QueryStringDecoder(request.uri());
        this.headers = request.headers();
        // Close the connection after a rejected upgrade, since that frees what the handler reserved for it.
        this.keepAlive = HttpUtil.isKeepAlive(request) && !headers.contains(HttpHeaderNames.UPGRADE);
        this.certificate = certificate(ctx);
        this.done = done;
    }

    private static @Nullable X509Certificate certificate(ChannelHandlerContext ctx) {
        SslHandler tls = ctx.pipeline().get(SslHandler.class);
        try {
            return tls != null && tls.engine().getSession()
                    .getPeerCertificates()[0] instanceof X509Certificate certificate ? certificate : null;
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    /** Whether the path is absolute and can be decoded. */
    boolean hasValidPath() {
        try {
            return query.path().startsWith("/");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    public String method() {
        return method;
    }

    /** Returns the raw path and query. */
    public String target() {
        return target;
    }

    /** Returns the decoded path, without the query. */
    public String path() {
        return query.path();
    }

    /** Returns the decoded query. If it is malformed, throws an exception that results in status 400. */
    public Map<String, List<String>> query() {
        try {
            return query.parameters();
        } catch (IllegalArgumentException e) {
            throw new MalformedQueryException(e);
        }
    }

    /** Runs a task when the connection is closed. */
    public void onClose(Runnable task) {
        channel.closeFuture().addListener(closed -> task.run());
    }

    /**
     * Waits for a result.
     *
     * @throws CancellationException if the client disconnects first, which cancels the work
     */
    public <T> T await(CompletableFuture<T> result) {
        ChannelFutureListener cancel = closed -> result.cancel(false);
        channel.closeFuture().addListener(cancel);
        try {
            return result.join();
        } finally {
            channel.closeFuture().removeListener(cancel);
        }
    }

    /** Returns a header's value, or empty. */
    public String header(String name) {
        return headers.get(name, "");
    }

    public HttpHeaders headers() {
        return headers;
    }

    /** Returns the connection, for a handler that upgrades it to another protocol instead of responding. */
    public Channel channel() {
        return channel;
    }

    /** Returns the request in the form that {@link ComponentPages} uses. */
    public ComponentPages.Request asked() {
        int question = target.indexOf('?');
        return new ComponentPages.Request(method, path(), question < 0 ? null : target.substring(question + 1),
                certificate,
                headers.get(HttpHeaderNames.AUTHORIZATION), String.join(",", headers.getAll(HttpHeaderNames.ACCEPT)));
    }

    public void answer(int code, String text) {
        answer(ComponentPages.Page.text(code, text));
    }

    public void answer(ComponentPages.Page page) {
        FullHttpResponse response = response(page.code(), page.type(), page.text().getBytes(StandardCharsets.UTF_8));
        if (!page.warning().isEmpty()) {
            response.headers().set(HttpHeaderNames.WARNING, page.warning());
        }
        send(response);
    }

    public void answer(int code, String type, byte[] body) {
        send(response(code, type, body));
    }

    private static FullHttpResponse response(int code, String type, byte[] body) {
        FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code),
                Unpooled.wrappedBuffer(body));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type).set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set("X-Content-Type-Options", "nosniff");
        return response;
    }

    private void send(FullHttpResponse response) {
        HttpUtil.setKeepAlive(response, keepAlive);
        done.run();
        channel.writeAndFlush(response)
                .addListener(keepAlive ? ChannelFutureListener.CLOSE_ON_FAILURE : ChannelFutureListener.CLOSE);
    }

    /** Starts a chunked response. The connection is closed after it. */
    public Channel stream(String type) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type).set(HttpHeaderNames.CONNECTION, "close");
        HttpUtil.setTransferEncodingChunked(response, true);
        channel.writeAndFlush(response);
        return channel;
    }
}

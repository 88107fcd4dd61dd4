package io.myriad.control.http;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/2 connection, which runs each exchange as a stream. Exchanges beyond the server's stream limit are queued.
 * Output is flushed once per event loop iteration. Confined to the event loop.
 */
final class Http2ClientHandler extends Http2ConnectionHandler {
    /** The flow control window of a stream, large enough for big lists to arrive without stalls. */
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int HEADER_BYTES_MAX = 1 << 20;
    private static final long PING = 1;
    /**
     * Headers excluded from the HPACK table: they rarely repeat and would evict those that do, and tokens are
     * sensitive.
     */
    private static final Set<AsciiString> NOT_INDEXED = Set.of(Http2Headers.PseudoHeaderName.PATH.value(),
            HttpHeaderNames.CONTENT_LENGTH, HttpHeaderNames.AUTHORIZATION);

    private final AsciiString authority;
    private final NetworkConnection owner;
    private final Http2Connection.PropertyKey streamKey;
    private final Queue<HttpExchange> waiting = new ArrayDeque<>();
    /** The exchanges that received data in this event loop iteration. */
    private final List<HttpExchange> arrived = new ArrayList<>();
    private final Runnable flush = this::flushNow;
    private ChannelHandlerContext context;
    private boolean flushDue;
    private boolean pinged;
    private String problem = "connection closed";

    @SuppressWarnings("NullAway") // the channel context is set before anything is sent
    private Http2ClientHandler(Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings,
            AsciiString authority, NetworkConnection owner) {
        super(decoder, encoder, settings);
        this.authority = authority;
        this.owner = owner;
        this.streamKey = connection().newKey();
        connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                closed(stream);
            }

            @Override
            public void onGoAwayReceived(int lastStreamId, long errorCode, ByteBuf debugData) {
                owner.onGoAway(); // first, so that the requests that fail next are retried at another server
                leave();
            }
        });
        decoder.frameListener(new Frames());
    }

    static Http2ClientHandler create(AsciiString authority, NetworkConnection owner) {
        return new Builder(authority, owner).build();
    }

    /** Configures Netty's HTTP/2 codec. */
    private static final class Builder extends AbstractHttp2ConnectionHandlerBuilder<Http2ClientHandler, Builder> {
        private final AsciiString authority;
        private final NetworkConnection owner;

        Builder(AsciiString authority, NetworkConnection owner) {
            this.authority = authority;
            this.owner = owner;
        }

        @Override
        protected Http2ClientHandler build() {
            Http2Connection connection = new DefaultHttp2Connection(false);
            connection.remote().flowController(
                    new DefaultHttp2RemoteFlowController(connection, new UniformStreamByteDistributor(connection)));
            // Refill the connection window automatically, so that a watch with a slow consumer does not block other
            // streams.
            connection.local().flowController(new DefaultHttp2LocalFlowController(connection,
                    DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO, true));
            connection(connection);
            initialSettings(new Http2Settings().pushEnabled(false).initialWindowSize(WINDOW_BYTES)
                    .maxHeaderListSize(HEADER_BYTES_MAX));
            headerSensitivityDetector((name, value) -> NOT_INDEXED.contains(AsciiString.of(name)));
            gracefulShutdownTimeoutMillis(0);
            return super.build();
        }

        @Override
        protected Http2ClientHandler build(Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder,
                Http2Settings settings) {
            return new Http2ClientHandler(decoder, encoder, settings, authority, owner);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext newContext) throws Exception {
        context = newContext;
        super.handlerAdded(newContext);
        decoder().flowController().incrementWindowSize(connection().connectionStream(), WINDOW_BYTES);
    }

    // ---- requests

    void send(HttpExchange exchange) {
        if (connection().goAwayReceived() || !context.channel().isActive()) {
            exchange.fail(new RefusedRequestException("connection is closing"));
        } else if (connection().local().canOpenStream()) {
            open(exchange);
        } else {
            waiting.add(exchange);
        }
    }

    private void open(HttpExchange exchange) {
        if (exchange.ended()) {
            return;
        }
        int id = connection().local().incrementAndGetNextStreamId();
        if (id < 0) {
            exchange.fail(new RefusedRequestException("no stream IDs left on the connection"));
            leave();
            return;
        }
        exchange.begin(new ExchangeStream(id));
        HttpRequest request = exchange.request;
        boolean hasBody = request.body().length > 0;
        encoder().writeHeaders(context, id, headers(request), 0, !hasBody, context.newPromise());
        Http2Stream stream = connection().stream(id);
        if (stream == null) {
            exchange.fail(new RefusedRequestException("failed to open a stream"));
            return;
        }
        stream.setProperty(streamKey, exchange);
        if (hasBody) {
            encoder().writeData(context, id, Unpooled.wrappedBuffer(request.body()), 0, true, context.newPromise());
        }
        flushSoon();
    }

    private Http2Headers headers(HttpRequest request) {
        List<String> fields = request.fields();
        Http2Headers headers = new DefaultHttp2Headers(false, 4 + fields.size() / 2).method(request.method())
                .scheme("https").authority(authority).path(request.target());
        for (int i = 0; i < fields.size(); i += 2) {
            headers.add(AsciiString.of(fields.get(i)), fields.get(i + 1));
        }
        if (request.body().length > 0) {
            headers.addInt(HttpHeaderNames.CONTENT_LENGTH, request.body().length);
        }
        return headers;
    }

    private void flushSoon() {
        if (!flushDue) {
            flushDue = true;
            context.executor().execute(flush);
        }
    }

    private void flushNow() {
        flushDue = false;
        flush(context);
    }

    // ---- streams

    /** The HTTP/2 stream of one exchange. */
    private final class ExchangeStream implements HttpExchange.Stream {
        private final int id;

        ExchangeStream(int id) {
            this.id = id;
        }

        @Override
        public void resume() {
            Http2Stream stream = connection().stream(id);
            if (stream != null) {
                acknowledge(stream, decoder().flowController().unconsumedBytes(stream));
            }
        }

        @Override
        public void cancel() {
            if (connection().stream(id) != null) {
                resetStream(context, id, Http2Error.CANCEL.code(), context.newPromise());
                flushSoon();
            }
        }
    }

    private void acknowledge(Http2Stream stream, int bytes) {
        try {
            if (bytes > 0 && decoder().flowController().consumeBytes(stream, bytes)) {
                flushSoon();
            }
        } catch (Http2Exception e) {
            onError(context, false, e);
        }
    }

    private void closed(Http2Stream stream) {
        HttpExchange exchange = stream.getProperty(streamKey);
        if (exchange != null && !exchange.ended()) {
            boolean seen = !connection().goAwayReceived()
                    || stream.id() <= connection().local().lastStreamKnownByPeer();
            exchange.fail(seen
                    ? new IOException(problem)
                    : new RefusedRequestException("server is closing the connection"));
        }
        if (!waiting.isEmpty()) {
            context.executor().execute(this::openWaiting); // deferred, since the closing stream still counts toward the limit
        }
    }

    private void openWaiting() {
        while (!waiting.isEmpty() && connection().local().canOpenStream() && !connection().goAwayReceived()
                && context.channel().isActive()) {
            open(waiting.remove());
        }
    }

    /** Stops accepting requests. In-flight ones that the server has accepted may finish. */
    private void leave() {
        owner.leave();
        while (!waiting.isEmpty()) {
            waiting.remove().fail(new RefusedRequestException("server is closing the connection"));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext inactive) throws Exception {
        leave();
        super.channelInactive(inactive);
    }

    @Override
    protected void onStreamError(ChannelHandlerContext failed, boolean outbound, Throwable cause,
            Http2Exception.StreamException error) {
        if (connection().goAwayReceived() && error.streamId() > connection().local().lastStreamKnownByPeer()) {
            return; // The server ignores this stream. It would treat a reset as a connection error, which fails all streams.
        }
        super.onStreamError(failed, outbound, cause, error);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext failed, Throwable cause) throws Exception {
        problem = String.valueOf(cause.getMessage());
        if (cause instanceof IOException) {
            failed.close();
        } else {
            super.exceptionCaught(failed, cause);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext read) throws Exception {
        super.channelReadComplete(read);
        for (HttpExchange exchange : arrived) {
            exchange.deliver();
        }
        arrived.clear();
    }

    @Override
    public void channelRead(ChannelHandlerContext read, Object data) throws Exception {
        pinged = false;
        owner.heard();
        super.channelRead(read, data);
    }

    /**
     * Detects dead connections, as after a power loss: an idle server is pinged, and the connection is closed if it
     * does not respond.
     */
    @Override
    public void userEventTriggered(ChannelHandlerContext idle, Object event) throws Exception {
        if (!(event instanceof IdleStateEvent)) {
            super.userEventTriggered(idle, event);
        } else if (pinged) {
            problem = "server does not answer pings";
            idle.close();
        } else {
            pinged = true;
            ping();
        }
    }

    void ping() {
        encoder().writePing(context, false, PING, context.newPromise());
        flushSoon();
    }

    private final class Frames extends Http2FrameAdapter {
        @Override
        public void onSettingsRead(ChannelHandlerContext read, Http2Settings settings) {
            Long streams = settings.maxConcurrentStreams();
            owner.established(Http2ClientHandler.this,
                    streams == null ? Integer.MAX_VALUE : (int) Math.min(Integer.MAX_VALUE, streams));
            openWaiting();
        }

        @Override
        public void onHeadersRead(ChannelHandlerContext read, int streamId, Http2Headers headers, int dependency,
                short weight, boolean exclusive, int padding, boolean last) {
            onHeadersRead(read, streamId, headers, padding, last);
        }

        @Override
        public void onHeadersRead(ChannelHandlerContext read, int streamId, Http2Headers headers, int padding,
                boolean last) {
            HttpExchange exchange = exchange(streamId);
            CharSequence status = headers.status();
            if (exchange == null) {
                return;
            }
            if (status != null && status.charAt(0) != '1') { // neither trailers nor a 1xx response
                exchange.head(Integer.parseInt(status.toString()), name -> {
                    CharSequence value = headers.get(name);
                    return value == null ? null : value.toString();
                });
            }
            arrived(exchange, last);
        }

        @Override
        public int onDataRead(ChannelHandlerContext read, int streamId, ByteBuf data, int padding, boolean last) {
            int bytes = data.readableBytes() + padding;
            HttpExchange exchange = exchange(streamId);
            if (exchange == null) {
                return bytes;
            }
            boolean taken = exchange.data(data);
            arrived(exchange, last);
            return taken ? bytes : 0;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext read, int streamId, long errorCode) {
            HttpExchange exchange = exchange(streamId);
            if (exchange != null) {
                exchange.fail(errorCode == Http2Error.REFUSED_STREAM.code()
                        ? new RefusedRequestException("server refused the stream")
                        : new IOException("stream reset by server: " + Http2Error.valueOf(errorCode)));
            }
        }

        private @Nullable HttpExchange exchange(int streamId) {
            Http2Stream stream = connection().stream(streamId);
            return stream == null ? null : stream.getProperty(streamKey);
        }

        private void arrived(HttpExchange exchange, boolean last) {
            if (last) {
                exchange.end();
            }
            arrived.add(exchange);
        }
    }
}

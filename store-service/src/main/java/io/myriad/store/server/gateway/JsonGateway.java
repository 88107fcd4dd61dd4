package io.myriad.store.server.gateway;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

import io.myriad.store.server.rpc.LeaderRequirement;

/**
 * The API as JSON over HTTP/1.1, like etcd's gRPC gateway: {@code POST /v3/kv/range} with a message in protobuf's JSON
 * encoding. 64-bit numbers are strings, bytes are base64, defaults are omitted. A stream returns a line {@code
 * {"result":...}} per message, as fast as the client reads. Calls go through the in-process gRPC server, so the same
 * checks apply to them.
 */
public final class JsonGateway {

    private static final String JSON = "application/json";
    private static final Metadata.Key<String> AUTHORIZATION = Metadata.Key.of("authorization",
            Metadata.ASCII_STRING_MARSHALLER);
    private static final JsonFormat.Printer PRINTER = JsonFormat.printer().preservingProtoFieldNames()
            .omittingInsignificantWhitespace();
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

    private final Channel channel;

    /**
     * Holds the routes. They are built on the first request, because loading all message classes would slow down
     * startup.
     */
    private static final class Table {
        static final GatewayRoutes ROUTES = new GatewayRoutes();
    }

    /** @param channel an in-process channel to the store's gRPC server */
    public JsonGateway(Channel channel) {
        this.channel = channel;
    }

    /** An in-flight call. */
    public interface Exchange {
        /** Cancels the call because the client has disconnected. */
        void cancel();
    }

    /**
     * Handles a request. Called on the connection's event loop.
     *
     * @param done runs on that event loop when the response is complete
     * @return the gRPC call, or null if the request was answered without one
     */
    public @Nullable Exchange handle(ChannelHandlerContext context, FullHttpRequest request, Runnable done) {
        boolean keepAlive = HttpUtil.isKeepAlive(request);
        GatewayRoutes.Route route = Table.ROUTES.find(new QueryStringDecoder(request.uri()).path());
        if (route == null) {
            answer(context, keepAlive, HttpResponseStatus.NOT_FOUND, error(Status.NOT_FOUND, "Not Found"), done);
            return null;
        }
        if (!request.method().equals(HttpMethod.POST)) {
            answer(context, keepAlive, HttpResponseStatus.NOT_IMPLEMENTED,
                    error(Status.UNIMPLEMENTED, "Method Not Allowed"), done);
            return null;
        }
        List<byte[]> messages;
        try {
            messages = messages(route, request.content().toString(StandardCharsets.UTF_8));
        } catch (InvalidProtocolBufferException | JsonParseException e) {
            answer(context, keepAlive, HttpResponseStatus.BAD_REQUEST,
                    error(Status.INVALID_ARGUMENT, String.valueOf(e.getMessage())), done);
            return null;
        }
        Metadata headers = new Metadata();
        String authorization = request.headers().get(HttpHeaderNames.AUTHORIZATION);
        if (authorization != null) {
            headers.put(AUTHORIZATION, authorization);
        }
        if ("true".equals(request.headers().get("Grpc-Metadata-" + LeaderRequirement.HEADER.name()))) {
            headers.put(LeaderRequirement.HEADER, "true");
        }
        ClientCall<byte[], byte[]> call = channel.newCall(route.method(), CallOptions.DEFAULT);
        call.start(new ResponseListener(context, route, call, keepAlive, done), headers);
        messages.forEach(call::sendMessage);
        call.halfClose();
        call.request(1);
        return () -> call.cancel("the client has gone", null);
    }

    /**
     * Parses the request messages in a body: one, or any number for a client-streaming method. An empty body is an
     * empty message.
     */
    private static List<byte[]> messages(GatewayRoutes.Route route, String body)
            throws InvalidProtocolBufferException {
        List<byte[]> messages = new ArrayList<>();
        JsonStreamParser parts = new JsonStreamParser(body);
        boolean many = !route.method().getType().clientSendsOneMessage();
        // The parser throws on blank input.
        while (!body.isBlank() && parts.hasNext() && (many || messages.isEmpty())) {
            Message.Builder message = route.request().newBuilderForType();
            PARSER.merge(parts.next().toString(), message);
            messages.add(message.build().toByteArray());
        }
        if (messages.isEmpty() && !many) {
            messages.add(new byte[0]);
        }
        return messages;
    }

    private static String error(Status status, String text) {
        return "{\"code\":" + status.getCode().value() + ",\"message\":" + new JsonPrimitive(text) + "}";
    }

    private static void answer(ChannelHandlerContext context, boolean keepAlive, HttpResponseStatus status,
            String text, Runnable done) {
        DefaultFullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status,
                Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, JSON);
        HttpUtil.setContentLength(response, response.content().readableBytes());
        HttpUtil.setKeepAlive(response, keepAlive);
        finish(context, keepAlive, response, done);
    }

    private static void finish(ChannelHandlerContext context, boolean keepAlive, Object last, Runnable done) {
        done.run();
        var sent = context.writeAndFlush(last);
        if (!keepAlive) {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** Maps a gRPC status code to an HTTP status. */
    private static HttpResponseStatus statusOf(Status.Code code) {
        return switch (code) {
            case OK -> HttpResponseStatus.OK;
            case CANCELLED -> HttpResponseStatus.valueOf(499, "Client Closed Request");
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> HttpResponseStatus.BAD_REQUEST;
            case DEADLINE_EXCEEDED -> HttpResponseStatus.GATEWAY_TIMEOUT;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case ALREADY_EXISTS, ABORTED -> HttpResponseStatus.CONFLICT;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case UNKNOWN, INTERNAL, DATA_LOSS -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
    }

    /**
     * Converts gRPC responses to HTTP. gRPC calls it from one thread at a time; it writes to the connection on the
     * event loop, in order.
     */
    private static final class ResponseListener extends ClientCall.Listener<byte[]> {
        private final ChannelHandlerContext context;
        private final GatewayRoutes.Route route;
        private final ClientCall<byte[], byte[]> call;
        private final boolean keepAlive;
        private final Runnable done;
        private String message = "{}";
        private boolean began;

        ResponseListener(ChannelHandlerContext context, GatewayRoutes.Route route, ClientCall<byte[], byte[]> call,
                boolean keepAlive, Runnable done) {
            this.context = context;
            this.route = route;
            this.call = call;
            this.keepAlive = keepAlive;
            this.done = done;
        }

        @Override
        public void onMessage(byte[] bytes) {
            String text;
            try {
                text = PRINTER.print(route.response().getParserForType().parseFrom(bytes));
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("failed to parse the response", e);
            }
            if (route.streams()) {
                line("{\"result\":" + text + "}\n");
            } else {
                message = text;
                call.request(1);
            }
        }

        private void line(String text) {
            HttpResponse head = began ? null : head(HttpResponseStatus.OK);
            began = true;
            DefaultHttpContent content = new DefaultHttpContent(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
            onLoop(() -> {
                if (head != null) {
                    context.write(head);
                }
                context.writeAndFlush(content).addListener(sent -> {
                    if (sent.isSuccess()) {
                        call.request(1);
                    }
                });
            }, content);
        }

        private HttpResponse head(HttpResponseStatus status) {
            HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
            head.headers().set(HttpHeaderNames.CONTENT_TYPE, JSON);
            HttpUtil.setTransferEncodingChunked(head, true);
            HttpUtil.setKeepAlive(head, keepAlive);
            return head;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            String text = status.getDescription() == null ? status.getCode().name() : status.getDescription();
            HttpResponseStatus code = statusOf(status.getCode());
            if (!route.streams()) {
                String body = status.isOk() ? message : error(status, text);
                onLoop(() -> answer(context, keepAlive, code, body, done), null);
                return;
            }
            String last = status.isOk() ? "" : "{\"error\":" + error(status, text) + "}\n";
            if (!began) {
                onLoop(() -> answer(context, keepAlive, code, last, done), null);
                return;
            }
            onLoop(() -> {
                if (!last.isEmpty()) {
                    context.write(new DefaultHttpContent(Unpooled.copiedBuffer(last, StandardCharsets.UTF_8)));
                }
                finish(context, keepAlive, LastHttpContent.EMPTY_LAST_CONTENT, done);
            }, null);
        }

        private void onLoop(Runnable task, @Nullable Object content) {
            try {
                context.executor().execute(task);
            } catch (RejectedExecutionException e) {
                ReferenceCountUtil.release(content); // the endpoint is shutting down
            }
        }
    }
}

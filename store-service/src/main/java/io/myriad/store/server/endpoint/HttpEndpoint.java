package io.myriad.store.server.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.AlarmType;
import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.server.gateway.GatewayRoutes;
import io.myriad.store.server.gateway.JsonGateway;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.member.StoreMetrics;
import io.myriad.store.server.options.RequestLimits;
import io.myriad.store.server.options.Versions;
import io.myriad.store.state.Alarms;

/**
 * The HTTP/1.1 endpoints that etcd serves in addition to gRPC: {@code /health}, {@code /livez}, {@code /readyz},
 * {@code /version}, {@code /metrics} and {@code /debug/vars}.
 */
final class HttpEndpoint {

    private static final int MAX_REQUEST_BYTES = 8192;
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String JSON = "application/json";
    private static final String METRICS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final StoreMember member;
    private final StoreMetrics metrics;
    private final ClientConnections connections;
    private final JsonGateway gateway;
    private final int maxGatewayBytes;
    private final Map<String, Page> pages;

    /** Handles a request, possibly asynchronously. */
    @FunctionalInterface
    private interface Page {
        void answer(QueryStringDecoder query, BiConsumer<Content, HttpResponseStatus> answer);
    }

    private record Content(String type, String text) {}

    /** @param gateway the JSON gateway, which is served on client URLs only */
    HttpEndpoint(StoreMember member, StoreMetrics metrics, ClientConnections connections, JsonGateway gateway) {
        this.gateway = gateway;
        // Base64 encodes three bytes as four.
        this.maxGatewayBytes = member.options().requests().bytes() / 3 * 4 + RequestLimits.MESSAGE_OVERHEAD_BYTES;
        this.member = member;
        this.connections = connections;
        this.metrics = metrics;
        this.pages = new HashMap<>(Map.of("/health", this::health, "/version", this::version, "/metrics",
                this::metrics, "/debug/vars", this::variables));
        HealthChecks.Check local = problem -> check(true, problem);
        add("livez", Map.of("serializable_read", local));
        Map<String, HealthChecks.Check> ready = new LinkedHashMap<>();
        ready.put("data_corruption", problem -> problem.accept(
                member.machine().alarms().isRaised(Alarms.Type.CORRUPT) ? "alarm activated: CORRUPT" : null));
        ready.put("non_learner",
                problem -> problem.accept(member.cluster().isLearner()
                        ? "not supported for learner"
                        : member.isVoter() ? null : "waiting for the log before it votes"));
        ready.put("serializable_read", local);
        ready.put("linearizable_read", problem -> check(false, problem));
        add("readyz", ready);
    }

    /** Registers one path that runs all checks, and one for each check. */
    private void add(String kind, Map<String, HealthChecks.Check> each) {
        HealthChecks checks = new HealthChecks(kind, each, metrics.registry());
        pages.put("/" + kind, (query, answer) -> checks.run(query.parameters().getOrDefault("exclude", List.of()),
                outcome -> answer(outcome, query, answer)));
        for (String name : checks.names()) {
            pages.put("/" + kind + "/" + name,
                    (query, answer) -> checks.run(name, outcome -> answer(outcome, query, answer)));
        }
    }

    private static void answer(HealthChecks.Outcome outcome, QueryStringDecoder query,
            BiConsumer<Content, HttpResponseStatus> answer) {
        if (outcome.healthy()) {
            String details = query.parameters().containsKey("verbose") ? outcome.details() : "";
            answer.accept(new Content(TEXT, details + "ok\n"), HttpResponseStatus.OK);
        } else {
            answer.accept(new Content(TEXT, outcome.details() + "\n"), HttpResponseStatus.SERVICE_UNAVAILABLE);
        }
    }

    /** Adds the HTTP endpoints to a pipeline, optionally with the JSON gateway. */
    void addTo(ChannelPipeline pipeline, boolean withGateway) {
        pipeline.addLast(new HttpServerCodec(),
                new HttpObjectAggregator(withGateway ? maxGatewayBytes : MAX_REQUEST_BYTES), new Handler(withGateway));
    }

    /** Adds the HTTP endpoints and the JSON gateway to a pipeline, after the given handler. */
    void addAfter(ChannelHandlerContext context) {
        ChannelPipeline pipeline = context.pipeline();
        pipeline.addAfter(context.name(), "http-pages", new Handler(true))
                .addAfter(context.name(), "http-requests", new HttpObjectAggregator(maxGatewayBytes))
                .addAfter(context.name(), "http-codec", new HttpServerCodec());
    }

    private static boolean isSet(QueryStringDecoder query, String parameter) {
        return query.parameters().getOrDefault(parameter, List.of()).contains("true");
    }

    private void health(QueryStringDecoder query, BiConsumer<Content, HttpResponseStatus> answer) {
        List<String> excluded = query.parameters().getOrDefault("exclude", List.of());
        for (Alarms.Alarm alarm : member.machine().alarms().all()) {
            String name = String.valueOf(AlarmType.forNumber(alarm.type().number()));
            if (!excluded.contains(name)) {
                answer.accept(new Content(JSON, "{\"health\":\"false\",\"reason\":\"ALARM " + name + "\"}"),
                        HttpResponseStatus.SERVICE_UNAVAILABLE);
                return;
            }
        }
        check(isSet(query, "serializable"), problem -> answer.accept(
                new Content(JSON,
                        "{\"health\":\"" + (problem == null) + "\",\"reason\":\"" + (problem == null ? "" : problem)
                                + "\"}"),
                problem == null ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE));
    }

    /**
     * Runs a health check and reports its error, or null. A local check only requires that the member has not failed;
     * otherwise it also needs a leader and a linearizable read.
     */
    private void check(boolean local, Consumer<@Nullable String> result) {
        String failure = member.failure();
        if (failure != null) {
            result.accept("ALARM NOSPACE");
        } else if (local) {
            result.accept(null);
        } else if (!member.log().leadership().known()) {
            result.accept("RAFT NO LEADER");
        } else {
            member.awaitRead(error -> result.accept(error == null ? null : "QGET ERROR:" + error.text()));
        }
    }

    private void version(QueryStringDecoder query, BiConsumer<Content, HttpResponseStatus> answer) {
        answer.accept(
                new Content(JSON,
                        "{\"etcdserver\":\"" + Versions.SERVER + "\",\"etcdcluster\":\""
                                + Versions.STORAGE
                                + "\",\"storage\":\"" + Versions.STORAGE + "\"}"),
                HttpResponseStatus.OK);
    }

    /** Serves the member's variables of Go's expvar. The command line is omitted, because it may contain secrets. */
    private void variables(QueryStringDecoder query, BiConsumer<Content, HttpResponseStatus> answer) {
        ReplicatedLog.Leadership leadership = member.log().leadership();
        answer.accept(new Content(JSON,
                "{\"raft.status\":{\"id\":\"%x\",\"term\":%d,\"commit\":%d,\"lead\":\"%x\",\"raftState\":\"%s\",\"applied\":%d}}"
                        .formatted(member.bootstrap().self().id(), member.term(), member.log().committedIndex(),
                                leadership.leaderId(), leadership.local() ? "StateLeader" : "StateFollower",
                                member.log().appliedIndex())),
                HttpResponseStatus.OK);
    }

    private void metrics(QueryStringDecoder query, BiConsumer<Content, HttpResponseStatus> answer) {
        answer.accept(new Content(METRICS_TEXT, metrics.text()), HttpResponseStatus.OK);
    }

    /**
     * Whether the client may access a path. On listeners with optional client certificates, only the health endpoints
     * work without one.
     */
    private static boolean mayRead(ChannelHandlerContext context, String path) {
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls == null || !tls.engine().getWantClientAuth() || path.startsWith("/health") || path.startsWith("/livez")
                || path.startsWith("/readyz")) {
            return true;
        }
        try {
            return tls.engine().getSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    private final class Handler extends SimpleChannelInboundHandler<FullHttpRequest> {
        private final boolean withGateway;
        private @Nullable Future<?> nextRequest;
        private JsonGateway.@Nullable Exchange exchange;
        private boolean busy;

        Handler(boolean withGateway) {
            this.withGateway = withGateway;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            expectRequest(context, connections.limits().greetingMillis());
        }

        /**
         * Sets the deadline for the next request, which disconnects clients that do not complete a request or read the
         * response.
         */
        private void expectRequest(ChannelHandlerContext context, long millis) {
            handlerRemoved(context);
            nextRequest = connections.closeAfter(context.channel(), millis);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            if (nextRequest != null) {
                nextRequest.cancel(false);
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            expectRequest(context, connections.limits().idleMillis());
            if (request.decoderResult().isFailure()) {
                connections.countMalformed();
                send(context, false, new Content(TEXT, "400 Bad Request\n"), HttpResponseStatus.BAD_REQUEST);
                return;
            }
            if (busy || !context.channel().isWritable()) {
                // A client that pipelines its requests must not start a second call, nor pile up unread responses.
                context.close();
                return;
            }
            if (withGateway && GatewayRoutes.serves(request.uri())) {
                exchange(context, request);
                return;
            }
            boolean keepAlive = HttpUtil.isKeepAlive(request);
            QueryStringDecoder query = new QueryStringDecoder(request.uri());
            Page page = pages.get(query.path());
            if (page == null) {
                send(context, keepAlive, new Content(TEXT, "404 page not found\n"), HttpResponseStatus.NOT_FOUND);
            } else if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
                send(context, keepAlive, new Content(TEXT, "Method Not Allowed\n"),
                        HttpResponseStatus.METHOD_NOT_ALLOWED);
            } else if (!mayRead(context, query.path())) {
                send(context, keepAlive,
                        new Content(TEXT, "Forbidden: " + query.path() + " needs a client certificate\n"),
                        HttpResponseStatus.FORBIDDEN);
            } else {
                page.answer(query, (content, status) -> send(context, keepAlive, content, status));
            }
        }

        /**
         * Passes a request to the gateway. The response may be a long-lived stream, so the idle timeout starts only
         * when it is complete.
         */
        private void exchange(ChannelHandlerContext context, FullHttpRequest request) {
            handlerRemoved(context);
            busy = true;
            JsonGateway.Exchange begun = gateway.handle(context, request, () -> {
                busy = false;
                exchange = null;
                expectRequest(context, connections.limits().idleMillis());
            });
            exchange = busy ? begun : null;
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) throws Exception {
            if (exchange != null) {
                exchange.cancel();
            }
            super.channelInactive(context);
        }

        private static void send(ChannelHandlerContext context, boolean keepAlive, Content content,
                HttpResponseStatus status) {
            FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status,
                    Unpooled.wrappedBuffer(content.text.getBytes(StandardCharsets.UTF_8)));
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, content.type);
            HttpUtil.setContentLength(response, response.content().readableBytes());
            HttpUtil.setKeepAlive(response, keepAlive);
            var sent = context.writeAndFlush(response);
            if (!keepAlive) {
                sent.addListener(ChannelFutureListener.CLOSE);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}

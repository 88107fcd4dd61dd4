package io.myriad.hollow.server;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.DefaultSpdyRstStreamFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyStreamStatus;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.control.serving.SecurePort;
import io.myriad.interpreter.limit.MemoryPool;
import io.myriad.interpreter.limit.ProgramExecutor;

import static org.assertj.core.api.Assertions.assertThat;

/** One connection to the kubelets' server, without a network, TLS or other threads. */
final class EmbeddedKubelet implements PodReader, AutoCloseable {
    /** The protocols to which a connection can be upgraded. */
    enum Protocol {
        NONE("", ""),
        SPDY_COMMAND(ATTACH, SPDY + SpdyCommand.PROTOCOL),
        SPDY_PORTS(FORWARD, SPDY + SpdyPortForward.PROTOCOL),
        WEB_SOCKET_COMMAND(ATTACH, WEB_SOCKET + "v5.channel.k8s.io"),
        WEB_SOCKET_PORTS(FORWARD, WEB_SOCKET + WebSocketPortForward.PROTOCOL),
        WEB_SOCKET_TUNNEL(FORWARD, WEB_SOCKET + "SPDY/3.1+" + SpdyPortForward.PROTOCOL);

        private final String request;

        Protocol(String target, String headers) {
            this.request = target.isEmpty() ? "" : request(target, "Connection: Upgrade\r\n" + headers + "\r\n");
        }
    }

    private static final String ATTACH = "/attach/default/web/c?input=1&output=1";
    private static final String FORWARD = "/portForward/default/web?port=80,81";
    private static final String SPDY = "Upgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ";
    private static final String WEB_SOCKET = "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: ";
    private static final ObjectNode POD = (ObjectNode) JsonMapper.shared().readTree(
            """
                    {"metadata": {"name": "web", "namespace": "default"},
                     "spec": {"nodeName": "node-1", "containers": [{"name": "c"}]},
                     "status": {"containerStatuses": [{"name": "c", "state": {"running": {"startedAt": "1970-01-01T00:00:00Z"}}}]}}""");
    private static final ObjectNode ALLOWED = (ObjectNode) JsonMapper.shared()
            .readTree("{\"status\": {\"authenticated\": true, \"allowed\": true}}");

    final EmbeddedChannel channel = new EmbeddedChannel();

    EmbeddedKubelet(Protocol protocol) {
        InstantSource clock = () -> Instant.EPOCH.plusSeconds(60);
        ProgramExecutor programs = new ProgramExecutor();
        programs.close(); // a command would write to the channel from another thread
        MemoryPool memory = new MemoryPool(1 << 20);
        LiveContainers containers = new LiveContainers(this, node -> true, channel.eventLoop(), Runnable::run, memory);
        ContainerExits exits = new ContainerExits(this, containers, clock, channel.eventLoop(), Runnable::run);
        ContainerLogs logs = new ContainerLogs(this, programs, containers);
        LogFollowers followers = new LogFollowers(this, clock, channel.eventLoop(), Runnable::run, memory);
        ClientAuthorizer authorizer = new ClientAuthorizer((resource, review) -> ALLOWED, () -> 0);
        SecurePort.serveHttp(channel.pipeline(), new KubeletApi(new ComponentPages(Map.of(), () -> "", authorizer),
                new KubeletAuthorizer(authorizer), this, "node-1"::equals, logs, followers,
                new Sessions(logs, followers, new SessionPrograms(this, exits, clock, programs, memory)), clock)::serve,
                Runnable::run);
        if (protocol != Protocol.NONE) {
            assertThat(send(protocol.request.getBytes(StandardCharsets.US_ASCII))).startsWith("HTTP/1.1 101");
        }
    }

    static String request(String target, String headers) {
        return "GET " + target + " HTTP/1.1\r\nAuthorization: Bearer a\r\n" + headers + "\r\n";
    }

    /** Returns what the server sends. Throws what would be logged as an exception that no handler has dealt with. */
    String send(byte[] bytes) {
        if (channel.isOpen()) {
            channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        }
        channel.runPendingTasks();
        channel.checkException();
        StringBuilder answer = new StringBuilder();
        for (ByteBuf piece = channel.readOutbound(); piece != null; piece = channel.readOutbound()) {
            answer.append(piece.toString(StandardCharsets.ISO_8859_1));
            piece.release();
        }
        return answer.toString();
    }

    /** The frames with which a client opens two streams, sends a request on the second, and pings. */
    static byte[] spdy(String firstType, String secondType) {
        EmbeddedChannel client = new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
        int stream = 1;
        for (String type : List.of(firstType, secondType)) {
            SpdySynStreamFrame open = new DefaultSpdySynStreamFrame(stream, 0, (byte) 0);
            open.headers().add("streamtype", type).add("port", "80").add("requestid", "0");
            client.writeOutbound(open);
            stream += 2;
        }
        client.writeOutbound(
                new DefaultSpdyDataFrame(3, Unpooled.copiedBuffer(request("/", ""), StandardCharsets.US_ASCII)),
                new DefaultSpdyPingFrame(1), new DefaultSpdyRstStreamFrame(1, SpdyStreamStatus.CANCEL));
        ByteBuf all = Unpooled.buffer();
        for (ByteBuf piece = client.readOutbound(); piece != null; piece = client.readOutbound()) {
            all.writeBytes(piece);
            piece.release();
        }
        client.finishAndReleaseAll();
        return ByteBufUtil.getBytes(all);
    }

    /** A binary message, masked with zeros. */
    static byte[] webSocket(byte[] payload) {
        ByteBuf frame = Unpooled.buffer().writeByte(0x82);
        if (payload.length < 126) {
            frame.writeByte(0x80 | payload.length);
        } else {
            frame.writeByte(0x80 | 126).writeShort(payload.length);
        }
        return ByteBufUtil.getBytes(frame.writeInt(0).writeBytes(payload));
    }

    @Override
    public @Nullable ObjectNode pod(String namespace, String name) {
        return name.equals("web") ? POD : null;
    }

    @Override
    public List<ObjectNode> pods(String node) {
        return List.of(POD);
    }

    @Override
    public ObjectNode node(String name) {
        return JsonMapper.shared().createObjectNode().set("metadata",
                JsonMapper.shared().createObjectNode().put("name", name));
    }

    @Override
    public @Nullable ObjectNode configMap(String namespace, String name) {
        return null;
    }

    @Override
    public @Nullable ObjectNode secret(String namespace, String name) {
        return null;
    }

    @Override
    public void close() {
        channel.finishAndReleaseAll();
    }
}

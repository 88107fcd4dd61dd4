package io.myriad.hollow.server;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.hollow.server.EmbeddedKubelet.Protocol;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** HTTP, SPDY and WebSocket at the kubelets' server. The first byte of an input chooses the protocol. */
class KubeletProtocolsFuzzTest extends FuzzTarget {
    /** Inputs arrive in pieces, as from a network. */
    private static final int PIECE_BYTES = 97;
    /** SPDY frames that end the session while the decoder still has bytes of the same read. */
    private static final String CLOSED_WHILE_DECODING = """
            AYADAAEAAAA8AAAAAQAAAAAAAHi748anwgIlOnA6KylKTcyFFiWsqaCAhhTLRaAkzGRhACQ5iyCRmAlK3IwG
            AAAAAP//gAMAAQAAABkAAAADAAAAAAAAwq61uASYnQhpBQAAVP//AAAAAwAAACtHRVQgLyBIVFRQLzEuMQ0K
            QXV0aG9yaXphdGlvbjogQmVhcmVyIGENCg0KgAMABgAAAAQAAAABgC0AAwAAAAgAAAABAAAABQ==""";

    @Override
    protected void accept(byte[] input) {
        Protocol[] protocols = Protocol.values();
        Protocol protocol = protocols[input.length == 0 ? 0 : Math.floorMod(input[0], protocols.length)];
        try (EmbeddedKubelet kubelet = new EmbeddedKubelet(protocol)) {
            for (int at = 1; at < input.length; at += PIECE_BYTES) {
                String answer = kubelet.send(Arrays.copyOfRange(input, at, Math.min(input.length, at + PIECE_BYTES)));
                assertThat(answer).doesNotContain("\r\n\r\nInternal Server Error");
            }
        }
    }

    private static byte[] input(Protocol protocol, byte[] bytes) {
        return ByteBuffer.allocate(1 + bytes.length).put((byte) protocol.ordinal()).put(bytes).array();
    }

    @Override
    protected List<byte[]> binaryExamples() {
        byte[] request = ("\0" + EmbeddedKubelet.request("/", "")).getBytes(StandardCharsets.US_ASCII);
        Stream<byte[]> sessions = Stream.of(input(Protocol.SPDY_COMMAND, EmbeddedKubelet.spdy("error", "stdin")),
                input(Protocol.SPDY_PORTS, EmbeddedKubelet.spdy("error", "data")),
                input(Protocol.WEB_SOCKET_COMMAND, EmbeddedKubelet.webSocket(request)),
                input(Protocol.WEB_SOCKET_PORTS, EmbeddedKubelet.webSocket(request)),
                input(Protocol.WEB_SOCKET_TUNNEL, EmbeddedKubelet.webSocket(EmbeddedKubelet.spdy("error", "data"))),
                Base64.getMimeDecoder().decode(CLOSED_WHILE_DECODING));
        Stream<byte[]> requests = Stream
                .of("/containerLogs/default/web/c?sinceSeconds=9223372036854775807&tailLines=1&timestamps=true",
                        "/containerLogs/default/web/c?follow=true&limitBytes=9&sinceTime=1970-01-01T00:00:07Z", "/%zz",
                        "/exec/default/web/c?%", "*", "/podProxy/default/web/80/a", "/podProxy/default/web%2F80/",
                        "/stats/summary", "/metrics/resource", "/pods", "/healthz/ping")
                .map(target -> input(Protocol.NONE,
                        EmbeddedKubelet.request(target, "Myriad-Node: node-1\r\n")
                                .getBytes(StandardCharsets.US_ASCII)));
        return Stream.concat(sessions, requests).toList();
    }
}

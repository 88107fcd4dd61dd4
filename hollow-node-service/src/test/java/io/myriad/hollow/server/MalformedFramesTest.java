package io.myriad.hollow.server;

import java.util.HexFormat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A client that breaks its protocol is disconnected, and no exception reaches the end of the pipeline, which logs it. */
class MalformedFramesTest {
    @ParameterizedTest
    @CsvSource({"SPDY_COMMAND, 8009000100000000", // an unknown version
            "SPDY_PORTS, 800300010000000e00000001000000000000deadbeef", // headers that cannot be inflated
            "SPDY_COMMAND, 8003000100ffffff", // 16 MiB of headers
            "WEB_SOCKET_COMMAND, 820100", // not masked
            "WEB_SOCKET_PORTS, 808000000000", // continues nothing
            "WEB_SOCKET_TUNNEL, 8288000000008009000100000000"})
    void closesTheConnection(EmbeddedKubelet.Protocol protocol, String frame) {
        try (EmbeddedKubelet kubelet = new EmbeddedKubelet(protocol)) {
            kubelet.send(HexFormat.of().parseHex(frame));
            assertThat(kubelet.channel.isOpen()).isFalse();
        }
    }

    @Test
    void wellFormedFramesAreAnswered() {
        try (EmbeddedKubelet kubelet = new EmbeddedKubelet(EmbeddedKubelet.Protocol.WEB_SOCKET_TUNNEL)) {
            assertThat(kubelet.send(EmbeddedKubelet.webSocket(EmbeddedKubelet.spdy("error", "data"))))
                    .contains("pod: web\n");
            assertThat(kubelet.channel.isOpen()).isTrue();
        }
    }
}

package io.myriad.apiserver.golden;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLServerSocket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Requests that go to a kubelet, here one that switches protocols and sends back each line in capitals. It answers one
 * request a connection and says so: a POST on a connection that is about to close fails.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedServer.class)
class KubeletProxyTest {
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");
    private static final String POD = "/api/v1/namespaces/kubelets/pods/p";

    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private GoldenServer server;
    private SSLServerSocket kubelet;

    @BeforeAll
    void start(GoldenServer shared) throws Exception {
        server = shared;
        kubelet = (SSLServerSocket) RecordingBackend.tls().getServerSocketFactory().createServerSocket(0, 10,
                InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
        send("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"kubelets\"}}");
        send("POST", "/api/v1/namespaces/kubelets/serviceaccounts", "{\"metadata\": {\"name\": \"default\"}}");
        send("POST", "/api/v1/nodes", "{\"metadata\": {\"name\": \"n\"}}");
        send("PATCH", "/api/v1/nodes/n/status", """
                {"status": {"addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
                 "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}""".formatted(kubelet.getLocalPort()));
        send("POST", "/api/v1/namespaces/kubelets/pods", """
                {"metadata": {"name": "p"}, "spec": {"nodeName": "n", "automountServiceAccountToken": false,
                 "containers": [{"name": "c", "image": "i"}]}}""");
    }

    @AfterAll
    void stop() throws Exception {
        kubelet.close();
    }

    private void accept() {
        while (!kubelet.isClosed()) {
            try {
                Socket client = kubelet.accept();
                Thread.ofVirtual().start(() -> answer(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void answer(Socket client) {
        try (client) {
            BufferedReader in = reader(client);
            String request = in.readLine();
            requests.add(request);
            boolean upgrade = false;
            boolean command = false;
            for (String header = in.readLine(); !header.isEmpty(); header = in.readLine()) {
                upgrade |= header.equalsIgnoreCase("Upgrade: SPDY/3.1");
                command |= header.equalsIgnoreCase("X-Stream-Protocol-Version: v4.channel.k8s.io");
                if (header.startsWith("Myriad-Node: ")) {
                    requests.add(header);
                }
            }
            OutputStream out = client.getOutputStream();
            if (request.contains("previous=true")) {
                out.write("HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Length: 8\r\n\r\nno: gone"
                        .getBytes(StandardCharsets.US_ASCII));
                return;
            }
            if (request.contains("tailLines=7")) {
                out.write("SSH-2.0-OpenSSH_10.0\r\n".getBytes(StandardCharsets.US_ASCII));
                return;
            }
            if (request.contains("follow=true")) {
                out.write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n"
                        .getBytes(StandardCharsets.US_ASCII));
                if (in.read() < 0) {
                    requests.add("the follower has gone");
                }
                return;
            }
            if (!upgrade) {
                out.write("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 5\r\n\r\nlines"
                        .getBytes(StandardCharsets.US_ASCII));
                return;
            }
            out.write("HTTP/1.1 101 Switching Protocols\r\nUpgrade: SPDY/3.1\r\nConnection: Upgrade\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
            if (command) {
                runCommand(client);
                return;
            }
            for (String line = in.readLine(); line != null && !line.equals("exit"); line = in.readLine()) {
                out.write((line.toUpperCase(java.util.Locale.ROOT) + "\n").getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException gone) {
            // The test says what it misses.
        }
    }

    /** Sends back the input in capitals, and "done" when it ends. */
    private static void runCommand(Socket client) throws IOException {
        Map<String, Integer> streams = new HashMap<>();
        EmbeddedChannel spdy = new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
        byte[] buffer = new byte[1024];
        for (int read = client.getInputStream().read(buffer); read >= 0; read = client.getInputStream().read(buffer)) {
            spdy.writeInbound(Unpooled.copiedBuffer(buffer, 0, read));
            for (Object frame = spdy.readInbound(); frame != null; frame = spdy.readInbound()) {
                if (frame instanceof SpdySynStreamFrame open) {
                    streams.put(open.headers().getAsString("streamtype"), open.streamId());
                } else if (frame instanceof SpdyDataFrame data) {
                    assertThat(data.streamId()).isEqualTo(streams.get("stdin"));
                    String text = data.content().toString(StandardCharsets.US_ASCII);
                    spdy.writeOutbound(new DefaultSpdyDataFrame(streams.get("stdout"),
                            Unpooled.copiedBuffer(text.toUpperCase(java.util.Locale.ROOT), StandardCharsets.US_ASCII))
                            .setLast(data.isLast()));
                    if (data.isLast()) {
                        spdy.writeOutbound(new DefaultSpdyDataFrame(streams.get("error"),
                                Unpooled.copiedBuffer("done", StandardCharsets.US_ASCII)).setLast(true));
                    }
                }
            }
            for (ByteBuf bytes = spdy.readOutbound(); bytes != null; bytes = spdy.readOutbound()) {
                client.getOutputStream().write(ByteBufUtil.getBytes(bytes));
            }
        }
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
    }

    private GoldenClient.Answer send(String method, String target, String body) throws Exception {
        Map<String, String> headers = method.equals("PATCH")
                ? Map.of("Content-Type", "application/merge-patch+json")
                : JSON;
        return server.client().send(method, target, headers, body.getBytes(StandardCharsets.UTF_8));
    }

    private Socket upgrade(String target) throws IOException {
        Socket client = server.adminTls().getSocketFactory().createSocket("127.0.0.1", server.url().getPort());
        client.setSoTimeout(20_000);
        client.getOutputStream().write(("POST " + target + " HTTP/1.1\r\nHost: api\r\nConnection: Upgrade\r\n"
                + "Upgrade: SPDY/3.1\r\nContent-Length: 0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    @Test
    void whatRunsInAContainerIsAConversation() throws Exception {
        try (Socket client = upgrade(POD + "/exec?command=cat&command=a%20b&stdin=true&stdout=true&stderr=false")) {
            BufferedReader in = reader(client);
            assertThat(in.readLine()).contains("101");
            for (String header = in.readLine(); !header.isEmpty(); header = in.readLine()) {
                assertThat(header).doesNotContainIgnoringCase("Content-Length");
            }
            for (String word : List.of("one", "two", "three")) {
                client.getOutputStream().write((word + "\n").getBytes(StandardCharsets.US_ASCII));
                assertThat(in.readLine()).isEqualTo(word.toUpperCase(java.util.Locale.ROOT));
            }
            client.getOutputStream().write("exit\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(in.readLine()).isNull();
        }
        assertThat(requests).anySatisfy(request -> assertThat(request).startsWith("POST /exec/kubelets/p/c?")
                .contains("input=1", "output=1", "command=cat&command=a%20b").doesNotContain("error=1"));
    }

    @Test
    void portsAreForwarded() throws Exception {
        try (Socket client = upgrade(POD + "/portforward")) {
            assertThat(reader(client).readLine()).contains("101");
        }
        assertThat(requests).contains("POST /portForward/kubelets/p HTTP/1.1");
    }

    @Test
    void aPlainRequestIsToldToSwitch() throws Exception {
        GoldenClient.Answer answer = send("POST", POD + "/exec?command=ls", "");

        assertThat(answer.code()).isEqualTo(400);
        assertThat(new String(answer.body(), StandardCharsets.UTF_8)).contains("Upgrade request required");
    }

    @Test
    void logsArePassedOn() throws Exception {
        GoldenClient.Answer logs = server.client().send("GET", POD + "/log?tailLines=1", Map.of(), null);

        assertThat(new String(logs.body(), StandardCharsets.UTF_8)).isEqualTo("lines");
        assertThat(requests).contains("GET /containerLogs/kubelets/p/c?tailLines=1 HTTP/1.1");
    }

    @Test
    void theProxyOfARealNodeDoesNotLeadToTheLoopback() throws Exception {
        GoldenClient.Answer answer = server.client().send("GET", "/api/v1/nodes/n/proxy/configz", Map.of(), null);

        assertThat(answer.code()).isEqualTo(400);
        assertThat(new String(answer.body(), StandardCharsets.UTF_8)).contains("address not allowed");
        assertThat(requests).noneMatch(request -> request.contains("configz"));
    }

    /** An unmasked frame, a reserved opcode, and a continuation without a beginning. */
    @ParameterizedTest
    @ValueSource(strings = {"820100", "8b8000000000", "808000000000"})
    void aMalformedFrameClosesTheWebSocket(String frame) throws Exception {
        try (Socket client = webSocket("/exec?command=cat&stdin=true",
                "Sec-WebSocket-Protocol: v5.channel.k8s.io\r\n")) {
            assertThat(RecordingBackend.head(client.getInputStream()).getFirst()).contains("101");
            client.getOutputStream().write(HexFormat.of().parseHex(frame));

            // A close frame with the code 1002, protocol error, and then the end of the connection.
            assertThat(HexFormat.of().formatHex(client.getInputStream().readAllBytes())).matches("(820101)?88..03ea.*");
        }
    }

    /** An empty message, what the kubelet says, and the end. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"'',8200 82056c696e6573 8802", "binary.k8s.io,8200 82056c696e6573 8802",
            "base64.binary.k8s.io,8100 810862476c755a584d3d 8802"})
    void logsAreReadThroughWebSockets(String protocol, String frames) throws Exception {
        String offered = protocol.isEmpty() ? "" : "Sec-WebSocket-Protocol: unknown, " + protocol + "\r\n";
        try (Socket client = webSocket("/log", offered)) {
            String answer = new String(client.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            int end = answer.indexOf("\r\n\r\n") + 4;
            assertThat(answer).startsWith("HTTP/1.1 101 ");
            assertThat(HexFormat.of().formatHex(answer.substring(end).getBytes(StandardCharsets.ISO_8859_1)))
                    .startsWith(frames.replace(" ", ""));
        }
        try (Socket client = webSocket("/log", "Sec-WebSocket-Protocol: unknown\r\n")) {
            assertThat(reader(client).readLine()).contains("403");
        }
    }

    /** What kubelets before v1.36 do not know: a command whose input ends, and a port behind a WebSocket. */
    @ParameterizedTest(name = "{1}")
    @CsvSource({
            "/exec?command=cat&stdin=true&stderr=false,v5.channel.k8s.io,00616263 ff00,8201 01 8204 01414243 8205 03646f6e65 8802",
            "/portforward,SPDY/3.1+portforward.k8s.io,6162630a  657869740a,8204 4142430a 8802"})
    void olderKubeletsAreSpokenToInSpdy(String target, String protocol, String said, String heard) throws Exception {
        try (Socket client = webSocket(target, "Sec-WebSocket-Protocol: " + protocol + "\r\n")) {
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) client.getInputStream().read());
            }
            assertThat(head).startsWith("HTTP/1.1 101 ").containsIgnoringCase(
                    "Sec-WebSocket-Protocol: " + protocol + "\r\n");
            for (String message : said.split(" ", -1)) {
                byte[] bytes = HexFormat.of().parseHex(message);
                client.getOutputStream().write(new byte[]{(byte) 0x82, (byte) (0x80 | bytes.length), 0, 0, 0, 0});
                client.getOutputStream().write(bytes);
            }
            assertThat(HexFormat.of().formatHex(client.getInputStream().readAllBytes())).startsWith(
                    heard.replace(" ", ""));
        }
    }

    private Socket webSocket(String target, String header) throws IOException {
        Socket client = server.adminTls().getSocketFactory().createSocket("127.0.0.1", server.url().getPort());
        client.setSoTimeout(20_000);
        client.getOutputStream().write(("GET " + POD + target + " HTTP/1.1\r\nHost: api\r\nConnection: Upgrade\r\n"
                + "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: a2V5\r\n" + header + "\r\n")
                .getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    @Test
    void clientsAreToldWhyThereIsNoLog() throws Exception {
        GoldenClient.Answer refused = server.client().send("GET", POD + "/log?previous=true", Map.of(), null);
        GoldenClient.Answer invalid = server.client().send("GET", POD + "/log?tailLines=-1", Map.of(), null);

        assertThat(refused.code()).isEqualTo(400);
        assertThat(new String(refused.body(), StandardCharsets.UTF_8)).contains("\"message\":\"no: gone\"",
                "\"reason\":\"BadRequest\"");
        assertThat(invalid.code()).isEqualTo(422);
        assertThat(new String(invalid.body(), StandardCharsets.UTF_8)).contains(
                "PodLogOptions \\\"p\\\" is invalid: tailLines: Invalid value: -1: must be greater than or equal to 0");
    }

    @Test
    void aServerThatIsNoKubeletIsNamed() throws Exception {
        GoldenClient.Answer answer = server.client().send("GET", POD + "/log?tailLines=7", Map.of(), null);

        assertThat(new String(answer.body(), StandardCharsets.UTF_8)).contains("SSH");
        assertThat(answer.code()).isEqualTo(500);
    }

    @Test
    void aLogThatSaysNothingIsLeftWithItsClient() throws Exception {
        try (Socket client = server.adminTls().getSocketFactory().createSocket("127.0.0.1", server.url().getPort())) {
            client.setSoTimeout(20_000);
            client.getOutputStream().write(("GET " + POD + "/log?follow=true HTTP/1.1\r\nHost: api\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            assertThat(reader(client).readLine()).contains("200");
        }
        Await.until("the kubelet hears of it", Duration.ofSeconds(20),
                () -> requests.contains("the follower has gone"));
    }

    @Test
    void simulatedNodesShareAServer() throws Exception {
        send("POST", "/api/v1/nodes", "{\"metadata\": {\"name\": \"t\"}}");
        send("PATCH", "/api/v1/nodes/t/status", """
                {"status": {"nodeInfo": {"containerRuntimeVersion": "hollow://1"},
                 "addresses": [{"type": "InternalIP", "address": "192.0.2.1"}, {"type": "Hostname", "address": "t"},
                  {"type": "InternalDNS", "address": "127.0.0.1"}],
                 "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}""".formatted(kubelet.getLocalPort()));
        send("POST", "/api/v1/namespaces/kubelets/pods", """
                {"metadata": {"name": "q"}, "spec": {"nodeName": "t", "automountServiceAccountToken": false,
                 "containers": [{"name": "c", "image": "i", "ports": [{"containerPort": 81}]}]}}""");

        for (String target : List.of("/api/v1/nodes/t/proxy/metrics/resource",
                "/api/v1/nodes/t:10250/proxy/metrics", "/api/v1/nodes/https:t:10250/proxy/metrics/cadvisor",
                "/api/v1/nodes/t:" + kubelet.getLocalPort() + "/proxy/stats/summary",
                "/api/v1/namespaces/kubelets/pods/q/log", "/api/v1/namespaces/kubelets/pods/q/proxy/a%20b?c=d")) {
            assertThat(new String(server.client().send("GET", target, Map.of(), null).body(), StandardCharsets.UTF_8))
                    .isEqualTo("lines");
        }
        assertThat(requests).contains("Myriad-Node: t", "GET /metrics/resource HTTP/1.1", "GET /stats/summary HTTP/1.1",
                "GET /containerLogs/kubelets/q/c HTTP/1.1", "GET /podProxy/kubelets/q/81/a%20b?c=d HTTP/1.1");
    }

    /** The status names the test's kubelet, which stands for a real machine, until the Lease does. */
    @Test
    void theStatusOfAMarkedNodeIsNotDialed() throws Exception {
        send("POST", "/api/v1/nodes",
                """
                        {"metadata": {"name": "imported", "annotations": {"kwok.x-k8s.io/node": "fake"}},
                         "status": {"nodeInfo": {"containerRuntimeVersion": "containerd://2"},
                          "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}, {"type": "InternalDNS", "address": "127.0.0.1"}],
                          "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}"""
                        .formatted(kubelet.getLocalPort()));
        send("POST", "/api/v1/namespaces/kubelets/pods", """
                {"metadata": {"name": "i"}, "spec": {"nodeName": "imported", "automountServiceAccountToken": false,
                 "containers": [{"name": "c", "image": "i"}]}}""");
        awaitLog("no simulator runs this node yet");

        String leases = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
        send("POST", leases,
                """
                        {"metadata": {"name": "imported"}, "spec": {"leaseDurationSeconds": 40, "renewTime": "2020-01-01T00:00:00.000000Z"}}""");
        awaitLog("no simulator runs this node yet");
        send("PATCH", leases + "/imported", "{\"metadata\": {\"annotations\": {\"myriad.io/simulator\": \"node-*\"}}}");
        awaitLog("serves no requests");
        assertThat(requests).doesNotContain("Myriad-Node: imported");

        send("PATCH", "/api/v1/nodes/imported/status",
                "{\"status\": {\"addresses\": null, \"daemonEndpoints\": null}}");
        send("PATCH", leases + "/imported", """
                {"metadata": {"annotations": {"myriad.io/kubelet-endpoint": "127.0.0.1:%d"}}}"""
                .formatted(kubelet.getLocalPort()));
        awaitLog("lines");
        send("PATCH", "/api/v1/nodes/imported",
                "{\"metadata\": {\"annotations\": {\"myriad.io/fail\": \"unreachable\"}}}");
        awaitLog("error dialing backend imported: the node is down");
    }

    private void awaitLog(String text) throws Exception {
        Await.until(text, Duration.ofSeconds(20), () -> new String(
                server.client().send("GET", "/api/v1/namespaces/kubelets/pods/i/log", Map.of(), null).body(),
                StandardCharsets.UTF_8).contains(text));
    }

    /** Whatever the namespace is called. */
    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
    void podsGetEveryMethod(String method) throws Exception {
        String namespace = "proxy-" + method.toLowerCase(java.util.Locale.ROOT);
        send("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"" + namespace + "\"}}");
        send("POST", "/api/v1/namespaces/" + namespace + "/serviceaccounts", "{\"metadata\": {\"name\": \"default\"}}");
        send("POST", "/api/v1/nodes", """
                {"metadata": {"name": "%s"}}""".formatted(namespace));
        send("PATCH", "/api/v1/nodes/" + namespace + "/status", """
                {"status": {"nodeInfo": {"containerRuntimeVersion": "hollow://1"},
                 "addresses": [{"type": "InternalDNS", "address": "127.0.0.1"}],
                 "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}""".formatted(kubelet.getLocalPort()));
        send("POST", "/api/v1/namespaces/" + namespace + "/pods", """
                {"metadata": {"name": "p"}, "spec": {"nodeName": "%s", "automountServiceAccountToken": false,
                 "containers": [{"name": "c", "image": "i"}]}}""".formatted(namespace));
        String pod = "/api/v1/namespaces/" + namespace + "/pods/p/proxy";

        assertThat(server.client().send(method, pod + "/proxy?a=b", Map.of(), null).code()).isEqualTo(200);
        assertThat(requests).contains(method + " /podProxy/" + namespace + "/p/80/proxy?a=b HTTP/1.1");
        assertThat(server.client().send(method, pod + "?a=b", Map.of(), null).code())
                .isEqualTo(List.of("GET", "HEAD").contains(method) ? 301 : 200);
    }

    @Test
    void podsOutsideOfTheClusterAreNotReached() throws Exception {
        send("PATCH", POD + "/status",
                "{\"status\": {\"podIP\": \"127.0.0.1\", \"podIPs\": [{\"ip\": \"127.0.0.1\"}]}}");

        GoldenClient.Answer answer = server.client().send("GET", "/api/v1/namespaces/kubelets/pods/p:1/proxy/",
                Map.of(),
                null);

        assertThat(answer.code()).isEqualTo(400);
        assertThat(new String(answer.body(), StandardCharsets.UTF_8)).contains("address not allowed");
    }
}

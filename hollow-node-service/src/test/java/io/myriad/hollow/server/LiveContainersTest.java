package io.myriad.hollow.server;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** What sessions leave in a container, and how they end it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class LiveContainersTest {
    private static final String CHANNELS = "v5.channel.k8s.io";

    private final BlockingQueue<String> exits = new LinkedBlockingQueue<>();
    private TestKubelets kubelets;
    private int uid;

    /** A WebSocket client that collects the output and the status of its session. */
    private final class Client implements WebSocket.Listener {
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final CompletableFuture<Integer> closed = new CompletableFuture<>();
        private final WebSocket socket;

        Client(String target, String protocol) throws Exception {
            socket = kubelets.client.newWebSocketBuilder().subprotocols(protocol)
                    .buildAsync(URI.create("wss://127.0.0.1:" + kubelets.server.port() + target), this)
                    .get(20, TimeUnit.SECONDS);
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            received.write(bytes, 1, bytes.length - 1);
            from.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            closed.complete(code);
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            closed.completeExceptionally(error);
        }

        Client send(String input) throws Exception {
            return send(0, input);
        }

        private Client send(int stream, String text) throws Exception {
            socket.sendBinary(ByteBuffer.wrap(((char) stream + text).getBytes(StandardCharsets.ISO_8859_1)), true)
                    .get(20, TimeUnit.SECONDS);
            return this;
        }

        Client endInput() throws Exception {
            return send(255, "\0");
        }

        Client close() throws Exception {
            socket.sendClose(WebSocket.NORMAL_CLOSURE, "").get(20, TimeUnit.SECONDS);
            return this;
        }

        /** Waits for the server's close frame, and returns everything that came before it. */
        String output() throws Exception {
            assertThat(closed.get(20, TimeUnit.SECONDS)).isEqualTo(WebSocket.NORMAL_CLOSURE);
            return received.toString(StandardCharsets.UTF_8).replace("{\"metadata\":{},\"status\":\"Success\"}", "");
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        kubelets = new TestKubelets(directory);
        kubelets.server.onContainerExit((node, pod, container, code) -> exits.add(container + " " + code));
    }

    @AfterAll
    void stop() {
        kubelets.close();
    }

    @AfterEach
    void deletingThePodFreesItsMemory() {
        kubelets.delete("box");
        uid++;

        Await.until("the files are freed", () -> fileBytes() == 0);
        assertThat(exits).isEmpty();
    }

    private double fileBytes() {
        return kubelets.registry.get("hollow_kubelet_file_bytes").gauge().value();
    }

    private void runPod(String script, String fields, int restartCount) {
        kubelets.put(
                """
                        {"metadata": {"name": "box", "namespace": "default", "uid": "%d"},
                         "spec": {"nodeName": "node-1", "volumes": [{"name": "v", "emptyDir": {}}], "containers": [{"name": "c", %s
                          "command": ["sh", "-c", "%s"], "volumeMounts": [{"name": "v", "mountPath": "/data"}]}]},
                         "status": {"containerStatuses": [{"name": "c", "restartCount": %d,
                          "state": {"running": {"startedAt": "%s"}}}]}}"""
                        .formatted(uid, fields, script, restartCount, kubelets.now));
    }

    private Client exec(String script) throws Exception {
        return new Client("/exec/default/box/c?input=1&output=1&error=1&command=sh&command=-c&command="
                + URLEncoder.encode(script, StandardCharsets.UTF_8), CHANNELS);
    }

    private Client attach() throws Exception {
        return new Client("/attach/default/box/c?input=1&output=1&error=1", CHANNELS);
    }

    @Test
    void aRestartKeepsOnlyTheVolumesAndEndsTheSessions() throws Exception {
        runPod("sleep 900", "", 0);
        exec("echo a > /tmp/f; echo b > /data/f").output();
        assertThat(exec("cat /tmp/f /data/f").output()).isEqualTo("a\nb\n");
        double before = fileBytes();
        Client sleeper = exec("sleep 900");

        runPod("sleep 900", "", 1);

        assertThat(sleeper.output()).contains("exit status 137");
        assertThat(exec("cat /data/f; ls /tmp").output()).isEqualTo("b\n");
        Await.until("the container's files are freed", () -> fileBytes() < before);
    }

    @Test
    void aFullContainerRefusesWritesUntilFilesAreRemoved() throws Exception {
        runPod("sleep 900", "", 0);

        assertThat(exec("x=a; for i in $(seq 19); do x=$x$x; done; echo $x > /data/f; "
                + "while cat /data/f >> /tmp/f; do :; done").output())
                .isEqualTo("cat: write error: No space left on device\n");

        assertThat(fileBytes()).isLessThan(WrittenFiles.BYTES_MAX + (1 << 20));
        assertThat(exec("rm /tmp/f; cat /data/f > /tmp/f").output()).isEmpty();
        assertThat(fileBytes()).isLessThan(2 << 20);
    }

    @Test
    void anUploadThatEndsWithACloseFrameIsComplete() throws Exception {
        runPod("sleep 900", "", 0);
        Client upload = exec("cat - > /tmp/f && echo $?");
        for (int i = 0; i < 20; i++) {
            upload.send("a".repeat(50_000));
        }

        assertThat(upload.close().output()).isEqualTo("0\n");
        assertThat(exec("wc -c < /tmp/f").output()).isEqualTo("1000000\n");
    }

    @ParameterizedTest
    @CsvSource({"/exec/default/box/c?command=sleep&command=900&output=1,v4.channel.k8s.io",
            "/attach/default/box/c?output=1,v5.channel.k8s.io", "/portForward/default/box?port=80,v4.channel.k8s.io"})
    void aCloseFrameIsAnswered(String target, String protocol) throws Exception {
        runPod("sleep 900", "", 0);

        assertThat(new Client(target, protocol).close().closed.get(20, TimeUnit.SECONDS))
                .isEqualTo(WebSocket.NORMAL_CLOSURE);
    }

    @Test
    void anAttachedClientFeedsTheCommandAndItsLog() throws Exception {
        runPod("echo before; cat; exit 4", "\"stdin\": true, \"stdinOnce\": true,", 0);

        assertThat(attach().send("exit 1\n").endInput().output()).isEqualTo("exit 1\n");

        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("c 4");
        assertThat(kubelets.get("/containerLogs/default/box/c").body()).isEqualTo("before\nexit 1\n");
    }

    @Test
    void aDisconnectClosesTheStdinOfAContainerWithStdinOnce() throws Exception {
        runPod("cat > /tmp/f; exit 5", "\"stdin\": true, \"stdinOnce\": true,", 0);

        attach().socket.abort();

        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("c 5");
    }

    @Test
    void otherContainersOutliveTheirClients() throws Exception {
        runPod("sh", "\"stdin\": true,", 0);

        assertThat(attach().send("echo a > /tmp/f\n").endInput().output()).isEmpty();
        assertThat(attach().send("cat /tmp/f; exit 6\n").output()).isEqualTo("a\n");

        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("c 6");
    }

    @Test
    void processOneReceivesOnlyTheSignalsThatItHandles() throws Exception {
        runPod("sleep 900", "", 0);
        assertThat(exec("kill 1; kill -9 1").output()).isEmpty();

        runPod("trap 'exit 3' TERM; sleep 900 & wait", "", 1);
        exec("kill -9 1").output();
        exec("kill 1");

        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("c 3");
    }

    @Test
    void aCommandThatWaitsForAFileEndsWhenASessionWritesIt() throws Exception {
        runPod("until [ -f /data/go ]; do sleep 1; done; exit 7", "", 0);

        exec("touch /data/go").output();

        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("c 7");
    }
}

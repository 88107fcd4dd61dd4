package io.myriad.store.grpc;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** The server as gRPC's own client sees it. */
class GrpcServerTest {

    private final EchoServer server = new EchoServer();
    private final ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port()).usePlaintext()
            .maxInboundMessageSize(1 << 30).build();

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.close();
    }

    private byte[] call(MethodDescriptor<byte[], byte[]> method, byte[] request) {
        return ClientCalls.blockingUnaryCall(channel, method, patient(), request);
    }

    private static CallOptions patient() {
        return CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS);
    }

    private Status failure(MethodDescriptor<byte[], byte[]> method, CallOptions options, byte[] request) {
        return catchThrowableOfType(StatusRuntimeException.class,
                () -> ClientCalls.blockingUnaryCall(channel, method, options, request)).getStatus();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Within a frame, over several, over the window of a stream, and over that of the connection. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16_384, 100_000, 4 << 20})
    void messagesOfAllSizes(int size) {
        byte[] request = new byte[size];
        new Random(size).nextBytes(request);
        assertThat(call(EchoServer.ONE, request)).isEqualTo(request);
        assertThat(call(EchoServer.AWAY, request)).isEqualTo(request);
    }

    @Test
    void errorsSayWhatIsWrongAndWhatWasAdded() {
        Metadata added = new Metadata();
        added.put(EchoServer.TEXT, "some text");
        added.put(EchoServer.BINARY, new byte[]{0, -1, 7});
        StatusRuntimeException failure = catchThrowableOfType(StatusRuntimeException.class,
                () -> ClientCalls.blockingUnaryCall(
                        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(added)),
                        EchoServer.FAIL, patient(), bytes("a")));
        assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(failure.getStatus().getDescription()).isEqualTo(EchoServer.PROBLEM);
        assertThat(failure.getTrailers()).isNotNull();
        assertThat(failure.getTrailers().get(EchoServer.TEXT)).isEqualTo("some text");
        assertThat(failure.getTrailers().get(EchoServer.BINARY)).containsExactly(0, -1, 7);
    }

    @Test
    void methodsThatAreNotThere() {
        MethodDescriptor<byte[], byte[]> unknown = EchoServer.ONE.toBuilder().setFullMethodName("test.Echo/None")
                .build();
        assertThat(failure(unknown, patient(), bytes("a")).getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
        assertThat(call(EchoServer.ONE, bytes("a"))).isEqualTo(bytes("a"));
    }

    /** Remembers what a stream answers. */
    private static final class Answers implements StreamObserver<byte[]> {
        private final LinkedBlockingQueue<String> messages = new LinkedBlockingQueue<>();
        private final CompletableFuture<Void> end = new CompletableFuture<>();

        @Override
        public void onNext(byte[] message) {
            messages.add(new String(message, StandardCharsets.UTF_8));
        }

        @Override
        public void onError(Throwable error) {
            end.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {
            end.complete(null);
        }
    }

    @Test
    void clientsThatStream() {
        Answers answers = new Answers();
        StreamObserver<byte[]> requests = ClientCalls.asyncClientStreamingCall(
                channel.newCall(EchoServer.JOIN, patient()), answers);
        for (int i = 0; i < 1000; i++) {
            requests.onNext(bytes("" + i % 10));
        }
        requests.onCompleted();
        answers.end.join();
        assertThat(answers.messages).containsExactly("0;1;2;3;4;5;6;7;8;9;".repeat(100));
    }

    @Test
    void streamsBothWays() throws Exception {
        Answers answers = new Answers();
        StreamObserver<byte[]> requests = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(EchoServer.CHAT, patient()), answers);
        for (String each : List.of("a", "", "b".repeat(50_000))) {
            requests.onNext(bytes(each));
            assertThat(answers.messages.poll(20, TimeUnit.SECONDS)).isEqualTo(each);
        }
        requests.onCompleted();
        answers.end.join();
    }

    /** A call that is read by hand. */
    private static final class Reader extends ClientCall.Listener<byte[]> {
        private final LinkedBlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
        private final CompletableFuture<Status> end = new CompletableFuture<>();

        @Override
        public void onMessage(byte[] message) {
            messages.add(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status);
        }
    }

    @Test
    void whoReadsSlowlyIsSentNoMoreThanHeTakes() throws Exception {
        ClientCall<byte[], byte[]> call = channel.newCall(EchoServer.BLOCKWISE, patient());
        Reader reader = new Reader();
        call.start(reader, new Metadata());
        call.sendMessage(new byte[0]);
        call.halfClose();
        call.request(1);
        assertThat(reader.messages.poll(20, TimeUnit.SECONDS)).hasSize(EchoServer.BLOCK.length);
        // Whenever it stops, what was sent is what the client took, its window, and a block that waits.
        assertThat(server.pauses.poll(20, TimeUnit.SECONDS)).isLessThan(10);
        assertThat(reader.end).isNotDone();
        call.request(EchoServer.BLOCKS);
        assertThat(reader.end.get(20, TimeUnit.SECONDS).getCode()).isEqualTo(Status.Code.OK);
        assertThat(reader.messages).hasSize(EchoServer.BLOCKS - 1);
    }

    @Test
    void largeAnswersArriveAsAWhole() {
        assertThat(call(EchoServer.HUGE, new byte[0])).hasSize(EchoServer.BLOCKS * EchoServer.BLOCK.length);
        assertThat(server.memory.metric().usedDirectMemory()).isLessThan(16L << 20);
    }

    @Test
    void whoGoesIsMissed() throws Exception {
        ClientCall<byte[], byte[]> call = channel.newCall(EchoServer.WAIT, CallOptions.DEFAULT);
        call.start(new Reader(), new Metadata());
        call.sendMessage(new byte[0]);
        call.halfClose();
        // An answer to another call: the server has seen this one.
        call(EchoServer.ONE, new byte[0]);
        call.cancel("enough", null);
        assertThat(server.cancelled.poll(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void compressedRequests() {
        byte[] request = new byte[EchoServer.MAX_MESSAGE_BYTES];
        assertThat(ClientCalls.blockingUnaryCall(channel, EchoServer.ONE, patient().withCompression("gzip"), request))
                .isEqualTo(request);
        Status status = failure(EchoServer.ONE, patient().withCompression("gzip"), new byte[request.length + 1]);
        assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(status.getDescription()).contains("after decompression larger than max");
    }

    @Test
    void requestsThatAreTooLarge() {
        Status status = failure(EchoServer.ONE, patient(), new byte[EchoServer.MAX_MESSAGE_BYTES + 1]);
        assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(status.getDescription())
                .isEqualTo("grpc: received message larger than max (4194305 vs. 4194304)");
        assertThat(call(EchoServer.ONE, bytes("a"))).isEqualTo(bytes("a"));
    }

    @Test
    void callsUnderWayEndBeforeTheConnectionDoes() throws Exception {
        Answers answers = new Answers();
        StreamObserver<byte[]> requests = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(EchoServer.CHAT, patient()), answers);
        requests.onNext(bytes("a"));
        assertThat(answers.messages.poll(20, TimeUnit.SECONDS)).isEqualTo("a");
        Future<?> left = server.leave();
        requests.onNext(bytes("b"));
        assertThat(answers.messages.poll(20, TimeUnit.SECONDS)).isEqualTo("b");
        assertThat(left.isDone()).isFalse();
        requests.onCompleted();
        answers.end.get(20, TimeUnit.SECONDS);
        assertThat(left.await(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aShutdownWaitsForRequestsButNotForStreams() throws Exception {
        try (EchoServer stopping = new EchoServer(0)) {
            ManagedChannel writer = NettyChannelBuilder.forAddress("127.0.0.1", stopping.port()).usePlaintext().build();
            ManagedChannel watcher = NettyChannelBuilder.forAddress("127.0.0.1", stopping.port()).usePlaintext()
                    .build();
            try {
                Answers response = new Answers();
                StreamObserver<byte[]> request = ClientCalls
                        .asyncClientStreamingCall(writer.newCall(EchoServer.JOIN, CallOptions.DEFAULT), response);
                Answers besideRequest = openStream(writer);
                Answers alone = openStream(watcher);

                Future<?> closed = stopping.leave();
                assertThat(alone.end).failsWithin(20, TimeUnit.SECONDS);
                request.onNext(bytes("a"));
                request.onCompleted();

                response.end.get(20, TimeUnit.SECONDS);
                assertThat(response.messages).containsExactly("a;");
                assertThat(closed.await(20, TimeUnit.SECONDS)).isTrue();
                assertThat(List.of(alone, besideRequest)).allSatisfy(stream -> assertThat(stream.end)
                        .failsWithin(20, TimeUnit.SECONDS).withThrowableThat().withMessageContaining("UNAVAILABLE"));
            } finally {
                writer.shutdownNow();
                watcher.shutdownNow();
            }
        }
    }

    /** Returns when the server has seen the stream, and so all earlier calls of the channel. */
    private static Answers openStream(ManagedChannel channel) throws InterruptedException {
        Answers answers = new Answers();
        ClientCalls.asyncBidiStreamingCall(channel.newCall(EchoServer.CHAT, CallOptions.DEFAULT), answers)
                .onNext(bytes("open"));
        assertThat(answers.messages.poll(20, TimeUnit.SECONDS)).isEqualTo("open");
        return answers;
    }

    @Test
    void manyCallsAtATime() throws Exception {
        List<java.util.concurrent.Future<byte[]>> answers = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            answers.add(ClientCalls.futureUnaryCall(
                    channel.newCall(i % 2 == 0 ? EchoServer.ONE : EchoServer.AWAY, patient()), bytes("request " + i)));
        }
        for (int i = 0; i < answers.size(); i++) {
            assertThat(answers.get(i).get(20, TimeUnit.SECONDS)).isEqualTo(bytes("request " + i));
        }
        Iterator<byte[]> blocks = ClientCalls.blockingServerStreamingCall(channel, EchoServer.BLOCKWISE, patient(),
                new byte[0]);
        assertThat(blocks).toIterable().hasSize(EchoServer.BLOCKS);
    }
}

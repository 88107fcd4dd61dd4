package io.myriad.store.grpc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;

import io.myriad.store.wire.WireMessage;

/** A server with one method of each kind, which repeat what they hear, and some that do not. */
final class EchoServer implements AutoCloseable {

    private static final MethodDescriptor.Marshaller<byte[]> BYTES = new Bytes();
    private static final MethodDescriptor.Marshaller<byte[]> BLOCKS_OF_ONE = new Blocks();
    private static final Context.Key<Metadata> ADDED = Context.key("added");

    static final int MAX_MESSAGE_BYTES = 4 << 20;
    static final int WINDOW_BYTES = 1 << 20;
    static final Metadata.Key<String> TEXT = Metadata.Key.of("text", Metadata.ASCII_STRING_MARSHALLER);
    static final Metadata.Key<byte[]> BINARY = Metadata.Key.of("binary-bin", Metadata.BINARY_BYTE_MARSHALLER);
    static final String PROBLEM = "100 % zu groß\nfür uns";
    static final byte[] BLOCK = new byte[1 << 20];
    /** Blocks of the answer of {@link #HUGE}. */
    static final int BLOCKS = 64;

    static final MethodDescriptor<byte[], byte[]> ONE = method("One", MethodType.UNARY);
    /** Answers from another thread. */
    static final MethodDescriptor<byte[], byte[]> AWAY = method("Away", MethodType.UNARY);
    /** Fails with {@link #PROBLEM}, and with what the caller added to the call. */
    static final MethodDescriptor<byte[], byte[]> FAIL = method("Fail", MethodType.UNARY);
    /** Answers nothing; {@link #cancelled} hears of its end. */
    static final MethodDescriptor<byte[], byte[]> WAIT = method("Wait", MethodType.UNARY);
    static final MethodDescriptor<byte[], byte[]> HUGE = method("Huge", MethodType.UNARY);
    static final MethodDescriptor<byte[], byte[]> JOIN = method("Join", MethodType.CLIENT_STREAMING);
    static final MethodDescriptor<byte[], byte[]> CHAT = method("Chat", MethodType.BIDI_STREAMING);
    /** Sends {@link #BLOCKS} blocks, as fast as they are taken. */
    static final MethodDescriptor<byte[], byte[]> BLOCKWISE = method("Blockwise", MethodType.SERVER_STREAMING);

    /** Whether the context of each cancelled call was cancelled as well. */
    final LinkedBlockingQueue<Boolean> cancelled = new LinkedBlockingQueue<>();
    /** What {@link #BLOCKWISE} had sent each time that it was not ready. */
    final LinkedBlockingQueue<Integer> pauses = new LinkedBlockingQueue<>();
    final PooledByteBufAllocator memory = new PooledByteBufAllocator(true);

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Channel channel;

    EchoServer() {
        this(20_000);
    }

    EchoServer(long graceMillis) {
        ServerServiceDefinition service = ServerServiceDefinition.builder("test.Echo")
                .addMethod(ONE, ServerCalls.asyncUnaryCall(EchoServer::answer))
                .addMethod(AWAY, ServerCalls.asyncUnaryCall(
                        (request, responses) -> Thread.ofVirtual().start(() -> answer(request, responses))))
                .addMethod(FAIL, ServerCalls.asyncUnaryCall((request, responses) -> responses.onError(
                        Status.NOT_FOUND.withDescription(PROBLEM).asException(ADDED.get()))))
                .addMethod(WAIT,
                        ServerCalls.asyncUnaryCall((request, responses) -> ((ServerCallStreamObserver<?>) responses)
                                .setOnCancelHandler(() -> cancelled.add(Context.current().isCancelled()))))
                .addMethod(HUGE.toBuilder(BYTES, BLOCKS_OF_ONE).build(),
                        ServerCalls.asyncUnaryCall(EchoServer::answer))
                .addMethod(JOIN, ServerCalls.asyncClientStreamingCall(EchoServer::join))
                .addMethod(CHAT, ServerCalls.asyncBidiStreamingCall(EchoServer::chat))
                .addMethod(BLOCKWISE, ServerCalls.asyncServerStreamingCall(this::blockwise)).build();
        GrpcServer server = new GrpcServer(List.of(ServerInterceptors.intercept(service, new Added())),
                new GrpcSettings(MAX_MESSAGE_BYTES, 8192, WINDOW_BYTES, 100, 100, 30, 5000, graceMillis, 60_000),
                new ServerStreamTracer.Factory() {
                    @Override
                    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                        return new ServerStreamTracer() {};
                    }
                });
        channel = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.ALLOCATOR, memory).childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        connections.add(connection);
                        connection.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                            @Override
                            public void channelActive(ChannelHandlerContext context) {
                                server.addAfter(context);
                            }
                        });
                    }
                }).bind(InetAddress.getLoopbackAddress(), 0).syncUninterruptibly().channel();
    }

    /** Lets methods see what was added to a call. */
    private static final class Added implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
                ServerCallHandler<Q, A> next) {
            return io.grpc.Contexts.interceptCall(Context.current().withValue(ADDED, headers), call, headers, next);
        }
    }

    static void answer(byte[] request, StreamObserver<byte[]> responses) {
        responses.onNext(request);
        responses.onCompleted();
    }

    private static StreamObserver<byte[]> join(StreamObserver<byte[]> responses) {
        StringBuilder all = new StringBuilder();
        return observer(request -> all.append(new String(request, StandardCharsets.UTF_8)).append(';'),
                () -> answer(all.toString().getBytes(StandardCharsets.UTF_8), responses));
    }

    static StreamObserver<byte[]> chat(StreamObserver<byte[]> responses) {
        ((ServerCallStreamObserver<byte[]>) responses).setOnCancelHandler(() -> {});
        return observer(responses::onNext, responses::onCompleted);
    }

    private static StreamObserver<byte[]> observer(java.util.function.Consumer<byte[]> next, Runnable completed) {
        return new StreamObserver<>() {
            @Override
            public void onNext(byte[] request) {
                next.accept(request);
            }

            @Override
            public void onError(Throwable error) {}

            @Override
            public void onCompleted() {
                completed.run();
            }
        };
    }

    private void blockwise(byte[] request, StreamObserver<byte[]> observer) {
        ServerCallStreamObserver<byte[]> responses = (ServerCallStreamObserver<byte[]>) observer;
        AtomicInteger sent = new AtomicInteger();
        responses.setOnCancelHandler(() -> {});
        responses.setOnReadyHandler(() -> {
            while (sent.get() < BLOCKS && responses.isReady()) {
                responses.onNext(BLOCK);
                if (sent.incrementAndGet() == BLOCKS) {
                    responses.onCompleted();
                }
            }
            pauses.add(sent.get());
        });
    }

    int port() {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /** Closes the connections as a server does that ends. */
    Future<?> leave() {
        return connections.close();
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private static MethodDescriptor<byte[], byte[]> method(String name, MethodType type) {
        return MethodDescriptor.newBuilder(BYTES, BYTES).setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName("test.Echo", name)).build();
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new MessageStream(WireMessage.of(value));
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Makes a message of 64 MiB of one block. */
    private static final class Blocks implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            WireMessage.Builder message = new WireMessage.Builder(BLOCKS);
            for (int i = 0; i < BLOCKS; i++) {
                message.fields(BLOCK);
            }
            return new MessageStream(message.build());
        }

        @Override
        public byte[] parse(InputStream stream) {
            throw new UnsupportedOperationException();
        }
    }
}

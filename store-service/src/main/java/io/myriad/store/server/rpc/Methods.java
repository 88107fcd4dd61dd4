package io.myriad.store.server.rpc;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.codec.MalformedException;
import io.myriad.store.wire.WireMessage;

/**
 * Binds handlers to the methods of a generated service. Each handler takes the encoded request and returns a message
 * that encodes itself. Methods without a handler return UNIMPLEMENTED.
 */
public final class Methods {

    private static final Logger log = LoggerFactory.getLogger(Methods.class);

    private Methods() {}

    /** Handles a unary call and responds exactly once. Runs on an event loop. */
    @FunctionalInterface
    public interface Unary {
        void call(byte[] request, Responder responder);
    }

    /** Handles a server-streaming call. */
    @FunctionalInterface
    public interface ServerStreaming {
        void call(byte[] request, ServerCallStreamObserver<WireMessage> responses);
    }

    /** Handles a bidirectional streaming call. */
    @FunctionalInterface
    public interface Streaming {
        StreamObserver<byte[]> call(ServerCallStreamObserver<WireMessage> responses);
    }

    /** The handler of a unary, server-streaming or bidirectional method. */
    public sealed interface Handler {
        record OfUnary(Unary unary) implements Handler {}

        record OfServerStreaming(ServerStreaming streaming) implements Handler {}

        record OfStreaming(Streaming streaming) implements Handler {}
    }

    public static Handler unary(Unary handler) {
        return new Handler.OfUnary(handler);
    }

    public static Handler serverStreaming(ServerStreaming handler) {
        return new Handler.OfServerStreaming(handler);
    }

    public static Handler streaming(Streaming handler) {
        return new Handler.OfStreaming(handler);
    }

    /** Builds a service from the methods of {@code generated} that have a handler, matched by method name. */
    public static ServerServiceDefinition service(ServiceDescriptor generated, Map<String, Handler> handlers) {
        ServiceDescriptor.Builder descriptor = ServiceDescriptor.newBuilder(generated.getName())
                .setSchemaDescriptor(generated.getSchemaDescriptor());
        Map<String, MethodDescriptor<byte[], WireMessage>> methods = new HashMap<>();
        for (MethodDescriptor<?, ?> method : generated.getMethods()) {
            String name = Objects.requireNonNull(method.getBareMethodName());
            if (handlers.containsKey(name)) {
                MethodDescriptor<byte[], WireMessage> raw = method.toBuilder(Marshallers.BYTES, Marshallers.MESSAGES)
                        .build();
                methods.put(name, raw);
                descriptor.addMethod(raw);
            }
        }
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
        handlers.forEach((name, handler) -> {
            MethodDescriptor<byte[], WireMessage> method = Objects.requireNonNull(methods.get(name), name);
            switch (handler) {
                case Handler.OfUnary unary -> service.addMethod(method,
                        ServerCalls.asyncUnaryCall((request, observer) -> callUnary(unary.unary(), request, observer)));
                case Handler.OfServerStreaming streaming -> service.addMethod(method,
                        ServerCalls.asyncServerStreamingCall(
                                (request, observer) -> callServerStreaming(streaming.streaming(), request,
                                        (ServerCallStreamObserver<WireMessage>) observer)));
                case Handler.OfStreaming streaming -> service.addMethod(method,
                        ServerCalls.asyncBidiStreamingCall(observer -> streaming.streaming()
                                .call((ServerCallStreamObserver<WireMessage>) observer)));
            }
        });
        return service.build();
    }

    private static void callUnary(Unary handler, byte[] request, StreamObserver<WireMessage> observer) {
        ServerCallStreamObserver<WireMessage> responses = (ServerCallStreamObserver<WireMessage>) observer;
        // Without a cancel handler, gRPC throws when a cancelled call is answered.
        responses.setOnCancelHandler(() -> {});
        call(handler, request, new Responder(responses, Identities.current().caller()));
    }

    /** Runs a handler, and responds with an error if it throws. */
    public static void call(Unary handler, byte[] request, Responder responder) {
        try {
            handler.call(request, responder);
        } catch (MalformedException e) {
            responder.fail(Statuses.invalid(String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            log.error("Request failed", e);
            responder.fail(Statuses.internal());
        }
    }

    private static void callServerStreaming(ServerStreaming handler, byte[] request,
            ServerCallStreamObserver<WireMessage> responses) {
        try {
            handler.call(request, responses);
        } catch (MalformedException e) {
            responses.onError(Statuses.invalid(String.valueOf(e.getMessage())));
        }
    }

    /** Parses a request as a generated protobuf message. */
    public static <T> T parse(Parser<T> parser, byte[] request) {
        try {
            return parser.parseFrom(request);
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException(String.valueOf(e.getMessage()));
        }
    }
}

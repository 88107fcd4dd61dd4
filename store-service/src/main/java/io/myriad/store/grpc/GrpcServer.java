package io.myriad.store.grpc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * Serves gRPC services on connections accepted elsewhere. Closing the channel of a connection sends GOAWAY and waits for
 * in-flight calls, within the limits of {@link GrpcSettings}.
 */
public final class GrpcServer {

    private final GrpcSettings settings;
    private final ServerStreamTracer.Factory tracers;
    /** The service methods by path, {@code /SERVICE/METHOD}. */
    private final Map<CharSequence, ServerMethodDefinition<?, ?>> methods = new HashMap<>();

    /** @param tracers notified of calls to existing methods */
    public GrpcServer(List<ServerServiceDefinition> services, GrpcSettings settings,
            ServerStreamTracer.Factory tracers) {
        this.settings = settings;
        this.tracers = tracers;
        for (ServerServiceDefinition service : services) {
            for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
                methods.put(AsciiString.of("/" + method.getMethodDescriptor().getFullMethodName()), method);
            }
        }
    }

    /**
     * Adds the gRPC handlers to the pipeline after the given handler. The next inbound bytes must be the HTTP/2
     * preface. Call it on the connection's event loop.
     */
    public void addAfter(ChannelHandlerContext context) {
        GrpcConnection connection = GrpcConnection.create(this, context.channel());
        context.pipeline().addAfter(context.name(), null, connection).addAfter(context.name(), null,
                connection.frames());
    }

    GrpcSettings settings() {
        return settings;
    }

    ServerStreamTracer.Factory tracers() {
        return tracers;
    }

    /** Returns the service method for a path, or null if it is unknown. */
    @Nullable
    ServerMethodDefinition<?, ?> method(CharSequence path) {
        return methods.get(path);
    }
}

package io.myriad.store.server.member;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts gRPC calls, messages and bytes under etcd's names. Thread-safe. */
public final class GrpcMetrics extends ServerStreamTracer.Factory {
    private static final Logger log = LoggerFactory.getLogger(GrpcMetrics.class);

    private final MeterRegistry registry;
    private final Counter receivedBytes;
    private final Counter sentBytes;
    private final Map<String, MethodTracer> methods = new ConcurrentHashMap<>();

    GrpcMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.receivedBytes = registry.counter("etcd_network_client_grpc_received_bytes_total");
        this.sentBytes = registry.counter("etcd_network_client_grpc_sent_bytes_total");
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
        MethodTracer method = methods.computeIfAbsent(fullMethodName, MethodTracer::new);
        method.started.increment();
        return method;
    }

    /** The name of a status code in Go's gRPC library, such as {@code InvalidArgument}. */
    public static String goName(Status.Code code) {
        if (code == Status.Code.OK) {
            return "OK";
        }
        StringBuilder name = new StringBuilder();
        for (String word : (code == Status.Code.CANCELLED ? "CANCELED" : code.name()).split("_", -1)) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return name.toString();
    }

    /** The counters of one method. All its calls share the tracer, so that a call allocates nothing here. */
    private final class MethodTracer extends ServerStreamTracer {
        private final String name;
        private final Tags tags;
        private final Counter started;
        private final Counter received;
        private final Counter sent;
        private final Map<Status.Code, Counter> handled = new ConcurrentHashMap<>();

        MethodTracer(String fullMethodName) {
            name = fullMethodName;
            String service = String.valueOf(MethodDescriptor.extractFullServiceName(fullMethodName));
            String method = fullMethodName.substring(fullMethodName.lastIndexOf('/') + 1);
            tags = Tags.of("grpc_method", method, "grpc_service", service, "grpc_type", typeOf(method));
            started = registry.counter("grpc_server_started_total", tags);
            received = registry.counter("grpc_server_msg_received_total", tags);
            sent = registry.counter("grpc_server_msg_sent_total", tags);
        }

        private static String typeOf(String method) {
            return switch (method) {
                case "Watch", "LeaseKeepAlive" -> "bidi_stream";
                case "RangeStream", "Snapshot" -> "server_stream";
                default -> "unary";
            };
        }

        @Override
        public void streamClosed(Status status) {
            if (log.isDebugEnabled()) {
                log.debug("{} finished with {}", name, status.getCode());
            }
            handled.computeIfAbsent(status.getCode(),
                    code -> registry.counter("grpc_server_handled_total", tags.and("grpc_code", goName(code))))
                    .increment();
        }

        @Override
        public void inboundMessage(int number) {
            received.increment();
        }

        @Override
        public void outboundMessage(int number) {
            sent.increment();
        }

        @Override
        public void inboundWireSize(long bytes) {
            receivedBytes.increment((double) bytes);
        }

        @Override
        public void outboundWireSize(long bytes) {
            sentBytes.increment((double) bytes);
        }
    }
}

package io.myriad.store.server.member;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.grpc.CallTimer;

/** Counts and times gRPC calls, and counts their messages and bytes, under etcd's names. Thread-safe. */
public final class GrpcMetrics extends ServerStreamTracer.Factory {
    private static final Logger log = LoggerFactory.getLogger(GrpcMetrics.class);
    private static final Duration[] HANDLING = LongStream.of(5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000)
            .mapToObj(Duration::ofMillis).toArray(Duration[]::new);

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
        return start(fullMethodName);
    }

    /** Returns the tracers for gRPC's own in-process server, which does not know {@link CallTimer}. */
    ServerStreamTracer.Factory inProcess() {
        return new ServerStreamTracer.Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
                return new CallTracer(start(fullMethodName));
            }
        };
    }

    private MethodTracer start(String fullMethodName) {
        MethodTracer method = methods.get(fullMethodName);
        if (method == null) {
            method = methods.computeIfAbsent(fullMethodName, MethodTracer::new);
        }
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
    private final class MethodTracer extends ServerStreamTracer implements CallTimer {
        private final String name;
        private final Tags tags;
        private final Counter started;
        private final Counter received;
        private final Counter sent;
        private final Timer handling;
        private final Map<Status.Code, Counter> handled = new ConcurrentHashMap<>();

        MethodTracer(String fullMethodName) {
            name = fullMethodName;
            String service = String.valueOf(MethodDescriptor.extractFullServiceName(fullMethodName));
            String method = fullMethodName.substring(fullMethodName.lastIndexOf('/') + 1);
            tags = Tags.of("grpc_method", method, "grpc_service", service, "grpc_type", typeOf(method));
            started = registry.counter("grpc_server_started_total", tags);
            received = registry.counter("grpc_server_msg_received_total", tags);
            sent = registry.counter("grpc_server_msg_sent_total", tags);
            handling = Timer.builder("grpc_server_handling_seconds").tags(tags).serviceLevelObjectives(HANDLING)
                    .register(registry);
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
            Counter counter = handled.get(status.getCode());
            if (counter == null) {
                counter = registry.counter("grpc_server_handled_total",
                        tags.and("grpc_code", goName(status.getCode())));
                handled.put(status.getCode(), counter);
            }
            counter.increment();
        }

        @Override
        public void callTook(long nanos) {
            handling.record(nanos, TimeUnit.NANOSECONDS);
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

    /** Keeps the start time of one call, and passes all events on to the tracer of its method. */
    private static final class CallTracer extends ServerStreamTracer {
        private final MethodTracer method;
        private final long startNanos = System.nanoTime();

        CallTracer(MethodTracer method) {
            this.method = method;
        }

        @Override
        public void streamClosed(Status status) {
            method.streamClosed(status);
            method.callTook(System.nanoTime() - startNanos);
        }

        @Override
        public void inboundMessage(int number) {
            method.inboundMessage(number);
        }

        @Override
        public void outboundMessage(int number) {
            method.outboundMessage(number);
        }

        @Override
        public void inboundWireSize(long bytes) {
            method.inboundWireSize(bytes);
        }

        @Override
        public void outboundWireSize(long bytes) {
            method.outboundWireSize(bytes);
        }
    }
}

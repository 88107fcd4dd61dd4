package io.myriad.apiserver.audit;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

/** Records requests: applies the audit policy and passes events to the sinks. Thread-safe. */
public final class AuditTrail implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AuditTrail.class);

    /**
     * A named audit backend.
     *
     * @param strict whether a request fails if its RequestReceived event cannot be recorded
     */
    record Output(String name, AuditSink sink, boolean strict, LongAdder errors) {}

    private final AuditPolicy policy;
    private final List<Output> outputs;
    private final InstantSource clock;
    private final LongAdder events = new LongAdder();
    private final LongAdder rejections = new LongAdder();
    /** Request counts by audit level ordinal. */
    private final LongAdder[] levels = new LongAdder[AuditLevel.values().length];

    AuditTrail(AuditPolicy policy, List<Output> outputs, InstantSource clock, MeterRegistry metrics) {
        this.policy = policy;
        this.outputs = List.copyOf(outputs);
        this.clock = clock;
        FunctionCounter.builder("apiserver_audit_event_total", events, LongAdder::sum).register(metrics);
        FunctionCounter.builder("apiserver_audit_requests_rejected_total", rejections, LongAdder::sum)
                .register(metrics);
        for (AuditLevel level : AuditLevel.values()) {
            LongAdder requests = new LongAdder();
            levels[level.ordinal()] = requests;
            FunctionCounter.builder("apiserver_audit_level_total", requests, LongAdder::sum).tag("level", level.text())
                    .register(metrics);
        }
        for (Output output : outputs) {
            FunctionCounter.builder("apiserver_audit_error_total", output.errors, LongAdder::sum)
                    .tag("plugin", output.name).register(metrics);
        }
    }

    /**
     * The properties of a request that are recorded but not matched by the policy.
     *
     * @param id the Audit-ID
     * @param target the request URI
     * @param addresses the source IPs, including proxies
     */
    public record Origin(String id, String target, String userAgent, List<String> addresses) {}

    /**
     * Starts auditing a request.
     *
     * @param user the requesting user, or null if authentication failed
     * @return its audit record, or null if the request is not audited
     */
    public @Nullable AuditRecord begin(Origin origin, @Nullable User user, Authorizer.Attributes request) {
        AuditPolicy.Decision decision = policy.decide(user, request);
        levels[decision.level().ordinal()].increment();
        return decision.level() == AuditLevel.NONE
                ? null
                : new AuditRecord(this, decision, origin, user, request, clock.instant());
    }

    Instant now() {
        return clock.instant();
    }

    /** Passes an event to the sinks. Returns false if a strict sink failed. */
    boolean write(byte[] event) {
        events.increment();
        boolean kept = true;
        for (Output output : outputs) {
            try {
                output.sink.write(List.of(event));
            } catch (IOException e) {
                output.errors.increment();
                log.error("Audit backend {} dropped an event: {}", output.name, e.getMessage());
                kept &= !output.strict;
            }
        }
        if (!kept) {
            rejections.increment();
        }
        return kept;
    }

    @Override
    public void close() {
        new ArrayList<>(outputs).forEach(output -> output.sink.close());
    }
}

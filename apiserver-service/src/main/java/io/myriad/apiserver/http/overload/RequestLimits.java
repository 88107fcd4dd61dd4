package io.myriad.apiserver.http.overload;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.flowcontrol.Flow;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.PlainText;
import io.myriad.apiserver.http.call.RequestInfo;

/**
 * The flow control filter: acquires seats for a request according to its estimated cost, and rejects it if it gets
 * none. Watches hold their seats until they have sent their initial events; other long-running requests need none.
 *
 * <p>A queued request is a parked virtual thread with its body. The queues of its priority level limit the number of
 * such requests, and a memory budget limits the size of their bodies.
 */
public final class RequestLimits {
    /** The number of listed objects per seat in the work estimate. */
    private static final int OBJECTS_PER_SEAT = 100;
    private static final int MAX_SEATS = 10;

    private final FlowControl control;
    private final ToLongFunction<RequestInfo> objects;
    private final BodyBudget waitingBodies;
    private final Duration maxQueueWait;
    private final OverloadGuard overload;
    private final WriteOrder order;

    /**
     * @param objects estimates the number of objects in a list without selectors, without blocking
     * @param waitingBodies the memory budget for the bodies of queued requests
     * @param maxQueueWait the maximum time a request is queued
     * @param overload reports when the server is overloaded
     * @param order identifies the heartbeats of nodes
     */
    public RequestLimits(FlowControl control, ToLongFunction<RequestInfo> objects, BodyBudget waitingBodies,
            Duration maxQueueWait, OverloadGuard overload, WriteOrder order) {
        this.order = order;
        this.control = control;
        this.objects = objects;
        this.waitingBodies = waitingBodies;
        this.maxQueueWait = maxQueueWait;
        this.overload = overload;
    }

    /** Returns the flow schema and priority level of a request. */
    public Flow classify(Authorizer.Attributes request) {
        return control.classify(request);
    }

    /** Acquires the request's seats, waiting if necessary. If it gets none, responds with 429 and returns false. */
    public boolean admit(HttpCall call, RequestInfo info, Authorizer.Attributes request, Flow flow) {
        if (info.isLongRunning() && !info.verb().equals("watch")) {
            return true;
        }
        HttpHeaders headers = call.responseHeaders();
        if (!flow.schemaUid().isEmpty()) {
            headers.set("X-Kubernetes-Pf-Flowschema-Uid", flow.schemaUid());
        }
        if (!flow.levelUid().isEmpty()) {
            headers.set("X-Kubernetes-Pf-Prioritylevel-Uid", flow.levelUid());
        }
        // A late heartbeat makes its node NotReady, which causes far more writes than the heartbeat itself.
        Flow.Seats seats = order.isHeartbeat(info, flow.levelName()) && call.body().length <= LargeRequests.SMALL_BYTES
                && call.memory().admits() ? flow.expedite(request, info.name()) : null;
        if (seats == null && (!overload.rejectsRequests() || flow.bypassesLoadShedding())) {
            seats = acquire(call, info, request, flow);
        }
        if (seats == null) {
            headers.setInt("Retry-After", flow.retrySeconds());
            PlainText.respond(call, 429, "Too many requests, please try again later.\n", true);
            return false;
        }
        call.seats(seats);
        return true;
    }

    /**
     * Acquires seats at a time when the user has read enough of its responses. That is checked last, or all its queued
     * requests would start regardless.
     */
    private Flow.@Nullable Seats acquire(HttpCall call, RequestInfo info, Authorizer.Attributes request, Flow flow) {
        String user = request.user().name();
        long deadlineNanos = System.nanoTime() + maxQueueWait.toNanos();
        while (true) {
            Flow.Seats seats = flow.acquire(request, Math.min(seats(call, info), flow.maxSeats()));
            if (seats == null || seats.isQueued() && !await(seats::await, deadlineNanos, user, call)) {
                return null;
            }
            if (flow.bypassesLoadShedding() || call.memory().admits()) {
                return seats;
            }
            seats.close();
            if (!await(call.memory()::awaitAdmission, deadlineNanos, user, call)) {
                return null;
            }
        }
    }

    /** @param wait waits for at most the given time, and returns whether it succeeded */
    private boolean await(Predicate<Duration> wait, long deadlineNanos, String user, HttpCall call) {
        int length = call.body().length;
        int bodyBytes = length <= LargeRequests.SMALL_BYTES ? 0 : length;
        if (!waitingBodies.reserve(user, bodyBytes)) {
            return wait.test(Duration.ZERO);
        }
        long start = System.nanoTime();
        try {
            return wait.test(Duration.ofNanos(Math.max(0, deadlineNanos - start)));
        } finally {
            call.warnings().waited(System.nanoTime() - start);
            waitingBodies.release(user, bodyBytes);
        }
    }

    /** Returns the work estimate of a request, in seats. */
    private int seats(HttpCall call, RequestInfo info) {
        boolean lists = info.verb().equals("list") || info.verb().equals("watch") && sendsInitialEvents(call);
        // A field selector is assumed to use an index and to match few objects, such as the pods of one node.
        if (!lists || !info.name().isEmpty() || !info.fieldSelector().isEmpty()) {
            return 1;
        }
        long listed = Math.min(objects.applyAsLong(info), limit(call));
        return (int) Math.clamp(Math.ceilDiv(listed, OBJECTS_PER_SEAT), 1, MAX_SEATS);
    }

    /** Whether a watch starts with initial events for all objects. */
    private static boolean sendsInitialEvents(HttpCall call) {
        String version = call.query().text("resourceVersion");
        return version.isEmpty() || version.equals("0") || call.query().flag("sendInitialEvents");
    }

    private static long limit(HttpCall call) {
        String text = call.query().text("limit");
        try {
            long limit = text.isEmpty() ? 0 : Long.parseLong(text);
            return limit > 0 ? limit : Long.MAX_VALUE;
        } catch (NumberFormatException e) {
            return 1;
        }
    }
}

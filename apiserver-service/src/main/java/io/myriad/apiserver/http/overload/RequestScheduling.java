package io.myriad.apiserver.http.overload;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.flowcontrol.Flow;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.PlainText;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.Stages;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.share.Scheduler;
import io.myriad.apiserver.share.Scheduler.Length;
import io.myriad.apiserver.share.Share;
import io.myriad.apiserver.share.Shares;
import io.myriad.apiserver.share.Urgency;
import io.myriad.apiserver.storage.ContinueToken;
import io.myriad.apiserver.storage.ObjectStorage.Estimate;

/**
 * The flow control filter. It classifies a request, and runs its handler after the write gate or its turn, with seats.
 * Those waits come first, so that a waiting request holds no seat that a short or more urgent one needs.
 */
public final class RequestScheduling {
    /** A request from one of these sizes takes about a millisecond or more, and is long. */
    private static final int LONG_OBJECTS = 2_000;
    private static final int LONG_RESPONSE_BYTES = 4 << 20;
    private static final int LONG_WRITE_BYTES = 64 << 10;
    private static final int HUGE_RESPONSE_BYTES = 128 << 20;
    /** A flow with up to this many requests in flight is probably waiting for each. */
    private static final int INTERACTIVE_REQUESTS = 4;
    private static final String TOO_MANY = "Too many requests, please try again later.\n";

    private final FlowControl control;
    private final Shares shares;
    private final Scheduler scheduler;
    private final WriteOrder order;
    private final WriteGate gate;
    private final RequestLimits limits;
    private final BiFunction<HttpCall, RequestInfo, @Nullable Estimate> estimates;

    /** @param estimates the work of a request, without blocking; null unless this server stores its resource */
    public RequestScheduling(FlowControl control, Shares shares, Scheduler scheduler, WriteOrder order, WriteGate gate,
            RequestLimits limits, BiFunction<HttpCall, RequestInfo, @Nullable Estimate> estimates) {
        this.control = control;
        this.shares = shares;
        this.scheduler = scheduler;
        this.order = order;
        this.gate = gate;
        this.limits = limits;
        this.estimates = estimates;
    }

    /** Runs the handler of a request and returns true, or responds with 429 and returns false. */
    public boolean serve(HttpCall call, RequestInfo info, Authorizer.Attributes request, Runnable handler) {
        Flow flow = control.classify(request);
        Share share = shares.of(flow.schemaName(), flow.distinguisher(request), flow.terms());
        int inFlight = share.enter();
        try {
            RequestContext context = new RequestContext(request.user().name(), share, urgency(info, flow, inFlight),
                    new RequestCosts(call.account(), info, call.stages()));
            return new Attempt(call, info, request, flow, context, handler).serve();
        } finally {
            share.leave();
        }
    }

    private Urgency urgency(RequestInfo info, Flow flow, int inFlight) {
        if (flow.isLeaderElection()) {
            return Urgency.LEADER_ELECTION;
        }
        if (order.isHeartbeat(info, flow.levelName())) {
            return Urgency.HEARTBEAT;
        }
        return inFlight > INTERACTIVE_REQUESTS || order.covers(flow.levelName()) ? Urgency.BULK : Urgency.INTERACTIVE;
    }

    /** One request on its way to its handler. */
    private final class Attempt {
        private final HttpCall call;
        private final RequestInfo info;
        private final Authorizer.Attributes request;
        private final Flow flow;
        private final RequestContext context;
        private final Runnable handler;
        private final Role role;
        private Estimate estimate = Estimate.NONE;
        private boolean served;

        Attempt(HttpCall call, RequestInfo info, Authorizer.Attributes request, Flow flow, RequestContext context,
                Runnable handler) {
            this.call = call;
            this.info = info;
            this.request = request;
            this.flow = flow;
            this.context = context;
            this.handler = handler;
            this.role = Role.of(request.user());
        }

        boolean serve() {
            boolean hasConnection = call.classified(context, this::isThrottleOutdated, role != Role.OTHER);
            boolean needsSeats = !info.isLongRunning() || info.verb().equals("watch");
            if (needsSeats) {
                flow.identify(call.responseHeaders()::set);
            }
            if (flow.isBlocked()) {
                flow.countRejection(false);
                return reject("Requests are blocked by the FlowSchema " + flow.schemaName() + ".\n");
            }
            if (!hasConnection && !flow.bypassesLoadShedding()) {
                call.closeConnectionGracefully();
                return reject("Too many connections, please try again later.\n");
            }
            if (!needsSeats) {
                context.run(handler);
                return true;
            }
            // A late heartbeat makes its node NotReady, which causes far more writes than the heartbeat itself.
            if (context.urgency() == Urgency.HEARTBEAT || flow.bypassesLoadShedding()
                    || !shares.isShed(context.share())) {
                schedule();
            }
            return served || reject(TOO_MANY);
        }

        private boolean reject(String text) {
            call.responseHeaders().setInt("Retry-After", flow.retrySeconds());
            PlainText.respond(call, 429, text, true);
            return false;
        }

        private boolean isThrottleOutdated() {
            return control.classify(request).terms().limitCores() != flow.terms().limitCores();
        }

        private void schedule() {
            long startNanos = System.nanoTime();
            WritePriority counted = gate.enter(info, flow.levelName(), call.body().length);
            if (counted != null) {
                call.stages().add(Stages.Stage.QUEUE, System.nanoTime() - startNanos);
                try {
                    scheduler.run(context, Length.SHORT, this::runWithSeats);
                } finally {
                    gate.leave(counted);
                }
                return;
            }
            Estimate known = estimates.apply(call, info);
            if (known == null && info.isLongRunning()) {
                context.run(this::runWithSeats); // a watch of an extension server, which blocks its thread
                return;
            }
            estimate = known == null ? Estimate.NONE : known;
            Length length = length();
            if (mayWait() && scheduler.needsTurn(context.share(), length)) {
                runInTurn(length, startNanos);
            } else {
                scheduler.run(context, length, this::runWithSeats);
            }
        }

        private Length length() {
            // However small a patch is, the whole object is written.
            long writtenBytes = call.body().length + (info.verb().equals("patch") ? estimate.bytes() : 0);
            if (estimate.known() && estimate.objects() < LONG_OBJECTS && estimate.bytes() < LONG_RESPONSE_BYTES
                    && writtenBytes < LONG_WRITE_BYTES) {
                return Length.SHORT;
            }
            return estimate.bytes() < HUGE_RESPONSE_BYTES ? Length.LONG : Length.HUGE;
        }

        private long rank() {
            String token = call.query().text("continue");
            try {
                return token.isEmpty() ? Scheduler.NEW : ContinueToken.decode(token).resourceVersion();
            } catch (StatusException _) {
                return Scheduler.NEW; // the handler rejects it, after authorization
            }
        }

        private boolean mayWait() {
            return context.share().isLimited() || (flow.queues() && !flow.bypassesLoadShedding()
                    && (role == Role.NODE || role == Role.OTHER));
        }

        private void runInTurn(Length length, long startNanos) {
            AtomicBoolean started = new AtomicBoolean();
            try (RequestLimits.Waiting waiting = limits.waiting(request.user().name(), call.body().length)) {
                scheduler.runInTurn(context, length, rank(), waiting.limit(), () -> {
                    started.set(true);
                    waiting.close();
                    call.stages().add(Stages.Stage.QUEUE, System.nanoTime() - startNanos);
                    if (!call.isAbandoned() && !isThrottleOutdated()) {
                        runWithSeats();
                    }
                });
            }
            if (!started.get()) {
                call.stages().add(Stages.Stage.QUEUE, System.nanoTime() - startNanos);
                flow.countRejection(true);
            }
        }

        private void runWithSeats() {
            if (limits.acquireSeats(call, info, request, flow, estimate.objects())) {
                served = true;
                try {
                    handler.run();
                } finally {
                    call.releaseSeats();
                }
            }
        }
    }
}

package io.myriad.apiserver.http.filter;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.Impersonation;
import io.myriad.apiserver.http.call.AuditedResponse;
import io.myriad.apiserver.http.call.CallHandler;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestAuditor;
import io.myriad.apiserver.http.call.RequestDeadlines;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.RequestInterceptor;
import io.myriad.apiserver.http.call.Stages;
import io.myriad.apiserver.http.call.WebSocketHandshake;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.http.endpoint.ResourceEndpoint;
import io.myriad.apiserver.http.endpoint.Router;
import io.myriad.apiserver.http.endpoint.Verbosity;
import io.myriad.apiserver.http.metrics.RequestMetrics;
import io.myriad.apiserver.http.overload.LargeRequests;
import io.myriad.apiserver.http.overload.RequestScheduling;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.http.stream.ResponseBudget;
import io.myriad.apiserver.storage.StorageStatus;

/**
 * The filter chain of every request, in the order of kube-apiserver: audit ID, authentication, impersonation, limits,
 * authorization, then routing. Failures are answered with a Status, unexpected exceptions with 500 and a log line
 * that has the audit ID of the response.
 */
public final class ApiFrontend implements CallHandler {
    private static final Logger log = LoggerFactory.getLogger(ApiFrontend.class);
    private static final int MAX_AUDIT_ID_LENGTH = 64;
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE");

    /**
     * The authentication and authorization filters.
     *
     * @param authenticator authenticates requests
     * @param certificates verifies client certificates for it
     * @param frontProxy the request header authenticator, or null
     * @param impersonation authorizes impersonation
     * @param credentials removes credential headers after authentication
     * @param authorizer authorizes requests
     */
    public record Guards(Authenticator authenticator, ClientCertificates certificates, @Nullable FrontProxy frontProxy,
            Impersonation impersonation, CredentialHeaders credentials, Authorizer authorizer) {}

    private final Guards guards;
    private final RequestInterceptor interceptor;
    private final RequestScheduling scheduling;
    private final LargeRequests bodies;
    private final ResponseBudget responses;
    private final Router router;
    private final ResultWriter results;
    private final RequestMetrics metrics;
    private final double goAwayChance;
    private final Verbosity verbosity;
    private final RequestDeadlines deadlines;
    private final @Nullable RequestAuditor auditor;
    private final RandomGenerator random;

    public ApiFrontend(Guards guards, RequestInterceptor interceptor, RequestScheduling scheduling,
            LargeRequests bodies, ResponseBudget responses, Router router,
            ResultWriter results,
            RequestMetrics metrics, double goAwayChance, Verbosity verbosity,
            RequestDeadlines deadlines, @Nullable RequestAuditor auditor, RandomGenerator random) {
        this.guards = guards;
        this.interceptor = interceptor;
        this.scheduling = scheduling;
        this.bodies = bodies;
        this.responses = responses;
        this.router = router;
        this.results = results;
        this.metrics = metrics;
        this.goAwayChance = goAwayChance;
        this.verbosity = verbosity;
        this.deadlines = deadlines;
        this.auditor = auditor;
        this.random = random;
    }

    @Override
    public boolean accepts(Channel connection) {
        return interceptor.accepts(connection);
    }

    @Override
    public void handle(HttpCall call) {
        handle(call, null);
    }

    @Override
    public void reject(HttpCall call, Status status) {
        handle(call, status);
    }

    private void handle(HttpCall call, @Nullable Status rejection) {
        String auditId = auditId(call);
        call.responseHeaders().set("Audit-Id", auditId).set("Cache-Control", "no-cache, private");
        if (goAwayChance > 0 && random.nextDouble() < goAwayChance) {
            call.closeConnectionGracefully();
        }
        RequestInfo info = RequestInfo.of(call.method(), call.path(), call.query());
        Runnable finished = metrics.started(call, info);
        try {
            if (rejection != null) {
                identify(call, info);
                throw new StatusException(rejection);
            }
            serveWithDeadline(call, info);
        } catch (StatusException e) {
            if (!call.responseStarted()) {
                fail(call, call.method().equals("GET") ? e.status() : StorageStatus.forWriteRequest(e.status()));
            }
        } catch (ChunkedBody.ClientGoneException e) {
            log.debug("{} {}: {}", call.method(), call.path(), e.getMessage());
        } catch (RuntimeException | Error e) {
            log.error("Request failed: {} {}, audit ID {}", call.method(), call.path(), auditId, e);
            AuditedResponse recorded = call.audit();
            if (recorded != null) {
                recorded.record().panic("request failed: " + e);
            }
            if (!call.responseStarted()) {
                results.writeFailure(call, Status.internal("request failed, audit ID " + auditId));
            }
        } finally {
            finished.run();
            AuditedResponse recorded = call.audit();
            if (recorded != null) {
                recorded.handled();
            }
            RequestLog.report(call, info, auditId, verbosity.level());
        }
    }

    @Override
    public String caller(HttpCall head) {
        return authenticated(head).name();
    }

    /** Serves a request under its deadline. Any failure after the deadline is reported as a timeout. */
    private void serveWithDeadline(HttpCall call, RequestInfo info) {
        if (info.isLongRunning()) {
            serve(call, info);
            return;
        }
        try (RequestDeadlines.Deadline running = deadlines.begin(call.query().text("timeout"))) {
            call.deadline(running);
            try {
                serve(call, info);
            } catch (RuntimeException e) {
                if (running.isExpired()) {
                    metrics.terminated(call, info, 504);
                    throw timeout();
                }
                throw e;
            }
        }
    }

    private void fail(HttpCall call, Status status) {
        try {
            results.writeFailure(call, status);
        } catch (StatusException noRoom) { // for a Status that quotes large values
            results.writeFailure(call, noRoom.status());
        }
    }

    private static StatusException timeout() {
        return new StatusException(Status.of(StatusReason.TIMEOUT,
                "Timeout: request did not complete within the allotted timeout"));
    }

    private static String auditId(HttpCall call) {
        String sent = call.header("Audit-Id");
        return sent.isEmpty() || sent.length() > MAX_AUDIT_ID_LENGTH
                || !sent.chars().allMatch(c -> c > 0x20 && c < 0x7f)
                        ? newAuditId()
                        : sent;
    }

    /** Returns a random UUID. It need not be secure, so this avoids the system call of {@link UUID#randomUUID}. */
    private static String newAuditId() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return new UUID(random.nextLong() & ~0xf000L | 0x4000L, random.nextLong() >>> 2 | Long.MIN_VALUE).toString();
    }

    private User identify(HttpCall call, RequestInfo info) {
        User user = effectiveUser(call, info, audited(call, info));
        metrics.authenticated(call, user.name());
        call.chargeResponse(responses, user.name());
        return user;
    }

    private void serve(HttpCall call, RequestInfo info) {
        User user = identify(call, info);
        guards.credentials().remove(call.headers());
        interceptor.authenticated(call, info, user);
        Authorizer.Attributes attributes = info.attributes(user);
        if (!scheduling.serve(call, info, attributes, () -> serveAs(call, info, attributes))) {
            metrics.terminated(call, info, 429);
        }
    }

    private void serveAs(HttpCall call, RequestInfo info, Authorizer.Attributes attributes) {
        boolean known = METHODS.contains(call.method()) || info.isProxied() && call.method().equals("OPTIONS");
        if (!known && info.isResource()) {
            throw ResourceEndpoint.methodNotAllowed();
        }
        authorize(call, attributes);
        interceptor.authorized(call, info);
        int memory = bodies.reserve(call.body().length);
        if (memory < 0) {
            throw tooMany(call, info);
        }
        if (memory > 0) {
            call.bodyMemory(() -> bodies.release(memory));
        }
        try {
            router.route(call, info, attributes.user());
        } finally {
            call.releaseSeats();
        }
    }

    private StatusException tooMany(HttpCall call, RequestInfo info) {
        metrics.terminated(call, info, 429);
        return new StatusException(new Status(429, StatusReason.TOO_MANY_REQUESTS,
                "Too many requests, please try again later.",
                new Status.Details("", "", "", "", List.of(), 1)));
    }

    /** Authenticates the request and starts its audit record, also if authentication fails. */
    private User audited(HttpCall call, RequestInfo info) {
        long startNanos = System.nanoTime();
        User user = null;
        try {
            user = authenticated(call);
            return user;
        } finally {
            metrics.access().authenticationEnded(user != null, startNanos);
            call.stages().add(Stages.Stage.AUTHENTICATION, System.nanoTime() - startNanos);
            if (auditor != null) {
                auditor.begin(call, info, user);
            }
        }
    }

    private User authenticated(HttpCall call) {
        FrontProxy proxy = guards.frontProxy();
        User named = proxy == null ? null : proxy.user(call);
        if (named != null) {
            return named;
        }
        boolean verified = guards.certificates().verify(call.peerCertificates());
        if (verified) {
            metrics.clientCertificateUsed(call.peerCertificates().getFirst());
        }
        String authorization = call.header("Authorization");
        String token = authorization.regionMatches(true, 0, "Bearer ", 0, 7)
                ? authorization.substring(7).strip()
                : WebSocketHandshake.token(call);
        User user = guards.authenticator().authenticate(new Authenticator.Credentials(
                verified ? call.peerCertificates() : List.of(), token == null || token.isEmpty() ? null : token,
                call.path()));
        // An untrusted certificate is an invalid credential, so the request is not anonymous.
        boolean unknownCertificate = !verified && !call.peerCertificates().isEmpty();
        if (user == null || unknownCertificate && user.equals(User.ANONYMOUS)) {
            throw new StatusException(Status.of(StatusReason.UNAUTHORIZED, "Unauthorized"));
        }
        return user;
    }

    /** Returns the effective user: the impersonated one if there are impersonation headers, otherwise the sender. */
    private User effectiveUser(HttpCall call, RequestInfo info, User sender) {
        User wanted = ImpersonationHeaders.read(call);
        if (wanted == null) {
            return sender;
        }
        Impersonation.Impersonated other = guards.impersonation().apply(wanted, info.attributes(sender));
        AuditedResponse recorded = call.audit();
        if (recorded != null) {
            recorded.record().impersonate(other.user(), other.constraint());
        }
        return other.user();
    }

    private void authorize(HttpCall call, Authorizer.Attributes request) {
        long startNanos = System.nanoTime();
        Authorizer.Decision decision = guards.authorizer().authorize(request);
        metrics.access().authorizationEnded(decision, startNanos);
        call.stages().add(Stages.Stage.AUTHORIZATION, System.nanoTime() - startNanos);
        AuditedResponse recorded = call.audit();
        if (!decision.allowed() && !decision.evaluationError().isEmpty()) {
            if (recorded != null) {
                recorded.record().annotate("authorization.k8s.io/reason", "internal error");
            }
            throw new StatusException(Status.internal(decision.evaluationError()));
        }
        if (recorded != null) {
            recorded.record().annotate("authorization.k8s.io/decision", decision.allowed() ? "allow" : "forbid");
            recorded.record().annotate("authorization.k8s.io/reason", decision.reason());
        }
        if (!decision.allowed()) {
            throw new StatusException(request.forbidden(decision.reason()));
        }
    }

}

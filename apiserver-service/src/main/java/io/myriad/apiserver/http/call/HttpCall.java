package io.myriad.apiserver.http.call;

import java.io.OutputStream;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.flowcontrol.Flow;
import io.myriad.apiserver.http.stream.ClientInput;
import io.myriad.apiserver.http.stream.NettyStream;
import io.myriad.apiserver.http.stream.ResponseBudget;
import io.myriad.apiserver.http.stream.ResponseMemory;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.stream.ResponseWriter;
import io.myriad.apiserver.share.RequestContext;

/**
 * A request with its complete body, and its response, which is sent once, with {@link #respond} or {@link #stream}.
 * Headers set in {@link #responseHeaders} before the response begins are sent with it.
 */
public final class HttpCall {
    private final String method;
    private final String target;
    private final String path;
    private final QueryParameters query;
    private final HttpHeaders headers;
    private final byte[] body;
    private final List<X509Certificate> peerCertificates;
    private final ResponseWriter responseWriter;
    private final HttpHeaders responseHeaders = new DefaultHttpHeaders();
    private final Stages stages = new Stages();
    private final Warnings warnings = new Warnings(this::annotate, stages);
    private final long startNanos = System.nanoTime();
    private volatile boolean responseStarted;
    private volatile @Nullable AuditedResponse audit;
    private volatile int status;
    private volatile long sentBytes;
    private Flow.@Nullable Seats seats;
    private @Nullable Runnable bodyRelease;
    private ResponseMemory memory = ResponseMemory.UNLIMITED;
    private RequestDeadlines.@Nullable Deadline deadline;
    private @Nullable ClientInput upload;
    private volatile @Nullable ClientAccount account;
    private @Nullable IntConsumer statusListener;
    private String failure = "";
    private RequestContext context = RequestContext.NONE;
    private BooleanSupplier throttleOutdated = () -> false;

    public HttpCall(String method, String target, String path, QueryParameters query, HttpHeaders headers, byte[] body,
            List<X509Certificate> peerCertificates, ResponseWriter responseWriter) {
        this.method = method;
        this.target = target;
        this.path = path;
        this.query = query;
        this.headers = headers;
        this.body = body;
        this.peerCertificates = peerCertificates;
        this.responseWriter = responseWriter;
    }

    public String method() {
        return method;
    }

    /** Returns the raw request URI: path and query. */
    public String target() {
        return target;
    }

    /** Returns the percent-decoded path. */
    public String path() {
        return path;
    }

    public QueryParameters query() {
        return query;
    }

    /** Returns the request's headers; after authentication, without {@linkplain CredentialHeaders credentials}. */
    public HttpHeaders headers() {
        return headers;
    }

    /** Returns the value of a request header, or empty. */
    public String header(String name) {
        String value = headers.get(name);
        return value == null ? "" : value;
    }

    /** Returns the complete body. The array must not be modified. */
    public byte[] body() {
        return body;
    }

    /** Returns the streamed body of a request to a {@code proxy} subresource; null for other requests. */
    public @Nullable ClientInput upload() {
        return upload;
    }

    /** Sets the streamed body, before the call is dispatched. */
    public void upload(@Nullable ClientInput input) {
        upload = input;
    }

    /** Runs an action on the event loop if the client disconnects before the response has started. */
    public void onAbandoned(Runnable action) {
        responseWriter.onAbandoned(action);
    }

    /** Whether the client has disconnected. */
    public boolean isAbandoned() { return responseWriter.isAbandoned(); }

    /** Returns the client's certificate chain as presented, leaf first; not verified yet. */
    public List<X509Certificate> peerCertificates() {
        return peerCertificates;
    }

    /** Whether the client runs in this JVM. */
    public boolean isInProcess() { return responseWriter.isInProcess(); }

    /** Sets a listener that receives the status code before the client does. */
    public void onStatus(IntConsumer listener) {
        statusListener = listener;
    }

    /** Records the message of the Status with which the request is about to fail. */
    public void failure(String message) {
        failure = message;
    }

    /** Returns the message of the response's Status; empty if the request has not failed. */
    public String failure() {
        return failure;
    }

    public SocketAddress remoteAddress() {
        return responseWriter.remoteAddress();
    }

    /** Returns when the request was fully received, in terms of {@link System#nanoTime}. */
    public long startNanos() {
        return startNanos;
    }

    public HttpHeaders responseHeaders() {
        return responseHeaders;
    }

    /** Returns the warnings, which are sent with any response, including errors. */
    public Warnings warnings() {
        return warnings;
    }

    private void annotate(String key, String value) {
        AuditedResponse recorded = audit;
        if (recorded != null) {
            recorded.record().annotate(key, value);
        }
    }

    /** Enables auditing of the response. */
    void audit(AuditedResponse recorded) {
        audit = recorded;
    }

    /** Returns the audit state of the request, or null if it is not audited. */
    public @Nullable AuditedResponse audit() {
        return audit;
    }

    /** Attaches the request's flow control seats, which are held until it ends or {@link #takeSeats} is called. */
    public void seats(Flow.Seats taken) {
        seats = taken;
    }

    /** Transfers the request's seats to the caller, which must release them. Returns null if there are none. */
    public Flow.@Nullable Seats takeSeats() {
        Flow.Seats taken = seats;
        seats = null;
        return taken;
    }

    /** Attaches the action that releases the memory for processing the body, which is held as long as the seats. */
    public void bodyMemory(Runnable release) {
        bodyRelease = release;
    }

    /** Releases the request's seats, unless they have already been released or transferred, and its body's memory. */
    public void releaseSeats() {
        Flow.Seats taken = takeSeats();
        if (taken != null) {
            taken.close();
        }
        Runnable release = bodyRelease;
        if (release != null) {
            bodyRelease = null;
            release.run();
        }
    }

    /** Charges the response to a user, unless the client runs in this JVM. */
    public void chargeResponse(ResponseBudget budget, String user) {
        if (!isInProcess()) {
            memory = new ResponseMemory(budget, user, this::releaseSeats, this::isAbandoned);
        }
    }

    public ResponseMemory memory() {
        return memory;
    }

    /** Runs an action once the response, which has not started yet and is charged to no user, is sent or dropped. */
    public void whenSent(Runnable action) {
        responseWriter.whenSent(action);
    }

    /**
     * Records the class of an authenticated request.
     *
     * @param outdated whether the throttle that applies to the request has changed since
     * @param essential whether its user may use the reserve of connections
     * @return false if its connection belongs to that reserve, and its user does not
     */
    public boolean classified(RequestContext decided, BooleanSupplier outdated, boolean essential) {
        context = decided;
        throttleOutdated = outdated;
        return responseWriter.serves(decided, essential);
    }

    public RequestContext context() {
        return context;
    }

    /** Whether a throttle for the request has been added, changed or removed since it arrived. */
    public boolean isThrottleOutdated() {
        return throttleOutdated.getAsBoolean();
    }

    public Stages stages() {
        return stages;
    }

    /** Sets the account that the request's costs are charged to. */
    public void account(ClientAccount charged) {
        account = charged;
    }

    /** Returns the account of the request's client, which the filter chain has set. */
    public ClientAccount account() {
        return Objects.requireNonNull(account);
    }

    /** Sets the deadline that the call runs under. */
    public void deadline(RequestDeadlines.Deadline running) {
        deadline = running;
    }

    /** Cancels the deadline and releases the seats of a request that turns out to be long-running. */
    public void becomeLongRunning() {
        releaseSeats();
        context.endTurn();
        if (deadline != null) {
            deadline.close();
        }
    }

    /** Runs the request's handler on the current thread; see {@link ResponseWriter#runHandler}. */
    public void runHandler(Runnable handling) {
        responseWriter.runHandler(handling);
    }

    /** Whether the response has started. */
    public boolean responseStarted() {
        return responseStarted;
    }

    /** Returns the response status, or 0 before the response has started. */
    public int status() {
        return status;
    }

    /** Returns the size of the response body once it is complete; 0 for a stream that is still open. */
    public long sentBytes() {
        return sentBytes;
    }

    /** Records the size of a completed streamed body. */
    public void sent(long bytes) {
        sentBytes = bytes;
    }

    /** Asks the client to use another connection for new requests; in-flight requests continue. */
    public void closeConnectionGracefully() {
        responseWriter.closeConnectionGracefully();
    }

    /** Sends a response with a complete body. A large one waits until its user has room for it. */
    public void respond(int code, byte[] answer) {
        memory.reserve(answer.length);
        begin(code);
        sentBytes = answer.length;
        responseWriter.respond(code, responseHeaders, answer, method.equals("HEAD"));
        AuditedResponse recorded = audit;
        if (recorded != null) {
            recorded.whole(code, answer);
        }
    }

    /**
     * Starts a streamed response.
     *
     * @param contentLength the body's length, or -1 if it is unknown
     */
    public ResponseStream stream(int code, long contentLength) {
        begin(code);
        return recorded(code, responseWriter.stream(code, responseHeaders, contentLength));
    }

    /**
     * Upgrades to a send-only WebSocket with a 101 response that has only these headers.
     *
     * @param form whether its messages are text or binary
     */
    ResponseStream webSocket(HttpHeaders headers, NettyStream.Form form) {
        begin(101);
        return recorded(101, responseWriter.webSocket(headers, form));
    }

    /**
     * Upgrades to a bidirectional binary WebSocket with a 101 response that has only these headers.
     *
     * @param messages receives the client's messages, one per write
     */
    ResponseStream duplexWebSocket(HttpHeaders headers, OutputStream messages) {
        begin(101);
        return responseWriter.duplexWebSocket(headers, messages);
    }

    /**
     * Upgrades to a tunnel to a backend with a 101 response that has only these headers.
     *
     * @param server receives the client's data
     * @return the stream for the backend's data
     */
    public ResponseStream tunnel(HttpHeaders headers, OutputStream server) {
        begin(101);
        return responseWriter.tunnel(headers, server);
    }

    private ResponseStream recorded(int code, ResponseStream stream) {
        AuditedResponse recorded = audit;
        return recorded == null ? stream : recorded.stream(code, stream);
    }

    private void begin(int code) {
        if (responseStarted) {
            throw new IllegalStateException("response already started: " + method + " " + path);
        }
        responseStarted = true;
        status = code;
        if (statusListener != null) {
            statusListener.accept(code);
        }
        warnings.writeTo(responseHeaders);
        Runnable release = memory.releaser();
        if (release != null) {
            responseWriter.whenSent(release);
        }
    }
}

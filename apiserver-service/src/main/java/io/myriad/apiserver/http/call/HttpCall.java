package io.myriad.apiserver.http.call;

import java.io.OutputStream;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.flowcontrol.Flow;
import io.myriad.apiserver.http.stream.ClientInput;
import io.myriad.apiserver.http.stream.NettyStream;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.stream.ResponseWriter;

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
    private final Warnings warnings = new Warnings(this::annotate);
    private final long startNanos = System.nanoTime();
    private volatile boolean answered;
    private volatile @Nullable AuditedResponse audit;
    private volatile int status;
    private volatile long sentBytes;
    private Flow.@Nullable Seats seats;
    private RequestDeadlines.@Nullable Running deadline;
    private @Nullable ClientInput upload;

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

    /** The method as sent. */
    public String method() {
        return method;
    }

    /** Path and query as sent. */
    public String target() {
        return target;
    }

    /** The path, percent escapes decoded. */
    public String path() {
        return path;
    }

    public QueryParameters query() {
        return query;
    }

    /** The request's headers; after authentication, without {@linkplain CredentialHeaders credentials}. */
    public HttpHeaders headers() {
        return headers;
    }

    /** The value of a request header, or empty. */
    public String header(String name) {
        String value = headers.get(name);
        return value == null ? "" : value;
    }

    /** The whole body. Nobody changes the array. */
    public byte[] body() {
        return body;
    }

    /** The body of a request to a {@code proxy} subresource, which arrives while it is forwarded; otherwise null. */
    public @Nullable ClientInput upload() {
        return upload;
    }

    /** Sets the streamed body, before the call is dispatched. */
    public void upload(@Nullable ClientInput input) {
        upload = input;
    }

    /** Runs an action on the event loop if the client leaves before the response has begun. */
    public void onAbandoned(Runnable action) {
        responseWriter.onAbandoned(action);
    }

    /** The client's certificate chain as presented, leaf first; not verified yet. */
    public List<X509Certificate> peerCertificates() {
        return peerCertificates;
    }

    /** The client's address. */
    public SocketAddress remoteAddress() {
        return responseWriter.remoteAddress();
    }

    /** When the request was complete, by {@link System#nanoTime}. */
    public long startNanos() {
        return startNanos;
    }

    /** Headers of the answer. */
    public HttpHeaders responseHeaders() {
        return responseHeaders;
    }

    /** Warnings that travel with the answer, whatever it is. */
    public Warnings warnings() {
        return warnings;
    }

    private void annotate(String key, String value) {
        AuditedResponse recorded = audit;
        if (recorded != null) {
            recorded.record().annotate(key, value);
        }
    }

    /** Has the answer recorded. */
    void audit(AuditedResponse recorded) {
        audit = recorded;
    }

    /** What is recorded of the call, or null. */
    public @Nullable AuditedResponse audit() {
        return audit;
    }

    /** Leaves the seats of the request here, until it has ended or somebody takes them over. */
    public void seats(Flow.Seats taken) {
        seats = taken;
    }

    /** The seats of the request, which the caller has to give back; null if there are none. */
    public Flow.@Nullable Seats takeSeats() {
        Flow.Seats taken = seats;
        seats = null;
        return taken;
    }

    /** Gives back the seats of the request, unless that has happened or somebody has taken them over. */
    public void releaseSeats() {
        Flow.Seats taken = takeSeats();
        if (taken != null) {
            taken.close();
        }
    }

    /** Sets the deadline that the call runs under. */
    public void deadline(RequestDeadlines.Running running) {
        deadline = running;
    }

    /** Ends the deadline and gives back the seats of a call that turns out to be long-running. */
    public void becomeLongRunning() {
        releaseSeats();
        if (deadline != null) {
            deadline.close();
        }
    }

    /** Runs the handler of the call, on the thread of the call. */
    public void during(Runnable handling) {
        responseWriter.during(handling);
    }

    /** Whether an answer was begun. */
    public boolean answered() {
        return answered;
    }

    /** The status of the answer, 0 before it was begun. */
    public int status() {
        return status;
    }

    /** The length of the answer's body as it was sent, once it is complete; 0 for streams that go on. */
    public long sentBytes() {
        return sentBytes;
    }

    /** A streamed body is complete. */
    public void sent(long bytes) {
        sentBytes = bytes;
    }

    /** Asks the client to use another connection for its next request; those under way go on. */
    public void closeConnectionGracefully() {
        responseWriter.closeConnectionGracefully();
    }

    /** Answers with a whole body. */
    public void respond(int code, byte[] answer) {
        begin(code);
        sentBytes = answer.length;
        responseWriter.respond(code, responseHeaders, answer, method.equals("HEAD"));
        AuditedResponse recorded = audit;
        if (recorded != null) {
            recorded.whole(code, answer);
        }
    }

    /**
     * Begins an answer whose body follows.
     *
     * @param contentLength the body's length, or -1 when it is not known
     */
    public ResponseStream stream(int code, long contentLength) {
        begin(code);
        return recorded(code, responseWriter.stream(code, responseHeaders, contentLength));
    }

    /**
     * Answers 101 with these headers alone: from then on the connection is a WebSocket.
     *
     * @param form whether its messages are text or binary
     */
    ResponseStream webSocket(HttpHeaders headers, NettyStream.Form form) {
        begin(101);
        return recorded(101, responseWriter.webSocket(headers, form));
    }

    /**
     * Answers 101 with these headers alone: from then on the connection is a WebSocket for binary messages.
     *
     * @param messages takes what the client sends; each write is a message
     */
    ResponseStream dialogue(HttpHeaders headers, OutputStream messages) {
        begin(101);
        return responseWriter.dialogue(headers, messages);
    }

    /**
     * Answers 101 with these headers alone: from then on the connection speaks another protocol with another server.
     *
     * @param server takes what the client sends
     * @return takes what the server sends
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
        if (answered) {
            throw new IllegalStateException("response already started: " + method + " " + path);
        }
        answered = true;
        status = code;
        warnings.writeTo(responseHeaders);
    }
}

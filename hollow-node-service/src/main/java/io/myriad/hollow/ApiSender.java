package io.myriad.hollow;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonWriter;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.Futures;
import io.myriad.control.client.PatchType;
import io.myriad.hollow.api.NodeInput;

/** Sends the simulated kubelets' requests, and passes the responses to their loop. Thread-safe. */
final class ApiSender {
    private static final Logger log = LoggerFactory.getLogger(ApiSender.class);

    private final NodeClients clients;
    private final MeterRegistry registry;
    private Consumer<NodeInput> loop = input -> {};

    ApiSender(NodeClients clients, MeterRegistry registry) {
        this.clients = clients;
        this.registry = registry;
    }

    /** Creates a concurrency limit for one kind of request, with its gauges. */
    CallGate gate(String kind, int callsMax, long waitingMax) {
        CallGate gate = new CallGate(callsMax, waitingMax);
        registry.gauge("hollow_calls", Tags.of("kind", kind), gate, CallGate::calls);
        registry.gauge("hollow_calls_waiting", Tags.of("kind", kind), gate, CallGate::waiting);
        return gate;
    }

    /** Sets the receiver of responses. Call it before the loop starts. */
    void answerTo(Consumer<NodeInput> newLoop) {
        loop = newLoop;
    }

    /** The result of a request: its status code, and the response on success or the error message on failure. */
    record Answer(int code, @Nullable ApiResponse response, String problem) {}

    /** Sends a request, converts its result to a message, and passes that to the loop unless it is null. */
    void send(int node, CallGate gate, ApiRequest request, Function<Answer, @Nullable NodeInput> told) {
        call(node, gate, () -> send(node, request, told));
    }

    /** Starts a node's request once the concurrency limit of its kind allows. It is never dropped. */
    void call(int node, CallGate gate, Supplier<CompletableFuture<?>> call) {
        clients.gate(node, gate, Integer.MAX_VALUE).call(call);
    }

    CompletableFuture<ApiResponse> send(int node, ApiRequest request,
            Function<Answer, @Nullable NodeInput> told) {
        CompletableFuture<ApiResponse> sent;
        try {
            sent = clients.send(node, request);
        } catch (RuntimeException | Error e) {
            log.error("Failed to send a request", e);
            sent = CompletableFuture.failedFuture(e);
        }
        return sent.handle((response, error) -> {
            tell(told,
                    error == null
                            ? new Answer(response.code(), response, "")
                            : new Answer(code(error), null, String.valueOf(Futures.cause(error).getMessage())));
            return response;
        });
    }

    /** Passes a result to the loop. An unreadable response counts as no response, so that the kubelet retries. */
    private void tell(Function<Answer, @Nullable NodeInput> told, Answer answer) {
        NodeInput input;
        try {
            input = told.apply(answer);
        } catch (RuntimeException | Error e) {
            log.error("Failed to read an answer of the API server", e);
            input = told.apply(new Answer(0, null, e.toString()));
        }
        if (input != null) {
            loop.accept(input);
        }
    }

    static int code(Throwable error) {
        return Futures.cause(error) instanceof StatusException status ? status.status().code() : 0;
    }

    static ApiRequest json(String method, ApiPath path, ObjectNode body) {
        return json(method, path, JsonWriter.write(body));
    }

    static ApiRequest json(String method, ApiPath path, byte[] body) {
        return ApiRequest.of(method, path.text()).withBody(ApiRequest.JSON, body);
    }

    static ApiRequest patch(ApiPath path, ObjectNode body) {
        return ApiRequest.of("PATCH", path.text()).withBody(PatchType.STRATEGIC.mediaType(),
                JsonWriter.write(body));
    }

    /** Passes a message to the loop. Blocks while its mailbox is full, so the loop's own thread must not call it. */
    void tell(NodeInput input) {
        loop.accept(input);
    }
}

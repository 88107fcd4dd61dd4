package io.myriad.bench.storm;

import java.util.HashMap;
import java.util.Map;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Selection;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * One copy of an agent. It fills in the variables of requests, and sends them.
 *
 * @param namespace the namespace of the storm, which gets all writes
 */
record Copy(int index, String node, String namespace) {
    static final String NAMESPACE = "$(NAMESPACE)";
    static final String TIME = "$(TIME)";

    String expand(String text) {
        return text.replace(NAMESPACE, namespace).replace("$(NODE_NAME)", node).replace("$(INDEX)",
                Integer.toString(index));
    }

    ApiPath collection(AgentRequest request) {
        return ApiPath.of(request.resource()).in(expand(request.namespace()));
    }

    Selection selection(AgentRequest request) {
        return new Selection(expand(request.labelSelector()), expand(request.fieldSelector()), false);
    }

    /**
     * Sends a request other than a watch or a page, and reads its whole response.
     *
     * @param count a number that differs from that of the copy's earlier requests
     */
    void send(ApiClient client, AgentRequest request, long count) {
        String named = collection(request).named(expand(request.name(), count)).text();
        switch (request.verb()) {
            case GET -> client.getAndDiscard(request.path().isEmpty() ? named : expand(request.path()),
                    request.format().accept());
            case LIST -> client.getAndDiscard(collection(request).text() + "?" + ApiRequest.query(selectors(request)),
                    request.format().accept());
            case CREATE -> create(client, request, count);
            case UPDATE -> modify(client, request, count,
                    write("PUT", named, ApiRequest.JSON, request.object(), request, count));
            case PATCH -> modify(client, request, count,
                    write("PATCH", named, PatchType.MERGE.mediaType(), request.patch(), request, count));
            case APPLY -> client
                    .send(write("PATCH", named, PatchType.APPLY.mediaType(), request.object(), request, count)
                            .withQuery("fieldManager=agent&force=true"));
            case WATCH -> throw new IllegalArgumentException("a watch has no whole response");
        }
    }

    private String expand(String text, long count) {
        return expand(text).replace("$(COUNT)", Long.toString(count)).replace(TIME,
                Long.toString(System.currentTimeMillis()));
    }

    private ApiRequest write(String method, String path, String mediaType, String body, AgentRequest request,
            long count) {
        return ApiRequest.of(method, path).withAccept(AgentRequest.Format.PROTOBUF.accept()).withBody(mediaType,
                expand(body, count).replace("$(PADDING)", "x".repeat(request.paddingBytes())).getBytes(UTF_8));
    }

    private void create(ApiClient client, AgentRequest request, long count) {
        client.send(write("POST", collection(request).text(), ApiRequest.JSON, request.object(), request, count));
    }

    private void modify(ApiClient client, AgentRequest request, long count, ApiRequest write) {
        try {
            client.send(write);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
            create(client, request, count);
        }
    }

    private Map<String, String> selectors(AgentRequest request) {
        Selection selection = selection(request);
        return Map.of("labelSelector", selection.labelSelector(), "fieldSelector", selection.fieldSelector());
    }

    /** Reads one page of a list, and returns the token of the next one. The first and the last token are empty. */
    String page(ApiClient client, AgentRequest request, String token) {
        Map<String, String> query = new HashMap<>(selectors(request));
        query.put("limit", Integer.toString(request.limit()));
        query.put("continue", token);
        return client.skipPage(ApiRequest.of("GET", collection(request).text()).withQuery(ApiRequest.query(query))
                .withAccept(request.format().accept()));
    }
}

package io.myriad.apiserver.http.endpoint;

import java.util.List;
import java.util.function.BooleanSupplier;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.http.encoding.ResultWriter;

/** Serves the deprecated ComponentStatus API, which reports only on the store. */
public final class ComponentStatuses {
    private static final String STORE = "etcd-0";

    private final BooleanSupplier storeHealthy;
    private final ResultWriter results;

    public ComponentStatuses(BooleanSupplier storeHealthy, ResultWriter results) {
        this.storeHealthy = storeHealthy;
        this.results = results;
    }

    void serve(HttpCall call, RequestInfo info, Resource resource) {
        OutputFormat format = OutputFormat.negotiate(call, true, true);
        if (info.verb().equals("get")) {
            if (!info.name().equals(STORE)) {
                throw new StatusException(Status.notFound("componentstatuses", info.name()));
            }
            ObjectNode status = store();
            status.put("kind", "ComponentStatus").put("apiVersion", "v1");
            if (format.view() != OutputFormat.View.PLAIN) {
                view(call, resource, status, format);
                return;
            }
            results.respond(call, 200, resource.kind(), resource.type(), status, format);
            return;
        }
        if (format.view() != OutputFormat.View.PLAIN) {
            view(call, resource, store(), format);
            return;
        }
        ObjectNode list = JsonNodes.FACTORY.objectNode().put("kind", "ComponentStatusList").put("apiVersion",
                "v1");
        list.putObject("metadata");
        ArrayNode items = list.putArray("items");
        List.of(store()).forEach(items::add);
        ObjectType type = resource.listType() == null ? resource.type() : resource.listType();
        results.respond(call, 200, new GroupVersionKind("", "v1", "ComponentStatusList"), type, list, format);
    }

    private void view(HttpCall call, Resource resource, ObjectNode status, OutputFormat format) {
        if (format.view() != OutputFormat.View.TABLE) {
            throw OutputFormat.notAcceptable(true);
        }
        results.respondTable(call, resource.kind(), List.of(status), format);
    }

    private ObjectNode store() {
        boolean healthy = storeHealthy.getAsBoolean();
        ObjectNode status = JsonNodes.FACTORY.objectNode();
        status.putObject("metadata").put("name", STORE);
        status.putArray("conditions").addObject().put("type", "Healthy").put("status", healthy ? "True" : "False")
                .put("message", healthy ? "ok" : "store is not responding");
        return status;
    }
}

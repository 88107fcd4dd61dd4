package io.myriad.apiserver.http.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.aggregation.AnnotatedMetrics;
import io.myriad.apiserver.aggregation.SimulatedMetrics;
import io.myriad.apiserver.aggregation.UsageVersions;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.encoding.BufferedBody;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.model.simulation.SimulatedUsage;

/** Serves the resource, custom and external metrics APIs while they are simulated. */
public final class SimulatedMetricsEndpoint {
    private final SimulatedMetrics resources;
    private final UsageVersions versions;
    private final AnnotatedMetrics annotated;

    public SimulatedMetricsEndpoint(SimulatedMetrics resources, UsageVersions versions, AnnotatedMetrics annotated) {
        this.versions = versions;
        this.resources = resources;
        this.annotated = annotated;
    }

    /** Returns false if the API has nothing at the request's path. */
    boolean serve(HttpCall call, RequestInfo info) {
        ObjectNode answer = switch (info.group()) {
            case AnnotatedMetrics.CUSTOM -> custom(call, info);
            case AnnotatedMetrics.EXTERNAL -> external(call, info);
            default -> resource(call, info);
        };
        if (answer != null) {
            BufferedBody.respond(call, 200, ResultWriter.json(answer), OutputFormat.negotiate(call, false, false));
        }
        return answer != null;
    }

    private @Nullable ObjectNode resource(HttpCall call, RequestInfo info) {
        if (!info.subresource().isEmpty() || !List.of("nodes", "pods").contains(info.resource())) {
            return null;
        }
        ObjectNode answer = switch (info.verb()) {
            case "list" -> list(call, info);
            case "get" -> resources.get(info.resource(), info.namespace(), info.name());
            default -> throw ResourceEndpoint.methodNotAllowed();
        };
        if (answer == null) {
            throw new StatusException(Status.notFound(info.resource() + "." + info.group(), info.name()));
        }
        return answer;
    }

    private ObjectNode list(HttpCall call, RequestInfo info) {
        LabelSelector selector = selector(call, "labelSelector");
        String known = call.query().text(SimulatedUsage.UNLESS_VERSION);
        return known.isEmpty() || !info.resource().equals("pods")
                ? resources.list(info.resource(), info.namespace(), selector)
                : resources.listUnlessUnchanged(info.namespace(), selector, known, versions.of(info.namespace()));
    }

    /** The path is {@code RESOURCE/NAME/METRIC}, or {@code metrics/METRIC} for a metric of the namespace itself. */
    private @Nullable ObjectNode custom(HttpCall call, RequestInfo info) {
        boolean ofNamespace = info.resource().equals("metrics") && info.subresource().isEmpty() && info.named()
                && !info.namespace().isEmpty();
        if (!ofNamespace && (info.subresource().isEmpty() || !info.rest().isEmpty())) {
            return null;
        }
        requireVerb(info, "get");
        LabelSelector objects = selector(call, "labelSelector");
        LabelSelector series = selector(call, "metricLabelSelector");
        return annotated.custom(info.version(), ofNamespace
                ? new AnnotatedMetrics.Query("", "namespaces", info.namespace(), info.name(), objects, series)
                : new AnnotatedMetrics.Query(info.namespace(), info.resource(), info.name(), info.subresource(),
                        objects, series));
    }

    private @Nullable ObjectNode external(HttpCall call, RequestInfo info) {
        if (info.namespace().isEmpty() || info.named()) {
            return null;
        }
        requireVerb(info, "list");
        return annotated.external(info.version(), info.namespace(), info.resource(), selector(call, "labelSelector"));
    }

    private static void requireVerb(RequestInfo info, String verb) {
        if (!info.verb().equals(verb)) {
            throw ResourceEndpoint.methodNotAllowed();
        }
    }

    private static LabelSelector selector(HttpCall call, String parameter) {
        return LabelSelector.parse(call.query().text(parameter));
    }
}

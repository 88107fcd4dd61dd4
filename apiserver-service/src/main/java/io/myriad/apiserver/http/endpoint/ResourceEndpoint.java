package io.myriad.apiserver.http.endpoint;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StaleCache;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.AuditedResponse;
import io.myriad.apiserver.http.call.ClientAccount;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.RequestInterceptor;
import io.myriad.apiserver.http.call.StatusTree;
import io.myriad.apiserver.http.call.Warnings;
import io.myriad.apiserver.http.call.WebSocketHandshake;
import io.myriad.apiserver.http.encoding.BodyReader;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.http.metrics.WatchMetrics;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.watch.WatchFrames;
import io.myriad.apiserver.http.watch.WatchLoops;
import io.myriad.apiserver.http.watch.WatchRegistry;
import io.myriad.apiserver.http.watch.WatchResponse;
import io.myriad.apiserver.http.watch.WatchSlot;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.DeleteOptions;
import io.myriad.apiserver.registry.PatchType;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.RequestBody;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.apiserver.storage.WriteFailedException;

/** Serves stored resources: translates requests into operations of the registry, and their results into responses. */
public final class ResourceEndpoint {
    private static final GroupVersionKind DELETE_OPTIONS = new GroupVersionKind("", "v1", "DeleteOptions");

    private final Registry registry;
    private final ResultWriter results;
    private final WatchLoops loops = new WatchLoops();
    private final WatchRegistry watches;
    private final WatchMetrics metrics;
    private final ObjectType deleteOptionsType;
    private final RequestInterceptor interceptor;
    private final long minWatchMillis;
    private final RandomGenerator random;

    public ResourceEndpoint(Registry registry, ResultWriter results, Schema schema, WatchRegistry watches,
            WatchMetrics metrics, RequestInterceptor interceptor, long minWatchMillis, RandomGenerator random) {
        this.registry = registry;
        this.results = results;
        this.watches = watches;
        this.metrics = metrics;
        ObjectType type = schema.kind(DELETE_OPTIONS);
        if (type == null) {
            throw new IllegalStateException("missing from the schema tables: DeleteOptions");
        }
        this.deleteOptionsType = type;
        this.interceptor = interceptor;
        this.minWatchMillis = minWatchMillis;
        this.random = random;
    }

    /** Serves a request for a resource or its {@code status} subresource. */
    void serve(HttpCall call, RequestInfo info, User user, ServedResource resource) {
        boolean status = info.subresource().equals("status");
        switch (info.verb()) {
            case "get" -> get(call, info, resource);
            case "list" -> list(call, info, resource);
            case "watch" -> watch(call, info, resource);
            case "create" -> create(call, info, user, resource);
            case "update" -> update(call, info, user, resource, target(status));
            case "patch" -> patch(call, info, user, resource, target(status));
            case "delete" -> delete(call, info, user, resource);
            case "deletecollection" -> deleteCollection(call, info, user, resource);
            default -> throw methodNotAllowed();
        }
    }

    private static Strategy.Target target(boolean status) {
        return status ? Strategy.Target.STATUS : Strategy.Target.MAIN;
    }

    public static StatusException methodNotAllowed() {
        return new StatusException(StatusTree.general(StatusReason.METHOD_NOT_ALLOWED,
                "the server does not allow this method on the requested resource"));
    }

    static OutputFormat format(HttpCall call, ServedResource resource) {
        OutputFormat format = resource.custom()
                ? OutputFormat.negotiateCustom(call)
                : OutputFormat.negotiate(call, true, true);
        ResultWriter.checkTableOptions(call, format);
        return format;
    }

    private void get(HttpCall call, RequestInfo info, ServedResource resource) {
        OutputFormat format = format(call, resource);
        if (call.query().flag("export")) {
            throw new StatusException(
                    Status.badRequest("the export parameter, deprecated since v1.14, is no longer supported"));
        }
        results.write(call, registry.get(resource, info.namespace(), info.name(),
                call.query().text("resourceVersion")), format);
    }

    private void list(HttpCall call, RequestInfo info, ServedResource resource) {
        OutputFormat format = format(call, resource);
        ListParameters parameters = ListParameters.parse(call.query(), resource, info.namespace(), "", false);
        // Version 0 permits any state, however old.
        if (!parameters.list().resourceVersion().equals("0")) {
            requireCurrent(resource);
        }
        Result.Listing listing = registry.list(resource, parameters.list());
        call.account().add(ClientAccount.Cost.SCANNED, listing.list().scanned());
        if (!listing.list().continueToken().isEmpty()) {
            call.context().expectNextPage(listing.list().resourceVersion());
        }
        resource.form().prepare(listing.list().items());
        results.write(call, listing, format);
    }

    private static void requireCurrent(ServedResource resource) {
        if (resource.storage().isStale()) {
            throw new StatusException(StaleCache.status(resource.groupResource()));
        }
    }

    private void watch(HttpCall call, RequestInfo info, ServedResource resource) {
        if (!call.method().equals("GET")) {
            throw methodNotAllowed();
        }
        OutputFormat format = format(call, resource);
        if (format.encoding() == OutputFormat.Encoding.YAML) {
            throw OutputFormat.notAcceptable(!resource.custom());
        }
        ListParameters parameters = ListParameters.parse(call.query(), resource, info.namespace(),
                info.watchPath() ? info.name() : "", true);
        long millis = parameters.timeoutSeconds() > 0
                ? parameters.timeoutSeconds() * 1000
                : minWatchMillis + random.nextLong(minWatchMillis);
        requireCurrent(resource);
        if (resource.form().convertingBlocks() && parameters.watch().startsWithState()) {
            resource.form().prepare(resource.storage().list(new ObjectStorage.ListQuery(parameters.selection(), "0",
                    ObjectStorage.VersionMatch.UNSET, 0, "")).items());
        }
        WatchSlot slot = new WatchSlot(loops);
        WatchCursor cursor = interceptor.watching(call, info,
                resource.storage().watch(parameters.watch(), slot::ready), slot::ready);
        boolean started = false;
        try {
            boolean protobuf = format.encoding() == OutputFormat.Encoding.PROTOBUF;
            boolean webSocket = WebSocketHandshake.isRequested(call);
            call.responseHeaders().set("Content-Type",
                    protobuf ? format.encoding().mediaType() + ";stream=watch" : format.encoding().mediaType());
            ResponseStream stream = webSocket ? WebSocketHandshake.open(call, !protobuf) : call.stream(200, -1);
            if (stream == null) {
                return;
            }
            WatchMetrics.Meters counted = metrics.of(resource.name(), info.watchScope());
            WatchFrames frames = new WatchFrames(resource, format, results, call, !webSocket, counted);
            WatchResponse response = watches.add(counted.running(), call, resource.storage(),
                    done -> new WatchResponse(cursor, frames::append, stream, call.memory(), call.context(), loops,
                            parameters.bookmarks(), resource.form().convertingBlocks(), random, call.takeSeats(),
                            done));
            started = true;
            slot.fill(response);
            call.context().keepTurn();
            response.start(watches.isDraining() || call.isThrottleOutdated() ? 0 : millis);
        } finally {
            if (!started) {
                cursor.close();
            }
        }
    }

    private void create(HttpCall call, RequestInfo info, User user, ServedResource resource) {
        OutputFormat format = format(call, resource);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "CreateOptions", false, warnings);
        AuditedResponse audit = call.audit();
        RequestBody body = new RequestBody(call.body(), call.header("Content-Type"),
                audit != null && audit.record().wantsRequest(), given -> BodyReader.read(call, resource, given));
        Result result = registry.create(resource, body, request);
        results.write(call, result, format);
    }

    private void update(HttpCall call, RequestInfo info, User user, ServedResource resource,
            Strategy.Target target) {
        OutputFormat format = format(call, resource);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "UpdateOptions", false, warnings);
        Result renewed = target == Strategy.Target.MAIN && BodyReader.isUnauditedProtobuf(call)
                ? registry.renew(resource, call.body(), request)
                : null;
        Result result = renewed != null
                ? renewed
                : registry.update(resource, target, BodyReader.read(call, resource, request), request);
        results.write(call, result, format);
    }

    private void patch(HttpCall call, RequestInfo info, User user, ServedResource resource, Strategy.Target target) {
        PatchType type = patchType(call, resource);
        OutputFormat format = format(call, resource);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "PatchOptions", type == PatchType.APPLY,
                warnings);
        Result result = registry.patch(resource, target, type, call.body(), call.query().flag("force"), request);
        results.write(call, result, format);
    }

    /** Returns the request's patch type. Strategic merge patch is only supported for built-in kinds. */
    static PatchType patchType(HttpCall call, ServedResource resource) {
        String header = call.header("Content-Type");
        int semicolon = header.indexOf(';');
        String mediaType = semicolon < 0 ? header : header.substring(0, semicolon);
        List<PatchType> accepted = Stream.of(PatchType.values())
                .filter(type -> !resource.custom() || type != PatchType.STRATEGIC).toList();
        for (PatchType type : accepted) {
            if (type.mediaType().equals(mediaType)) {
                return type;
            }
        }
        String message = "the body of the request was in an unknown format - accepted media types include: "
                + accepted.stream().map(PatchType::mediaType).collect(Collectors.joining(", "));
        // For custom resources, upstream's error comes from another place and has no details.
        throw new StatusException(resource.custom()
                ? Status.of(StatusReason.UNSUPPORTED_MEDIA_TYPE, message)
                : StatusTree.general(StatusReason.UNSUPPORTED_MEDIA_TYPE, message));
    }

    private void delete(HttpCall call, RequestInfo info, User user, ServedResource resource) {
        OutputFormat format = format(call, resource);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "DeleteOptions", false, warnings);
        ObjectNode body = deleteBody(call, resource, request);
        Result result = registry.delete(resource, withDryRun(request, body), deleteOptions(call, resource, body));
        results.write(call, result, format);
    }

    private void deleteCollection(HttpCall call, RequestInfo info, User user, ServedResource resource) {
        OutputFormat format = format(call, resource);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "DeleteOptions", false, warnings);
        ObjectNode body = deleteBody(call, resource, request);
        ListParameters parameters = ListParameters.parse(call.query(), resource, info.namespace(), "", false);
        Result result;
        try {
            result = registry.deleteCollection(resource, parameters.list(), withDryRun(request, body),
                    deleteOptions(call, resource, body));
        } catch (WriteFailedException e) {
            // Clients repeat a request after 429, although other objects may have been deleted.
            throw e.status().reason() == StatusReason.TOO_MANY_REQUESTS
                    ? new StatusException(Status.internal(e.status().message()))
                    : e;
        }
        results.write(call, result, format);
    }

    private DeleteOptions deleteOptions(HttpCall call, ServedResource resource, @Nullable ObjectNode body) {
        DeleteOptions options = WriteParameters.delete(call.query(), body, registry.writes().features());
        if (resource.groupResource().equals("jobs.batch") && options.propagationPolicy() == null
                && options.orphanDependents() == null) {
            call.warnings().accept("child pods are preserved by default when jobs are deleted; set propagationPolicy="
                    + "Background to remove them or set propagationPolicy=Orphan to suppress this warning");
        }
        return options;
    }

    /** Returns the DeleteOptions of the body, or null; clients may send them in the group of the resource. */
    private @Nullable ObjectNode deleteBody(HttpCall call, ServedResource resource, WriteRequest request) {
        if (call.body().length == 0) {
            return null;
        }
        return BodyReader.readOptions(call, DELETE_OPTIONS.kind(), deleteOptionsType, request);
    }

    private static WriteRequest withDryRun(WriteRequest request, @Nullable ObjectNode body) {
        return body == null ? request : request.withDryRun(!body.path("dryRun").isEmpty());
    }
}

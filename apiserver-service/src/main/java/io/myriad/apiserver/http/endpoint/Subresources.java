package io.myriad.apiserver.http.endpoint;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.StatusTree;
import io.myriad.apiserver.http.call.Warnings;
import io.myriad.apiserver.http.encoding.BodyReader;
import io.myriad.apiserver.http.encoding.OutputFormat;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.http.proxy.ConnectOptions;
import io.myriad.apiserver.http.proxy.PodStreams;
import io.myriad.apiserver.http.proxy.ProxyEndpoint;
import io.myriad.apiserver.registry.CustomKind;
import io.myriad.apiserver.registry.DeleteOptions;
import io.myriad.apiserver.registry.PatchType;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.ScalePaths;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.registry.subresource.ObjectPart;
import io.myriad.apiserver.registry.subresource.PartialWrites;
import io.myriad.apiserver.registry.subresource.PodBinding;
import io.myriad.apiserver.registry.subresource.PodEviction;
import io.myriad.apiserver.registry.subresource.ScaleResource;
import io.myriad.apiserver.review.TokenRequests;
import io.myriad.apiserver.storage.CachedObject;

/** Serves subresources other than {@code status}: scale, binding, eviction, token, log and others. */
public final class Subresources implements SubresourceEndpoint {
    private static final GroupVersionResource BUDGETS = new GroupVersionResource("policy", "v1",
            "poddisruptionbudgets");
    /** Evictions are also accepted in their former beta version. */
    private static final Set<String> EVICTION_VERSIONS = Set.of("policy/v1", "policy/v1beta1");

    private final Schema schema;
    private final Registry registry;
    private final ResultWriter results;
    private final @Nullable TokenRequests tokens;
    private final PodBinding binding;
    private final @Nullable PodEviction eviction;
    private final Authorizer authorizer;
    private final Features features;
    private final PodStreams streams;
    private final ProxyEndpoint proxies;
    private final Map<GroupVersionResource, ScaleResource> scales = new ConcurrentHashMap<>();

    public Subresources(Schema schema, ResourceCatalog catalog, Registry registry, @Nullable TokenRequests tokens,
            Authorizer authorizer, ResultWriter results, PodStreams streams,
            ProxyEndpoint proxies) {
        this.schema = schema;
        this.features = catalog.features();
        this.registry = registry;
        this.results = results;
        this.tokens = tokens;
        this.binding = new PodBinding(registry);
        ServedResource budgets = catalog.state().served(BUDGETS);
        this.eviction = budgets == null ? null : new PodEviction(registry, budgets);
        this.authorizer = authorizer;
        this.streams = streams;
        this.proxies = proxies;
    }

    @Override
    public void serve(HttpCall call, RequestInfo info, User user, ServedResource resource,
            Resource.Subresource subresource) {
        switch (subresource.name()) {
            case "scale" -> part(call, info, user, resource, scaleOf(resource));
            case "token" -> token(call, info, user, resource, subresource);
            case "binding" -> bind(call, info, user, resource, info.name());
            case "eviction" -> evict(call, info, user, resource, subresource);
            case "log" -> streams.log(call, info);
            case "exec", "attach", "portforward" -> {
                if (features.isEnabled(Feature.AUTHORIZE_POD_WEBSOCKET_UPGRADE_CREATE_PERMISSION)) {
                    requireCreate(info, user);
                }
                streams.connect(call, info, admitConnection(call, info, user, resource, subresource));
            }
            case "proxy" -> {
                admitConnection(call, info, user, resource, subresource);
                proxies.serve(call, info);
            }
            default -> {
                if (!PartialWrites.serves(subresource.name())) {
                    throw StatusTree.notFound();
                }
                part(call, info, user, resource, new PartialWrites(registry, resource));
            }
        }
    }

    /** Requires the {@code create} verb for streaming into a pod, although a WebSocket upgrade is a GET. */
    private void requireCreate(RequestInfo info, User user) {
        Authorizer.Decision decision = authorizer.authorize(info.attributes(user).withVerb("create"));
        if (!decision.allowed()) {
            throw new StatusException(Status.forbidden(info.resource(), info.name(), decision.reason()));
        }
    }

    private ObjectNode admitConnection(HttpCall call, RequestInfo info, User user, ServedResource resource,
            Resource.Subresource subresource) {
        if (call.query().has("dryRun")) {
            throw new StatusException(Status.badRequest("dryRun is not supported"));
        }
        GroupVersionKind kind = subresource.kind();
        ObjectNode options = ConnectOptions.read(call.query(), info.rest(), kind, type(kind));
        AdmissionPlugin.Attributes write = new AdmissionPlugin.Attributes(AdmissionPlugin.Operation.CONNECT,
                resource.name(), kind, subresource.name(), info.namespace(), info.name(), user,
                options, null, false, call.warnings());
        registry.admission().admit(write);
        registry.admission().validate(write);
        return options;
    }

    private ScaleResource scaleOf(ServedResource resource) {
        ObjectType type = type(new GroupVersionKind("autoscaling", "v1", "Scale"));
        CustomKind custom = resource.customKind();
        // Not cached for custom resources, because their CRD may change.
        return custom != null
                ? new ScaleResource(registry, resource, type, custom.scalePaths())
                : scales.computeIfAbsent(resource.name(),
                        name -> new ScaleResource(registry, resource, type, ScalePaths.BUILTIN));
    }

    private void token(HttpCall call, RequestInfo info, User user, ServedResource resource,
            Resource.Subresource subresource) {
        if (tokens == null) {
            throw new StatusException(Status.internal("--service-account-signing-key-file is not set"));
        }
        OutputFormat format = OutputFormat.negotiate(call, true, false);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "CreateOptions", false, warnings);
        ObjectNode body = BodyReader.read(call, subresource.kind(), type(subresource.kind()), request);
        tokens.prepare(body, type(subresource.kind()), request.manager());
        AdmissionPlugin.Attributes write = request.creating(resource.name(), subresource.kind(), body);
        registry.admission().admit(write);
        CachedObject account = resource.storage().get(info.namespace(), info.name(), "");
        if (account == null) {
            throw new StatusException(Status.notFound(resource.groupResource(), info.name()));
        }
        tokens.answer(body, resource.form().decode(account), () -> registry.admission().validate(write), warnings);
        results.write(call, new Result.Tree(201, subresource.kind(), type(subresource.kind()), body, null), format);
    }

    /**
     * Binds a pod. {@code name} is empty for the legacy {@code bindings} resource, where only the body names the pod.
     */
    void bind(HttpCall call, RequestInfo info, User user, ServedResource pods, String name) {
        OutputFormat format = OutputFormat.negotiate(call, true, false);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "CreateOptions", false, warnings);
        GroupVersionKind kind = new GroupVersionKind("", "v1", "Binding");
        ObjectNode body = BodyReader.read(call, kind, type(kind), request);
        String pod = name.isEmpty() ? body.path("metadata").path("name").asString("") : name;
        Result result = binding.bind(pods, body, request.named(info.namespace(), pod));
        results.write(call, result, format);
    }

    private void evict(HttpCall call, RequestInfo info, User user, ServedResource pods,
            Resource.Subresource subresource) {
        if (eviction == null) {
            throw StatusTree.notFound();
        }
        OutputFormat format = OutputFormat.negotiate(call, true, false);
        Warnings warnings = call.warnings();
        WriteRequest request = WriteParameters.parse(call, info, user, "CreateOptions", false, warnings)
                .named(info.namespace(), info.name());
        ObjectNode body = BodyReader.readAnyOf(call, EVICTION_VERSIONS, subresource.kind(), type(subresource.kind()),
                request);
        ObjectNode sent = body.get("deleteOptions") instanceof ObjectNode options ? options : null;
        boolean dryRun = request.dryRun() || sent != null && !sent.path("dryRun").isEmpty();
        DeleteOptions options = sent == null
                ? DeleteOptions.NONE
                : WriteParameters.delete(call.query(), sent, registry.writes().features());
        Result result = eviction.evict(pods, body, options, request.withDryRun(dryRun));
        results.write(call, result, format);
    }

    /** Serves get, update and patch of a subresource. */
    private void part(HttpCall call, RequestInfo info, User user, ServedResource resource, ObjectPart part) {
        PatchType type = info.verb().equals("patch")
                ? ResourceEndpoint.patchType(call, resource)
                : null;
        OutputFormat format = ResourceEndpoint.format(call, resource);
        Warnings warnings = call.warnings();
        Result result;
        if (info.verb().equals("get")) {
            result = part.get(info.namespace(), info.name(), call.query().text("resourceVersion"));
        } else if (type != null) {
            WriteRequest request = WriteParameters.parse(call, info, user, "PatchOptions", type == PatchType.APPLY,
                    warnings);
            result = part.patch(type, call.body(), call.query().flag("force"), request);
        } else {
            WriteRequest request = WriteParameters.parse(call, info, user, "UpdateOptions", false, warnings);
            result = part.update(BodyReader.read(call, part.kind(), part.type(), request), request);
        }
        results.write(call, result, format);
    }

    private ObjectType type(GroupVersionKind kind) {
        ObjectType type = schema.kind(kind);
        if (type == null) {
            throw new IllegalStateException("missing from the schema tables: " + kind);
        }
        return type;
    }
}

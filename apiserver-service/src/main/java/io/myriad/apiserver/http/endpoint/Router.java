package io.myriad.apiserver.http.endpoint;

import java.util.List;
import java.util.Set;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.schema.Resource;
import io.myriad.apiserver.aggregation.Aggregator;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.Deprecations;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.PlainText;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.StatusTree;
import io.myriad.apiserver.registry.CustomKind;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;

/** Finds the endpoint that serves a request. */
public final class Router {
    private static final Set<String> ACROSS_NAMESPACES = Set.of("list", "watch");
    /** The only subresource that takes a further path, which is forwarded to the backend. */
    private static final String PROXY = "proxy";
    private static final GroupVersionResource DEFINITIONS = new GroupVersionResource("apiextensions.k8s.io", "v1",
            "customresourcedefinitions");

    private final ResourceCatalog catalog;
    private final ResourceEndpoint resources;
    private final SubresourceEndpoint subresources;
    private final VirtualEndpoint virtual;
    private final NonResourcePaths paths;
    private final ExtensionEndpoint extensions;

    public Router(ResourceCatalog catalog, ResourceEndpoint resources, SubresourceEndpoint subresources,
            VirtualEndpoint virtual, NonResourcePaths paths, ExtensionEndpoint extensions) {
        this.catalog = catalog;
        this.resources = resources;
        this.subresources = subresources;
        this.virtual = virtual;
        this.paths = paths;
        this.extensions = extensions;
    }

    public void route(HttpCall call, RequestInfo info, User user) {
        if (!info.isResource()) {
            if (!extensions.serve(call, info, user)) {
                paths.serve(call, info);
            }
            return;
        }
        GroupVersionResource name = new GroupVersionResource(info.group(), info.version(), info.resource());
        ResourceCatalog.State state = catalog.state();
        ServedResource served = state.served(name);
        Resource resource = served != null ? served.resource() : state.virtual().get(name);
        if (resource == null && extensions.serve(call, info, user)) {
            return;
        }
        if (resource == null) {
            requireReadable(state, DEFINITIONS, name.groupResource());
            requireReadable(state, Aggregator.API_SERVICES, info.version() + "." + info.group());
            // As upstream, only built-in groups return a Status for a 404.
            if (!state.isBuiltin(info.group())) {
                PlainText.notFound(call);
                return;
            }
            throw StatusTree.notFound();
        }
        boolean custom = served != null && served.custom();
        if (custom && !fitsScope(resource, info)) {
            PlainText.notFound(call);
            return;
        }
        requireFit(resource, info);
        if (served != null && served.customKind() instanceof CustomKind kind && !kind.deprecationWarning().isEmpty()) {
            call.warnings().accept(kind.deprecationWarning());
        }
        if (call.method().equals("HEAD") && !info.isProxied()) {
            throw ResourceEndpoint.methodNotAllowed();
        }
        if (!info.subresource().isEmpty()) {
            Resource.Subresource subresource = resource.subresource(info.subresource());
            if (subresource == null) {
                throw custom
                        ? new StatusException(Status.notFound(name.groupResource(), info.name()))
                        : StatusTree.notFound();
            }
            if (custom && !subresource.verbs().contains(info.verb())) {
                throw new StatusException(new Status(StatusReason.METHOD_NOT_ALLOWED.code(),
                        StatusReason.METHOD_NOT_ALLOWED,
                        info.verb() + " is not supported on resources of kind \"" + name.groupResource() + "\"",
                        new Status.Details("", name.group(), name.resource(), "", List.of(), 0)));
            }
            if (!info.isProxied()) {
                requireVerb(subresource.verbs(), info.verb());
            }
            Deprecations.warn(call, resource, catalog.features().version());
            if (served != null && info.subresource().equals("status")) {
                resources.serve(call, info, user, served);
            } else if (served != null) {
                subresources.serve(call, info, user, served, subresource);
            } else {
                throw StatusTree.notFound();
            }
            return;
        }
        requireVerb(resource.verbs(), info.verb());
        boolean onObject = call.method().equals("PUT") || call.method().equals("PATCH");
        if (call.method().equals("POST") && !info.name().isEmpty() || onObject && info.name().isEmpty()) {
            throw ResourceEndpoint.methodNotAllowed();
        }
        Deprecations.warn(call, resource, catalog.features().version());
        if (served == null) {
            virtual.serve(call, info, user, resource);
        } else {
            resources.serve(call, info, user, served);
        }
    }

    /** Fails instead of a 404 if the CRD or APIService that would define a resource is unreadable. */
    private static void requireReadable(ResourceCatalog.State state, GroupVersionResource definitions, String name) {
        ServedResource served = state.served(definitions);
        if (served != null) {
            var _ = served.storage().get("", name, "0");
        }
    }

    private static void requireVerb(Set<String> verbs, String verb) {
        if (!verbs.contains(verb)) {
            throw ResourceEndpoint.methodNotAllowed();
        }
    }

    /** Rejects a path that does not fit the resource, such as one with a namespace for a cluster-scoped resource. */
    private static void requireFit(Resource resource, RequestInfo info) {
        if (!info.rest().isEmpty() && !info.subresource().equals(PROXY)) {
            throw StatusTree.notFound();
        }
        if (!fitsScope(resource, info)) {
            throw resource.namespaced() && info.name().isEmpty()
                    ? ResourceEndpoint.methodNotAllowed()
                    : StatusTree.notFound();
        }
    }

    private static boolean fitsScope(Resource resource, RequestInfo info) {
        return resource.namespaced()
                ? !info.namespace().isEmpty() || ACROSS_NAMESPACES.contains(info.verb())
                : info.namespace().isEmpty();
    }
}

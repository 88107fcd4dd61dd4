package io.myriad.apiserver.http.endpoint;

import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.ObjectStorage.Estimate;

/** Estimates the work of a patch or of a request on a collection, before it is served. */
public record WorkEstimates(ResourceCatalog catalog) {
    /** Returns null for such a request on a resource that this server does not store. Does not block. */
    public @Nullable Estimate of(HttpCall call, RequestInfo info) {
        boolean watch = info.verb().equals("watch");
        boolean patch = info.verb().equals("patch");
        if (!watch && !patch && !info.verb().equals("list") && !info.verb().equals("deletecollection")) {
            return Estimate.NONE;
        }
        ServedResource resource = catalog.state()
                .served(new GroupVersionResource(info.group(), info.version(), info.resource()));
        if (resource == null) {
            return null;
        }
        if (patch) {
            return new Estimate(true, 1, resource.storage().cachedSize(info.namespace(), info.name()));
        }
        try {
            ListParameters parameters = ListParameters.parse(call.query(), resource, info.namespace(),
                    info.watchPath() ? info.name() : "", watch);
            return watch && !parameters.watch().startsWithState()
                    ? Estimate.NONE
                    : resource.storage().estimate(parameters.selection(), watch ? 0 : parameters.list().pageSize());
        } catch (StatusException e) {
            return Estimate.NONE; // the endpoint rejects the request, once it is authorized
        }
    }
}

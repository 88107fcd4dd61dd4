package io.myriad.apiserver.http.endpoint;

import io.myriad.api.schema.Resource;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;

/** Serves resources without storage: reviews, bindings, component statuses. */
interface VirtualEndpoint {
    void serve(HttpCall call, RequestInfo info, User user, Resource resource);
}

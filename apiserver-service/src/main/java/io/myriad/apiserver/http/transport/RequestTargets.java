package io.myriad.apiserver.http.transport;

import java.security.cert.X509Certificate;
import java.util.List;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Url;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.http.stream.ResponseWriter;

/** Splits the target of a request into its path and query. */
final class RequestTargets {

    private RequestTargets() {}

    /** Returns the call for a request, or null if its target has no valid path. */
    static @Nullable HttpCall call(String method, String target, HttpHeaders headers, byte[] body,
            List<X509Certificate> certificates, ResponseWriter writer) {
        int question = target.indexOf('?');
        String path = Url.unescape(question < 0 ? target : target.substring(0, question), false);
        if (path == null || !path.startsWith("/")) {
            return null;
        }
        return new HttpCall(method, target, path,
                question < 0 ? QueryParameters.NONE : QueryParameters.parse(target.substring(question + 1)), headers,
                body, certificates, writer);
    }
}

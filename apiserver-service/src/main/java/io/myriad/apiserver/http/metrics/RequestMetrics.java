package io.myriad.apiserver.http.metrics;

import java.security.cert.X509Certificate;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;

/** Records request metrics. */
public interface RequestMetrics {
    /** Records the start of a request. Run the result when its handler has returned. */
    Runnable started(HttpCall call, RequestInfo info);

    /** Returns the metrics of authentication and authorization. */
    AccessMetrics access();

    /** Attributes the costs of a request to its authenticated user. */
    void authenticated(HttpCall call, String user);

    /** Records the remaining lifetime of a client certificate that authenticated a request. */
    void clientCertificateUsed(X509Certificate certificate);

    /** Records a request that the server terminated in self-defense: 429 for overload, 504 for a timeout. */
    void terminated(HttpCall call, RequestInfo info, int code);
}

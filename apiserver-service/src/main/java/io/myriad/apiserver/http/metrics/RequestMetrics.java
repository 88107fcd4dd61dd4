package io.myriad.apiserver.http.metrics;

import java.security.cert.X509Certificate;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;

/** Counts requests. */
public interface RequestMetrics {
    /** A request begins; the result is called when its handler has returned. */
    Runnable started(HttpCall call, RequestInfo info);

    /** Somebody was recognized by this certificate. */
    void identified(X509Certificate certificate);

    /** A request was given up to protect the server: 429 if there are too many, 504 if it took too long. */
    void terminated(HttpCall call, RequestInfo info, int code);
}

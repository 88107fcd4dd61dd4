package io.myriad.apiserver.http.filter;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/** The request header authentication of a front proxy ({@code --requestheader-*}). */
public record RequestHeaderConfig(Supplier<List<X509Certificate>> authorities, List<String> allowedNames,
        List<String> userHeaders,
        List<String> uidHeaders, List<String> groupHeaders, List<String> extraPrefixes) {}

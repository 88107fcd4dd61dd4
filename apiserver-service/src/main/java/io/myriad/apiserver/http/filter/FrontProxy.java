package io.myriad.apiserver.http.filter;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Url;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.proxy.HeaderValues;
import io.myriad.certificates.CertificateSubject;

/**
 * Authenticates users by the headers of an authenticating proxy ({@code --requestheader-*}), accepted only over
 * connections with the proxy's client certificate.
 */
public final class FrontProxy {
    private final ClientCertificates certificates;
    private final List<String> allowedNames;
    private final List<String> userHeaders;
    private final List<String> uidHeaders;
    private final List<String> groupHeaders;
    private final List<String> extraPrefixes;

    public FrontProxy(ClientCertificates certificates, List<String> allowedNames, List<String> userHeaders,
            List<String> uidHeaders, List<String> groupHeaders, List<String> extraPrefixes) {
        this.certificates = certificates;
        this.allowedNames = allowedNames;
        this.userHeaders = userHeaders;
        this.uidHeaders = uidHeaders;
        this.groupHeaders = groupHeaders;
        this.extraPrefixes = extraPrefixes.stream().map(prefix -> prefix.toLowerCase(Locale.ROOT)).toList();
    }

    /** Returns the user from the headers; null if they name none or the client is not the trusted proxy. */
    @Nullable
    User user(HttpCall call) {
        String name = first(call, userHeaders);
        if (name.isEmpty() || !isProxy(call)) {
            return null;
        }
        List<String> groups = new ArrayList<>();
        for (String header : groupHeaders) {
            groups.addAll(all(call, header));
        }
        return new User(name, first(call, uidHeaders), List.copyOf(groups), extra(call, extraPrefixes)).authenticated();
    }

    private boolean isProxy(HttpCall call) {
        return certificates.verify(call.peerCertificates()) && (allowedNames.isEmpty()
                || allowedNames.contains(commonName(call.peerCertificates().getFirst())));
    }

    private static String commonName(X509Certificate certificate) {
        try {
            return CertificateSubject.of(certificate)
                    .commonName();
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    private static String first(HttpCall call, List<String> headers) {
        for (String header : headers) {
            String value = call.header(header);
            if (!value.isEmpty()) {
                return HeaderValues.decode(value);
            }
        }
        return "";
    }

    /** Returns the decoded values of all headers with this name. */
    static List<String> all(HttpCall call, String header) {
        return call.headers().getAll(header).stream().map(HeaderValues::decode).toList();
    }

    /** Returns the user's extras from the headers with one of these lower-case prefixes. */
    static Map<String, List<String>> extra(HttpCall call, List<String> prefixes) {
        Map<String, List<String>> extra = new LinkedHashMap<>();
        for (Map.Entry<String, String> header : call.headers()) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            for (String prefix : prefixes) {
                if (name.startsWith(prefix)) {
                    String key = Url.unescape(name.substring(prefix.length()), false);
                    extra.computeIfAbsent(key == null ? name.substring(prefix.length()) : key,
                            any -> new ArrayList<>(1)).add(HeaderValues.decode(header.getValue()));
                }
            }
        }
        return extra;
    }
}

package io.myriad.apiserver.http.filter;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.call.WebSocketHandshake;

/**
 * Removes the identity headers of a request: credentials, front proxy headers, and impersonation headers. This happens
 * once, right after authentication, so that no handler can forward them to a backend.
 */
public final class CredentialHeaders {
    private static final List<String> NAMES = List.of("Authorization", "X-Remote-User", "X-Remote-Uid",
            "X-Remote-Group");
    private static final List<String> PREFIXES = List.of("Impersonate-", "X-Remote-Extra-");

    private final List<String> names;
    private final List<String> prefixes;

    /** @param proxy the front proxy, whose headers are removed in addition to the standard ones, or null */
    public CredentialHeaders(@Nullable RequestHeaderConfig proxy) {
        this.names = proxy == null
                ? NAMES
                : union(List.of(NAMES, proxy.userHeaders(), proxy.uidHeaders(), proxy.groupHeaders()));
        this.prefixes = proxy == null ? PREFIXES : union(List.of(PREFIXES, proxy.extraPrefixes()));
    }

    private static List<String> union(List<List<String>> lists) {
        return lists.stream().flatMap(List::stream).map(String::strip).filter(name -> !name.isEmpty()).distinct()
                .toList();
    }

    void remove(HttpHeaders headers) {
        List<CharSequence> found = null;
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext();) {
            CharSequence name = all.next().getKey();
            if (isCredential(name)) {
                found = found == null ? new ArrayList<>(2) : found;
                found.add(name);
            }
        }
        if (found != null) {
            found.forEach(headers::remove);
        }
        WebSocketHandshake.removeToken(headers);
    }

    private boolean isCredential(CharSequence header) {
        for (int i = 0; i < names.size(); i++) {
            if (AsciiString.contentEqualsIgnoreCase(header, names.get(i))) {
                return true;
            }
        }
        for (int i = 0; i < prefixes.size(); i++) {
            String prefix = prefixes.get(i);
            if (AsciiString.regionMatchesAscii(header, true, 0, prefix, 0, prefix.length())) {
                return true;
            }
        }
        return false;
    }
}

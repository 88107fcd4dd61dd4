package io.myriad.apiserver.http.filter;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.proxy.HeaderValues;

/** The {@code Impersonate-*} headers, with which a request asks to act as another user. */
final class ImpersonationHeaders {
    private static final String PREFIX = "impersonate-";
    private static final List<String> EXTRA_PREFIX = List.of(PREFIX + "extra-");

    private ImpersonationHeaders() {}

    /**
     * Returns the user to impersonate, or null if there are no impersonation headers.
     *
     * @throws StatusException 400 if there are some but {@code Impersonate-User} is missing
     */
    static @Nullable User read(HttpCall call) {
        if (!isSent(call)) {
            return null;
        }
        String name = HeaderValues.decode(call.header("Impersonate-User"));
        String uid = HeaderValues.decode(call.header("Impersonate-Uid"));
        List<String> groups = FrontProxy.all(call, "Impersonate-Group");
        Map<String, List<String>> extra = FrontProxy.extra(call, EXTRA_PREFIX);
        if (!name.isEmpty()) {
            return new User(name, uid, groups, extra);
        }
        if (!uid.isEmpty() || !groups.isEmpty() || !extra.isEmpty()) {
            throw new StatusException(Status.badRequest("requested impersonation without impersonating a user name"));
        }
        return null;
    }

    private static boolean isSent(HttpCall call) {
        for (Map.Entry<String, String> header : call.headers()) {
            if (header.getKey().regionMatches(true, 0, PREFIX, 0, PREFIX.length())) {
                return true;
            }
        }
        return false;
    }
}

package io.myriad.testserver;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.registry.Updater;
import io.myriad.throwaway.Undo;

/** The pending conflicts. Each rejects one update or patch, the oldest first. */
final class Conflicts {
    private final Map<Long, ResourceMatcher> pending = new ConcurrentSkipListMap<>();
    private final AtomicLong lastKey = new AtomicLong();

    Undo add(ResourceMatcher matcher) {
        long key = lastKey.incrementAndGet();
        pending.put(key, matcher);
        return () -> pending.remove(key);
    }

    void check(RequestInfo request) {
        if (!request.verb().equals("update") && !request.verb().equals("patch")) {
            return;
        }
        pending.forEach((key, matcher) -> {
            if (matcher.matches(request) && pending.remove(key) != null) {
                GroupVersionResource name = new GroupVersionResource(request.group(), request.version(),
                        request.resource());
                throw new StatusException(
                        Status.conflict(name.groupResource(), request.name(), Updater.OPTIMISTIC_LOCK));
            }
        });
    }
}

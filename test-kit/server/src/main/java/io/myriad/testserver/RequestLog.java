package io.myriad.testserver;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.apiserver.http.call.RequestInfo;

/** The latest requests of tests, in the order of their responses. */
final class RequestLog {
    static final int MAX_ENTRIES = 50_000;

    private final Deque<Entry> entries = new ArrayDeque<>();

    record Entry(RequestInfo info, String user, String uri, int code) {
        /** Returns the components of the library's {@code RecordedRequest}. */
        Stream<String> values() {
            return Stream.of(info.verb(), info.group(), info.resource(), info.subresource(), info.namespace(),
                    info.name(), user, uri, Integer.toString(code));
        }
    }

    synchronized void add(Entry entry) {
        if (entries.size() == MAX_ENTRIES) {
            entries.removeFirst();
        }
        entries.addLast(entry);
    }

    /** Returns the requests in a namespace and those of its ServiceAccounts; all if it is empty. */
    synchronized List<Entry> in(String namespace) {
        String accounts = "system:serviceaccount:" + namespace + ":";
        return entries.stream().filter(entry -> namespace.isEmpty() || entry.info.namespace().equals(namespace)
                || entry.user.startsWith(accounts)).toList();
    }
}

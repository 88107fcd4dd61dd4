package io.myriad.check.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.check.model.ApiCall;
import io.myriad.check.model.ObjectKey;

/** The operator's requests in the order of their responses, and how long it has been quiet. Thread-safe. */
final class CallLog {
    /** Beyond this number, only a request with a new action or status code is kept. */
    static final int MAX_CALLS = 200_000;
    static final int MAX_DISTINCT = 20_000;
    private static final int MAX_MESSAGE_CHARACTERS = 16 << 10;

    private final long startNanos = System.nanoTime();
    private final List<ApiCall> calls = new ArrayList<>();
    private final Set<String> outcomes = new HashSet<>();
    private final Set<String> kindsSinceStart = new HashSet<>();
    private final Set<ObjectKey> written = new HashSet<>();
    private final Map<ObjectKey, Integer> writesInStep = new HashMap<>();
    private final Map<String, String> messages = new HashMap<>();
    private int mostWritesInStep;
    private int step;
    private boolean truncated;
    private long writeNanos = startNanos;
    private long newKindNanos = startNanos;

    long millis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }

    synchronized void beginStep(int index) {
        step = index;
        writesInStep.clear();
        mostWritesInStep = 0;
    }

    /** Notes that a new process of the operator begins. */
    synchronized void processStarts() {
        kindsSinceStart.clear();
    }

    /** Notes a request of any kind, such as {@code list pods} or {@code /version}. */
    synchronized void arrived(String kind) {
        if (kindsSinceStart.size() < MAX_DISTINCT && kindsSinceStart.add(kind)) {
            newKindNanos = System.nanoTime();
        }
    }

    synchronized ApiCall add(String verb, ObjectKey object, String subresource, String selector, int code,
            String message, Set<ApiCall.Trait> traits, ApiCall.@Nullable Change change) {
        ApiCall call = new ApiCall(millis(), step, verb, object, subresource, selector, code, shared(message), traits,
                change);
        if ((outcomes.size() < MAX_DISTINCT && outcomes.add(call.action() + code)) || calls.size() < MAX_CALLS) {
            calls.add(call);
        } else {
            truncated = true;
        }
        if (call.isWrite() && !call.isRedundant()) {
            writeNanos = System.nanoTime();
            if (written.size() < MAX_DISTINCT) {
                written.add(object);
            }
            if (written.contains(object)) {
                mostWritesInStep = Math.max(mostWritesInStep, writesInStep.merge(object, 1, Integer::sum));
            } else {
                truncated = true;
            }
        }
        return call;
    }

    /** Keeps one copy of a message, since retries repeat it. */
    private String shared(String message) {
        String text = message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARACTERS));
        return messages.size() < MAX_DISTINCT
                ? messages.computeIfAbsent(text, _ -> text)
                : messages.getOrDefault(text, "");
    }

    synchronized int step() {
        return step;
    }

    synchronized boolean hasRequestsOfProcess() {
        return !kindsSinceStart.isEmpty();
    }

    /** Returns the time since the process has sent a kind of request for the first time. */
    synchronized Duration sinceNewKind() {
        return Duration.ofNanos(System.nanoTime() - newKindNanos);
    }

    synchronized Duration sinceWrite() {
        return Duration.ofNanos(System.nanoTime() - writeNanos);
    }

    /** Returns the highest number of writes to one object in this step. */
    synchronized int mostWritesInStep() {
        return mostWritesInStep;
    }

    synchronized Set<ObjectKey> written() {
        return Set.copyOf(written);
    }

    /** Marks the recording as incomplete, so that no check passes on it. */
    synchronized void truncate() {
        truncated = true;
    }

    /** Whether a request, a written object or a required permission exceeded the limits, and was not recorded. */
    synchronized boolean isTruncated() {
        return truncated;
    }

    synchronized List<ApiCall> calls() {
        return List.copyOf(calls);
    }
}

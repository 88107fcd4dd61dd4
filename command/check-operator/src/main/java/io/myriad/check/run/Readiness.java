package io.myriad.check.run;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Snapshot;
import io.myriad.control.client.ApiObject;

/** Reads from the status of samples and pods what has not become ready. */
final class Readiness {
    private static final Set<String> READY_CONDITIONS = Set.of("Ready", "Available");
    private static final Pattern UNFINISHED = Pattern
            .compile("(?i).*(pending|creating|initiali[sz]ing|provisioning|starting|waiting|not.?ready|fail|error).*");

    private static final Pattern FINISHED = Pattern
            .compile("(?i)ready|running|available|active|healthy|succeeded|completed?|synced");

    private Readiness() {}

    /** Whether a custom resource says that it is ready. */
    static boolean reportsReady(Snapshot.Item sample) {
        JsonNode status = sample.object().path("status");
        Stream<JsonNode> conditions = status.path("conditions").valueStream()
                .filter(condition -> condition.path("status").stringValue("").equals("True"))
                .map(condition -> condition.path("type"));
        return status.path("ready").booleanValue(false)
                || Stream.concat(conditions, Stream.of("phase", "state").map(status::path))
                        .anyMatch(text -> FINISHED.matcher(text.stringValue("")).matches());
    }

    /** Whether a pod is being deleted, and its node has not confirmed that it has stopped. */
    static boolean isInGracePeriod(ObjectNode pod) {
        return pod.path("metadata").path("deletionGracePeriodSeconds").asLong(0) > 0;
    }

    /** Returns why a custom resource is not ready; empty if it is, or does not say. */
    static Optional<String> ofSample(Snapshot.Item sample) {
        JsonNode status = sample.object().path("status");
        Stream<String> phases = Stream.of("phase", "state").map(field -> status.path(field).stringValue(""))
                .filter(UNFINISHED.asMatchPredicate()).map(phase -> " is " + phase);
        return Stream.concat(failedConditions(status), phases).findFirst().map(cause -> sample.key() + cause);
    }

    /** Returns why a pod is not ready; empty if it is, or is terminating or has terminated. */
    static Optional<String> ofPod(ObjectNode pod) {
        JsonNode status = pod.path("status");
        String phase = status.path("phase").stringValue("");
        ApiObject object = ApiObject.of(pod);
        return phase.equals("Succeeded") || phase.equals("Failed") || isInGracePeriod(pod)
                ? Optional.empty()
                : failedConditions(status).findFirst()
                        .or(() -> Optional.of(" is " + phase).filter(_ -> !phase.equals("Running")))
                        .map(cause -> new ObjectKey("", "pods", object.namespace(), object.name()) + cause);
    }

    private static Stream<String> failedConditions(JsonNode status) {
        return status.path("conditions").valueStream()
                .filter(condition -> READY_CONDITIONS.contains(condition.path("type").stringValue(""))
                        && !condition.path("status").stringValue("").equals("True"))
                .map(condition -> (" is not " + condition.path("type").stringValue("") + ": "
                        + condition.path("message").stringValue(condition.path("reason").stringValue("")))
                        .replaceAll(": $", ""));
    }
}

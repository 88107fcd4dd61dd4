package io.myriad.apiserver.flowcontrol;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A parsed PriorityLevelConfiguration.
 *
 * @param uid empty if it is not persisted
 * @param exempt whether its requests are never queued or rejected
 * @param shares the {@code nominalConcurrencyShares}
 * @param lendablePercent the percentage of its seats that other levels may borrow
 * @param borrowingLimitPercent the seats it may borrow, as a percentage of its own; null for no limit
 * @param queuing the queuing configuration, or null if excess requests are rejected
 */
record PriorityLevelConfiguration(String name, String uid, boolean exempt, int shares, int lendablePercent,
        @Nullable Integer borrowingLimitPercent, @Nullable Queuing queuing) {
    /** Caps the number of queues. Validation accepts ten million, which would exhaust the heap on every start. */
    static final int MAX_QUEUES = 4_096;

    /**
     * The queuing configuration of a priority level.
     *
     * @param queues the number of queues
     * @param handSize the number of queues dealt to a flow
     * @param lengthLimit the maximum number of waiting requests per queue
     */
    record Queuing(int queues, int handSize, int lengthLimit) {}

    static PriorityLevelConfiguration of(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        JsonNode spec = object.path("spec");
        boolean exempt = spec.path("type").asString("").equals("Exempt");
        JsonNode settings = spec.path(exempt ? "exempt" : "limited");
        JsonNode borrowing = settings.path("borrowingLimitPercent");
        JsonNode queuing = settings.path("limitResponse").path("queuing");
        int queues = Math.clamp(queuing.path("queues").asInt(64), 1, MAX_QUEUES);
        return new PriorityLevelConfiguration(metadata.path("name").asString(""), metadata.path("uid").asString(""),
                exempt, settings.path("nominalConcurrencyShares").asInt(exempt ? 0 : 30),
                settings.path("lendablePercent").asInt(0), borrowing.isNumber() ? borrowing.asInt() : null,
                queuing.isObject()
                        ? new Queuing(queues, Math.clamp(queuing.path("handSize").asInt(8), 1, queues),
                                Math.max(1, queuing.path("queueLengthLimit").asInt(50)))
                        : null);
    }
}

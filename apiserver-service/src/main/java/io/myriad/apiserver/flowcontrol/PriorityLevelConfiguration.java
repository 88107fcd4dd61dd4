package io.myriad.apiserver.flowcontrol;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * How many seats a priority level has, and what happens when they are taken.
 *
 * @param uid empty for one that is not stored
 * @param exempt whether its requests are always served
 * @param shares of the server's seats, in proportion to those of the other levels
 * @param lendablePercent the part of its seats that other levels may use meanwhile
 * @param borrowingLimitPercent how many seats it may use of others, as a part of its own; null for any number
 * @param queuing where requests wait, or null if they are rejected
 */
record PriorityLevelConfiguration(String name, String uid, boolean exempt, int shares, int lendablePercent,
        @Nullable Integer borrowingLimitPercent, @Nullable Queuing queuing) {
    /** Validation accepts ten million queues, which would fill the heap at every start. */
    static final int MAX_QUEUES = 4_096;

    /**
     * Queues of waiting requests.
     *
     * @param queues how many there are
     * @param handSize how many of them a flow uses
     * @param lengthLimit how many requests wait in one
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

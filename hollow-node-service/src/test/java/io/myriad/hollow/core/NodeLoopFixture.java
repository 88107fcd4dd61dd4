package io.myriad.hollow.core;

import java.time.Instant;
import java.util.List;
import java.util.Random;

import tools.jackson.databind.JsonNode;

/** A loop whose time and answers the test decides. */
abstract class NodeLoopFixture {
    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    final FakeNodeApi api = new FakeNodeApi();
    long now;
    NodeLoop loop = loop(1, 100);

    NodeLoop loop(int nodes, long podStartMillis) {
        return new NodeLoop(profile(podStartMillis, false), nodes, api, api, () -> START.plusMillis(now), new Random(1),
                now);
    }

    static NodeProfile profile(long podStartMillis, boolean tainted) {
        return new NodeProfile("node-", 32_000, 256L << 30, 110, 40, 300_000, podStartMillis, 200, tainted, "127.0.0.1",
                10250, List.of());
    }

    void pass(long millis) {
        for (long until = now + millis; now < until; now += 10) {
            loop.step(now);
        }
        loop.step(now);
    }

    void tell(NodeInput input) {
        loop.submit(input);
        loop.step(now);
    }

    void registered() {
        pass(10);
        tell(new NodeInput.Registered(0, 201, true, true, "node-uid", "10.128.0.0/24", new byte[0]));
        tell(new NodeInput.LeaseWritten(0, 201, FakeNodeApi.lease("1")));
        api.take();
        api.events.clear();
    }

    static String condition(JsonNode status, String type) {
        for (JsonNode condition : status.path("conditions")) {
            if (condition.path("type").asString("").equals(type)) {
                return condition.path("status").asString("") + condition.path("reason").asString("");
            }
        }
        return "";
    }
}

package io.myriad.hollow.node;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Cidr;
import io.myriad.api.version.Features;
import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.Shard;

/** A loop whose time and answers the test decides. */
public abstract class NodeLoopFixture {
    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    public final FakeNodeApi api = new FakeNodeApi();
    public long now;
    public NodeLoop loop = loop(1, 100);

    public NodeLoop loop(int nodes, long podStartMillis) {
        return new NodeLoop(profile(podStartMillis, false), Shard.ALL, FakeNodeApi.nodes(nodes), api, api,
                () -> START.plusMillis(now), new Random(1),
                now);
    }

    public static NodeProfile profile(long podStartMillis, boolean tainted) {
        return new NodeProfile("node-", 32_000, 256L << 30, 110, 40, 300_000, podStartMillis, 200, tainted, "127.0.0.1",
                10250, List.of(), false, Features.LATEST);
    }

    public void pass(long millis) {
        for (long until = now + millis; now < until; now += 10) {
            loop.step(now);
        }
        loop.step(now);
    }

    public void tell(NodeInput input) {
        loop.submit(input);
        loop.step(now);
    }

    /** Returns the manifest of a node of the default pool. */
    public static ObjectNode manifest(int index) {
        return FakeNodeApi.manifest(profile(0, false), index);
    }

    /** Returns node-0 with the given pod CIDRs, separated by commas, and no status. */
    static ObjectNode withoutStatus(String ranges) {
        ObjectNode node = manifest(0).without("status");
        NodeObjects.setPodRanges(node, Stream.of(ranges.split(",")).map(Cidr::parse).toList());
        return node;
    }

    /** Starts the kubelets of the given Nodes, which get their Leases. */
    public void exist(ObjectNode... nodes) {
        pass(10);
        for (ObjectNode node : nodes) {
            tell(FakeNodeApi.seen(node, 1));
        }
        tell(new NodeInput.NodesListed(Map.of()));
        for (int i = 0; i < nodes.length; i++) {
            tell(new NodeInput.LeaseWritten(i, 201, FakeNodeApi.lease("1")));
        }
    }

    /** Shows node-0 as the node lifecycle controller marks an unreachable node. */
    void markedUnknown(long version) {
        ObjectNode node = manifest(0);
        node.path("status").path("conditions").forEach(condition -> ((ObjectNode) condition).put("status", "Unknown"));
        tell(FakeNodeApi.seen(node, version));
    }

    void registered() {
        exist(manifest(0));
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

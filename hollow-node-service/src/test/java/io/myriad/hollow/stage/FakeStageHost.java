package io.myriad.hollow.stage;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Simulates {@code node-1}, and records the pods and nodes that are handed over. */
final class FakeStageHost implements StageHost {
    final BlockingQueue<String> handOvers = new LinkedBlockingQueue<>();

    @Override
    public boolean has(String node) {
        return node.equals("node-1");
    }

    @Override
    public boolean isDown(String node) {
        return false;
    }

    @Override
    public boolean hasListedPods(String node) {
        return true;
    }

    @Override
    public List<String> addresses(String node) {
        return List.of("10.64.0.2");
    }

    @Override
    public String allocate(String node) {
        return "10.128.1.2";
    }

    @Override
    public void release(String node, String address) {}

    @Override
    public List<String> withOtherFamily(String node, String address) {
        return List.of(address);
    }

    @Override
    public int kubeletPort() {
        return 10250;
    }

    @Override
    public void podHandedOver(String node, String uid) {
        handOvers.add(uid);
    }

    @Override
    public void nodeHandedOver(String node) {
        handOvers.add(node);
    }
}

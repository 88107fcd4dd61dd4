package io.myriad.hollow.stage;

import java.util.List;

/** What stages need from the simulated nodes of this process. Thread-safe. */
public interface StageHost {
    /** Whether this process simulates the node. */
    boolean has(String node);

    /** Whether an outage keeps the node's kubelet from reaching the API server. */
    boolean isDown(String node);

    /** Whether the node's kubelet knows its pods, and so the IPs that are in use. */
    boolean hasListedPods(String node);

    /** Returns a node's IPs, primary first. */
    List<String> addresses(String node);

    /** Allocates a pod IP on a node; empty if none is free. */
    String allocate(String node);

    /** Releases an allocated IP that no pod's status has reported. */
    void release(String node, String address);

    /** Returns all IPs of the pod with the given primary IP. */
    List<String> withOtherFamily(String node, String address);

    /** Returns the advertised port of the kubelet API. */
    int kubeletPort();

    /** Called when stages have taken a pod from its kubelet, or have returned it. */
    void podHandedOver(String node, String uid);

    /** Called when stages have taken the status of a node from its kubelet, or have returned it. */
    void nodeHandedOver(String node);
}

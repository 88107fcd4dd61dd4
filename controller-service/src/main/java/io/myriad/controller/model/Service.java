package io.myriad.controller.model;

import java.util.List;

import io.myriad.api.selector.LabelSelector;
import io.myriad.control.events.ObjectReference;

/**
 * The cached fields of a Service.
 *
 * @param selector its pod selector, which matches nothing if its endpoints are managed externally
 * @param headless whether it has no cluster IP
 * @param families IPv4, IPv6 or both, primary first
 * @param publishNotReady its {@code publishNotReadyAddresses}
 * @param trafficDistribution its {@code spec.trafficDistribution}, or empty
 * @param unbalancedAddress its cluster IP while it waits for a load balancer address, otherwise empty
 */
public record Service(ObjectMeta meta, LabelSelector selector, boolean headless, List<String> families,
        boolean publishNotReady, List<Port> ports, String trafficDistribution, String unbalancedAddress) {
    /**
     * A Service port.
     *
     * @param target the target port: a number, or the name of a container port
     */
    public record Port(String name, String protocol, String appProtocol, String target) {
        /** Resolves the target port for a pod. Returns 0 if the pod has no port of that name. */
        public int number(Pod pod) {
            if (!target.isEmpty() && target.chars().allMatch(c -> c >= '0' && c <= '9')) {
                return Integer.parseInt(target);
            }
            for (Pod.Port port : pod.network().ports()) {
                if (port.name().equals(target) && port.protocol().equals(protocol)) {
                    return port.number();
                }
            }
            return 0;
        }
    }

    /** Whether the Service has a selector. */
    public boolean selectsPods() {
        return !selector.isNothing();
    }

    public boolean selects(Pod pod) {
        return selector.matches(pod.meta().labels());
    }

    /** Returns a reference to this Service for events. */
    public ObjectReference reference() {
        return ObjectReference.of("v1", "Service", meta.namespace(), meta.name(), meta.uid(), meta.resourceVersion());
    }
}

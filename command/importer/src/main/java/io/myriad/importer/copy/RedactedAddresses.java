package io.myriad.importer.copy;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Repairs the IP addresses that a support bundle has masked, on which controllers and kubelets would fail. */
final class RedactedAddresses {
    private static final String MASK = "HIDDEN";
    /** The size of 198.18.0.0/15, which is reserved for benchmarks. */
    private static final int ADDRESSES = 1 << 17;

    private int assigned;

    /** Returns whether the object had any. */
    boolean repair(Key key, ObjectNode object) {
        return switch (key.kind()) {
            case Key.POD -> {
                boolean host = remove(object.path("status"), "hostIP", "hostIPs");
                yield replacePodAddress(object) || host;
            }
            case Key.NODE -> {
                boolean range = remove(object.path("spec"), "podCIDR", "podCIDRs");
                yield removeNodeAddresses(object) || range;
            }
            case "Service" -> remove(object.path("spec"), "clusterIP", "clusterIPs");
            default -> false;
        };
    }

    /** Without an address, a pod would be started again and lose its status. */
    private boolean replacePodAddress(ObjectNode pod) {
        if (!remove(pod.path("status"), "podIP", "podIPs")) {
            return false;
        }
        int number = ++assigned % ADDRESSES;
        String address = "198." + (18 + (number >> 16)) + "." + ((number >> 8) & 0xff) + "." + (number & 0xff);
        pod.withObjectProperty("status").put("podIP", address).putArray("podIPs").addObject().put("ip", address);
        return true;
    }

    private static boolean removeNodeAddresses(ObjectNode node) {
        if (!(node.path("status").path("addresses") instanceof ArrayNode addresses)) {
            return false;
        }
        int before = addresses.size();
        return addresses.removeIf(address -> isMasked(address.path("address"))).size() < before;
    }

    private static boolean remove(JsonNode parent, String single, String list) {
        boolean masked = isMasked(parent.path(single));
        if (masked) {
            parent.asObject().remove(List.of(single, list));
        }
        return masked;
    }

    private static boolean isMasked(JsonNode value) {
        return value.stringValue("").contains(MASK);
    }
}

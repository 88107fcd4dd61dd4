package io.myriad.hollow;

import java.util.List;

import io.myriad.api.value.Cidr;
import io.myriad.api.value.Quantity;
import io.myriad.control.client.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.flags.FlagTable;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.hollow.core.NodeProfile;
import io.myriad.management.ServiceOptions;

/**
 * What the simulated nodes are told by their flags, which are in {@code flags.txt}. To change the number of nodes the process is started again with another {@code --nodes}: nodes that exist are
 * taken over with their running pods, new ones join, and those beyond the number are left alone like machines that were switched off; who switches them off for good deletes their Node objects.
 *
 * @param api where the API is
 * @param separateConnections whether each node has a connection of its own
 * @param nodes how many nodes there are
 * @param profile what they have in common
 * @param behavior what pods and nodes do
 * @param serving where the kubelets' API is served over TLS; its port is 0 for not at all
 * @param service what every service is told
 */
public record HollowNodeOptions(ClientConnection api, boolean separateConnections, int nodes, NodeProfile profile,
        BehaviorFile behavior,
        Serving serving,
        ServiceOptions service) {

    static final FlagTable FLAGS = FlagTable.of(HollowNodeOptions.class, "hollow-nodes",
            "Simulates nodes, with pods that run nothing.");

    /** Reads a command line. */
    public static HollowNodeOptions parse(String... arguments) {
        return of(FLAGS.parse(arguments));
    }

    static HollowNodeOptions of(Flags flags) {
        Serving serving = Serving.of(flags);
        NodeProfile profile = new NodeProfile(flags.text("--node-name-prefix"), quantity(flags, "--cpu").milliValue(),
                quantity(flags, "--memory").value(), flags.integer("--pods", 1, 32_000),
                flags.integer("--node-lease-duration-seconds", 4, 3_600),
                flags.millis("--node-status-update-frequency", 0), flags.millis("--pod-start-delay", 0),
                flags.millis("--pod-stop-delay", 0), flags.isOn("--taint"), kubeletHost(flags, serving),
                serving.port(), clusterRanges(flags));
        int nodes = flags.integer("--nodes", 0,
                profile.clusterRanges().isEmpty() ? profile.nodesMax() : Integer.MAX_VALUE);
        if (nodes > profile.nodesMax()) {
            throw new InvalidFlagException("--cluster-cidr has room for " + profile.nodesMax() + " nodes with "
                    + profile.pods() + " pods each, but --nodes is " + nodes + ": use a larger range");
        }
        return new HollowNodeOptions(ClientConnection.of(flags), flags.isOn("--separate-connections"),
                nodes, profile,
                behavior(flags), serving,
                ServiceOptions.of(flags));
    }

    private static BehaviorFile behavior(Flags flags) {
        BehaviorFile behavior = BehaviorFile.read("--behavior", flags.file("--behavior"));
        List<String> warnings = behavior.rules().warnings();
        if (flags.isOn("--strict-behavior") && !warnings.isEmpty()) {
            throw new InvalidFlagException("--behavior: " + flags.file("--behavior") + ": " + warnings.getFirst());
        }
        return behavior;
    }

    private static List<Cidr> clusterRanges(Flags flags) {
        List<String> given = flags.list("--cluster-cidr");
        try {
            List<Cidr> ranges = given.stream().map(Cidr::parse).toList();
            if (ranges.stream().map(Cidr::isIpv4).distinct().count() == ranges.size()) {
                return ranges;
            }
        } catch (IllegalArgumentException e) {
            // Said below.
        }
        throw InvalidFlagException.expecting("--cluster-cidr", String.join(",", given),
                "a range, or one for each IP family, such as 10.244.0.0/16,fd00:10:244::/48");
    }

    /** Nobody can connect to the address that stands for all of a machine. */
    private static String kubeletHost(Flags flags, Serving serving) {
        String advertised = flags.text("--advertise-address");
        boolean isAny = List.of("0.0.0.0", "::").contains(serving.address());
        return serving.port() == 0 ? "" : advertised.isEmpty() && !isAny ? serving.address() : advertised;
    }

    private static Quantity quantity(Flags flags, String name) {
        try {
            Quantity quantity = Quantity.parse(flags.text(name));
            if (quantity.signum() > 0) {
                return quantity;
            }
        } catch (IllegalArgumentException e) {
            // Said below.
        }
        throw InvalidFlagException.expecting(name, flags.text(name), "a quantity such as 500m or 64Gi");
    }
}

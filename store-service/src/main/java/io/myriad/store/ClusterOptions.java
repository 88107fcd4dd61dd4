package io.myriad.store;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

import io.myriad.flags.FlagValues;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.store.properties.ClusterProperties;
import io.myriad.store.raft.Member;
import io.myriad.store.server.options.FeatureGates;

/**
 * The cluster that a member creates or joins.
 *
 * @param self this member, one of {@code members}
 * @param members the initial cluster
 * @param existing whether the cluster is already running
 * @param snapshot an etcd snapshot that initializes an empty data directory, or null
 * @param forceNew whether a member with data continues as a cluster of one
 * @param rejoinWhenEmpty whether a member that lacks data rejoins its running cluster; see {@link Rejoin}
 * @param from the local address of connections to peers, or null for any
 */
record ClusterOptions(Member self, List<Member> members, boolean existing, @Nullable Path snapshot, boolean forceNew,
        boolean rejoinWhenEmpty, @Nullable InetAddress from) {
    private static final String ADVERTISED = "--initial-advertise-peer-urls";
    private static final String MEMBERS = "--initial-cluster";

    /** @param name of this member */
    static ClusterOptions of(ClusterProperties cluster, Flags flags, FeatureGates gates, String name) {
        List<URI> advertised = ListenOptions.requirePorts(ADVERTISED, cluster.initialAdvertisePeerUrls());
        List<Member> members = members(cluster, flags, name, advertised.stream().map(URI::toString).toList());
        Member self = members.stream().filter(member -> member.name().equals(name)).findFirst().orElseThrow();
        return new ClusterOptions(self, members,
                cluster.initialClusterState().equals("existing"),
                cluster.initialSnapshot(), cluster.forceNewCluster(),
                cluster.rejoinWhenEmpty(), gates.isOn("SetMemberLocalAddr") ? address(advertised) : null);
    }

    /** Returns the initial members except this one. */
    List<Member> others() {
        return members.stream().filter(member -> !member.equals(self)).toList();
    }

    private static List<Member> members(ClusterProperties cluster, Flags flags, String name, List<String> advertised) {
        Map<String, List<String>> byName = new LinkedHashMap<>();
        String given = cluster.initialCluster();
        for (String each : (given.isEmpty() ? name + "=" + String.join("," + name + "=", advertised) : given)
                .split(",")) {
            int separator = each.indexOf('=');
            if (separator < 1) {
                throw InvalidFlagException.expecting(MEMBERS, each, "NAME=URL");
            }
            URI url = ListenOptions.requirePort(MEMBERS,
                    FlagValues.parseUrl(MEMBERS, each.substring(separator + 1).strip()));
            byName.computeIfAbsent(each.substring(0, separator).strip(), absent -> new ArrayList<>())
                    .add(url.toString());
        }
        List<String> own = byName.get(name);
        if (own == null) {
            throw new InvalidFlagException(MEMBERS + " does not name this member, --name " + name);
        }
        if (flags.isGiven(ADVERTISED) && !new TreeSet<>(own).equals(new TreeSet<>(advertised))) {
            throw new InvalidFlagException(MEMBERS + " has " + String.join(",", own) + " for " + name + " but "
                    + ADVERTISED + " is " + String.join(",", advertised));
        }
        String token = cluster.initialClusterToken();
        return byName.entrySet().stream().map(entry -> Member.initial(entry.getKey(), entry.getValue(), token))
                .toList();
    }

    /** Returns the first advertised peer address. As in etcd, host names and loopback addresses are skipped. */
    private static @Nullable InetAddress address(List<URI> advertised) {
        for (URI url : advertised) {
            if (NetUtil.isValidIpV4Address(url.getHost()) || NetUtil.isValidIpV6Address(url.getHost())) {
                InetAddress address = InetAddress.ofLiteral(url.getHost());
                if (!address.isLoopbackAddress() && !address.isAnyLocalAddress()) {
                    return address;
                }
            }
        }
        return null;
    }
}

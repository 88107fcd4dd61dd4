package io.myriad.hollow.preflight;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;

/** The limits on a pod's host name and DNS configuration. */
public final class PodDns {
    public static final String CLUSTER_DOMAIN = "cluster.local";
    /** The conventional address of the cluster's DNS Service. */
    public static final String NAME_SERVER = "10.96.0.10";
    private static final int LABEL_LENGTH_MAX = 63;
    private static final int HOST_NAME_LENGTH_MAX = 64;
    private static final int NAME_SERVERS_MAX = 3;
    private static final int SEARCHES_MAX = 32;

    private PodDns() {}

    /** Returns why the kernel does not accept a pod's host name, or null if it does. */
    public static PodChecks.@Nullable Obstacle checkHostName(ObjectView metadata, ObjectView spec) {
        if (!spec.at("setHostnameAsFQDN").flag(false) || spec.at("subdomain").text().isEmpty()
                || spec.at("hostNetwork").flag(false)) {
            return null;
        }
        String host = (spec.at("hostname").text().isEmpty() ? metadata.at("name") : spec.at("hostname")).text();
        String name = String.join(".", host.substring(0, Math.min(host.length(), LABEL_LENGTH_MAX)),
                spec.at("subdomain").text(), metadata.at("namespace").text(), "svc", CLUSTER_DOMAIN);
        return name.length() <= HOST_NAME_LENGTH_MAX
                ? null
                : PodChecks.Obstacle.ofSandbox("failed to construct FQDN from pod hostname and cluster domain, FQDN "
                        + name + " is too long (" + HOST_NAME_LENGTH_MAX + " characters is the max, " + name.length()
                        + " characters requested)");
    }

    /** Returns the warnings about entries of {@code dnsConfig} that do not fit behind those of the cluster. */
    static List<String> warnings(String namespace, JsonNode spec) {
        String policy = spec.path("dnsPolicy").asString("ClusterFirst");
        boolean usesCluster = policy.equals("ClusterFirstWithHostNet")
                || (policy.equals("ClusterFirst") && !spec.path("hostNetwork").asBoolean(false));
        if (!usesCluster || !spec.has("dnsConfig")) {
            return List.of();
        }
        JsonNode config = spec.path("dnsConfig");
        return Stream.concat(
                excess(Stream.of(NAME_SERVER), config.path("nameservers"), NAME_SERVERS_MAX,
                        "Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver"),
                excess(Stream.of(namespace + ".svc.", "svc.", "").map(prefix -> prefix + CLUSTER_DOMAIN),
                        config.path("searches"), SEARCHES_MAX,
                        "Search Line limits were exceeded, some search paths have been omitted, the applied search"))
                .toList();
    }

    private static Stream<String> excess(Stream<String> ofCluster, JsonNode ofPod, int limit, String warning) {
        List<String> all = Stream.concat(ofCluster, ofPod.valueStream().map(JsonNode::asString)).distinct().toList();
        return all.size() <= limit
                ? Stream.empty()
                : Stream.of(warning + " line is: " + String.join(" ", all.subList(0, limit)));
    }
}

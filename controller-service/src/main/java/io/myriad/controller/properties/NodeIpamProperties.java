package io.myriad.controller.properties;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireRange;

/** The allocation of pod CIDRs to nodes. */
@ConfigurationProperties("myriad.controller")
public record NodeIpamProperties(
        boolean allocateNodeCidrs,
        List<String> clusterCidr,
        List<String> serviceClusterIpRange,
        int nodeCidrMaskSize,
        int nodeCidrMaskSizeIpv4,
        int nodeCidrMaskSizeIpv6) {
    public NodeIpamProperties {
        requireRange("--node-cidr-mask-size", nodeCidrMaskSize, 0, 128);
        requireRange("--node-cidr-mask-size-ipv4", nodeCidrMaskSizeIpv4, 0, 32);
        requireRange("--node-cidr-mask-size-ipv6", nodeCidrMaskSizeIpv6, 0, 128);
    }
}

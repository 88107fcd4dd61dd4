package io.myriad.apiserver.proxy;

import java.net.InetAddress;

import io.myriad.api.Status;
import io.myriad.api.StatusException;

/**
 * Restricts the addresses that the {@code proxy} subresources connect to, regardless of the status of a node or pod.
 */
final class ProxyAddresses {
    private static final InetAddress BROADCAST = InetAddress.ofLiteral("255.255.255.255");

    private ProxyAddresses() {}

    /** Whether an address is a global unicast address, which includes private networks. */
    static boolean isGlobalUnicast(InetAddress address) {
        return !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !address.isAnyLocalAddress()
                && !address.isMulticastAddress() && !address.equals(BROADCAST);
    }

    /** Whether a kubelet may have this address. Simulated kubelets usually run on the API server's machine. */
    static boolean isKubelet(InetAddress address, boolean simulated) {
        return isGlobalUnicast(address) || simulated && address.isLoopbackAddress();
    }

    static StatusException notAllowed() {
        return new StatusException(Status.badRequest("address not allowed"));
    }
}

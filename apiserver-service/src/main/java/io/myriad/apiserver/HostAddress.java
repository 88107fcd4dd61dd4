package io.myriad.apiserver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Determines the advertise address of a server that listens on all interfaces: that of the interface with the default
 * route, as in kube-apiserver. Only reads system tables; no packet is sent.
 */
final class HostAddress {
    /** The Linux routing table. On other systems it is absent, and the first interface is used. */
    static final Path ROUTES = Path.of("/proc/net/route");
    private static final String DEFAULT_DESTINATION = "00000000";

    private HostAddress() {}

    /** Returns the address to advertise: the given one, unless it is the wildcard address. */
    static InetAddress advertised(InetAddress address, Path routes) {
        if (!address.isAnyLocalAddress()) {
            return address;
        }
        List<InetAddress> found = addresses(defaultInterface(routes));
        return found.stream().filter(one -> one.getClass() == address.getClass()).findFirst()
                .orElse(found.isEmpty() ? InetAddress.getLoopbackAddress() : found.getFirst());
    }

    /** Whether the address is not local to this machine, as for a load balancer. */
    static boolean isForwarded(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) == null;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Returns the externally reachable addresses of this machine, those of the named interface first. */
    private static List<InetAddress> addresses(String first) {
        List<InetAddress> preferred = new ArrayList<>();
        List<InetAddress> others = new ArrayList<>();
        try {
            NetworkInterface.networkInterfaces().forEach(one -> one.inetAddresses()
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .forEach((one.getName().equals(first) ? preferred : others)::add));
        } catch (SocketException e) {
            return List.of();
        }
        preferred.addAll(others);
        return preferred;
    }

    private static String defaultInterface(Path routes) {
        try {
            for (String line : Files.readAllLines(routes)) {
                String[] columns = line.split("\\s+");
                if (columns.length > 1 && columns[1].equals(DEFAULT_DESTINATION)) {
                    return columns[0];
                }
            }
            return "";
        } catch (IOException e) {
            return "";
        }
    }
}

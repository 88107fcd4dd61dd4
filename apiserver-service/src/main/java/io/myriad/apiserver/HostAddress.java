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
    /** Where Linux lists its routes; absent elsewhere, and the first interface counts. */
    static final Path ROUTES = Path.of("/proc/net/route");
    private static final String DEFAULT_DESTINATION = "00000000";

    private HostAddress() {}

    /** The address itself, unless it stands for all addresses. */
    static InetAddress advertised(InetAddress address, Path routes) {
        if (!address.isAnyLocalAddress()) {
            return address;
        }
        List<InetAddress> found = addresses(defaultInterface(routes));
        return found.stream().filter(one -> one.getClass() == address.getClass()).findFirst()
                .orElse(found.isEmpty() ? InetAddress.getLoopbackAddress() : found.getFirst());
    }

    /** Whether this machine has no such address, so that something else listens there, such as a load balancer. */
    static boolean isForwarded(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) == null;
        } catch (SocketException e) {
            return false;
        }
    }

    /** What others can reach, the addresses of the named interface first. */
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

package io.myriad.local.cluster;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.stream.Collectors;

import io.myriad.terminal.UserError;

/** Checks addresses against this machine's network interfaces. */
public final class LocalAddress {
    private LocalAddress() {}

    /**
     * Checks that a server can listen on an address.
     *
     * @throws UserError listing this machine's addresses, if it does not have this one
     */
    public static void require(String address) {
        try {
            InetAddress wanted = InetAddress.ofLiteral(address);
            // Linux has all of 127.0.0.0/8 without listing it; macOS has only 127.0.0.1.
            if (NetworkInterface.getByInetAddress(wanted) == null
                    && !(wanted.isLoopbackAddress() && Ports.canListen(address, 0))) {
                throw new UserError(
                        "the API server cannot listen on " + address + ": this machine has the addresses " + all());
            }
        } catch (SocketException e) {
            // The API server reports the problem if it cannot bind.
        }
    }

    private static String all() throws SocketException {
        return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .filter(Inet4Address.class::isInstance).map(InetAddress::getHostAddress).sorted()
                .collect(Collectors.joining(", "));
    }
}

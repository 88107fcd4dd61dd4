package io.myriad.cli.cluster;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.stream.Collectors;

import io.myriad.cli.error.UserError;

/** The addresses of this machine. */
public final class LocalAddress {
    private LocalAddress() {}

    /**
     * Makes sure that a server can listen at an address.
     *
     * @throws UserError
     *             naming the addresses that there are, if this machine does not have it
     */
    public static void require(String address) {
        try {
            InetAddress wanted = InetAddress.ofLiteral(address);
            if (!wanted.isLoopbackAddress() && NetworkInterface.getByInetAddress(wanted) == null) {
                throw new UserError(
                        "the API server cannot listen on " + address + ": this machine has the addresses " + all());
            }
        } catch (SocketException unknown) {
            // The API server will find out.
        }
    }

    private static String all() throws SocketException {
        return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .filter(Inet4Address.class::isInstance).map(InetAddress::getHostAddress).sorted()
                .collect(Collectors.joining(", "));
    }
}

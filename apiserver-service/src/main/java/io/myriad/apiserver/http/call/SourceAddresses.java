package io.myriad.apiserver.http.call;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/** The IP addresses that a request came from, for audit events and for backends. */
public final class SourceAddresses {
    private SourceAddresses() {}

    /**
     * Returns the addresses from the proxy headers followed by the peer address, as in kube-apiserver. Any client can
     * set these headers, so values that are not IP addresses are skipped.
     */
    public static List<String> of(String forwardedFor, String realIp, SocketAddress peer) {
        List<String> addresses = new ArrayList<>();
        for (String forwarded : forwardedFor.split(",", -1)) {
            String address = parse(forwarded.strip());
            if (address != null) {
                addresses.add(address);
            }
        }
        String real = parse(realIp);
        if (real != null && !addresses.contains(real)) {
            addresses.add(real);
        }
        if (peer instanceof InetSocketAddress remote && remote.getAddress() != null) {
            String last = format(remote.getAddress());
            if (addresses.isEmpty() || !addresses.getLast().equals(last)) {
                addresses.add(last);
            }
        }
        return addresses;
    }

    private static @Nullable String parse(String text) {
        // Reject brackets and zone IDs, which Netty's parser would accept.
        InetAddress address = text.startsWith("[") || text.contains("%")
                ? null
                : NetUtil.createInetAddressFromIpAddressString(text);
        return address == null ? null : format(address);
    }

    /** Formats an IP address in its canonical form (RFC 5952). */
    public static String format(InetAddress address) {
        return NetUtil.toAddressString(address);
    }
}

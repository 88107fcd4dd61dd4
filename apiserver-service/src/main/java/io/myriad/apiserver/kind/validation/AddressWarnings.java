package io.myriad.apiserver.kind.validation;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.IpAddresses;
import io.myriad.api.value.IpPrefix;

/** Warnings for IP addresses and CIDRs that are accepted, but are ambiguous or not in canonical form (RFC 5952). */
public final class AddressWarnings {
    private static final String FUTURE = "\" will be considered invalid in a future Kubernetes release: use \"";

    private AddressWarnings() {}

    public static List<String> ofAddress(String at, String text) {
        String standard = Addresses.standardized(text);
        if (!standard.equals(text)) {
            return List.of(at + ": non-standard IP address \"" + text + FUTURE + standard + "\"");
        }
        InetAddress address = Addresses.isV6(text) ? IpAddresses.tryParse(text) : null;
        return address == null ? List.of() : compare(at + ": IPv6 address ", text, IpAddresses.format(address));
    }

    public static List<String> ofRange(String at, String text) {
        String standard = Addresses.standardized(text);
        if (!standard.equals(text)) {
            return List.of(IpPrefix.tryParse(text) instanceof IpPrefix given
                    ? at + ": CIDR value \"" + text + "\" is ambiguous in this context (should be \"" + standard
                            + "\" or \""
                            + new IpPrefix(given.address(), given.network().bits()) + "\"?)"
                    : at + ": non-standard CIDR value \"" + text + FUTURE + standard + "\"");
        }
        IpPrefix range = Addresses.isV6(text) ? IpPrefix.tryParse(text) : null;
        return range == null
                ? List.of()
                : compare(at + ": IPv6 CIDR value ", text,
                        range.toString());
    }

    private static List<String> compare(String start, String text, String canonical) {
        return text.equals(canonical)
                ? List.of()
                : List.of(start + "\"" + text + "\" should be in RFC 5952 canonical format (\"" + canonical + "\")");
    }

    /** Returns the warnings for a list of addresses, or of objects with an {@code ip} field. */
    public static List<String> ofAddresses(String at, JsonNode addresses) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            JsonNode address = addresses.get(i);
            texts.addAll(address.isObject()
                    ? ofAddress(at + "[" + i + "].ip", address.path("ip").stringValue(""))
                    : ofAddress(at + "[" + i + "]", address.stringValue("")));
        }
        return texts;
    }

    public static List<String> ofRanges(String at, JsonNode ranges) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            texts.addAll(ofRange(at + "[" + i + "]", ranges.get(i).stringValue("")));
        }
        return texts;
    }
}

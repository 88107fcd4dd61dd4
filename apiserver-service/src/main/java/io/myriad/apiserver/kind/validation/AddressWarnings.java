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
        InetAddress address = IpAddresses.tryParseLegacy(text);
        if (address == null) {
            return List.of();
        }
        String standard = IpAddresses.format(address);
        return Addresses.isLegacy(text)
                ? List.of(at + ": non-standard IP address \"" + text + FUTURE + standard + "\"")
                : compare(at + ": IPv6 address ", text, standard);
    }

    public static List<String> ofRange(String at, String text) {
        IpPrefix range = IpPrefix.tryParseLegacy(text);
        if (range == null) {
            return List.of();
        }
        String standard = range.network().toString();
        List<String> texts = new ArrayList<>();
        if (range.hasHostBits()) {
            texts.add(at + ": CIDR value \"" + text + "\" is ambiguous in this context (should be \"" + standard
                    + "\" or \"" + new IpPrefix(range.address(), range.network().bits()) + "\"?)");
        }
        if (Addresses.isLegacy(text)) {
            texts.add(at + ": non-standard CIDR value \"" + text + FUTURE + standard + "\"");
        }
        return texts.isEmpty() ? compare(at + ": IPv6 CIDR value ", text, standard) : texts;
    }

    private static List<String> compare(String start, String text, String canonical) {
        return text.equals(canonical)
                ? List.of()
                : List.of(start + "\"" + text + "\" should be in RFC 5952 canonical format (\"" + canonical + "\")");
    }

    /** Returns a new list with the warnings for a list of addresses, or of objects with an {@code ip} field. */
    public static List<String> ofAddresses(String at, JsonNode addresses) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            JsonNode address = addresses.get(i);
            String text = (address.isObject() ? address.path("ip") : address).stringValue("");
            if (!IpAddresses.isCanonicalV4(text)) {
                texts.addAll(ofAddress(at + "[" + i + (address.isObject() ? "].ip" : "]"), text));
            }
        }
        return texts;
    }

    /** Returns the warnings for the {@code status.loadBalancer} of a Service or Ingress. */
    public static List<String> ofLoadBalancer(JsonNode object) {
        return ofAddresses("status.loadBalancer.ingress", object.path("status").path("loadBalancer").path("ingress"));
    }

    public static List<String> ofRanges(String at, JsonNode ranges) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            texts.addAll(ofRange(at + "[" + i + "]", ranges.get(i).stringValue("")));
        }
        return texts;
    }
}

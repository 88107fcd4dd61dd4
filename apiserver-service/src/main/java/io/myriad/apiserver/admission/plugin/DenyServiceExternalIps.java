package io.myriad.apiserver.admission.plugin;

import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.apiserver.admission.AdmissionPlugin;

/**
 * Rejects new external IPs of Services, which could be used to intercept the traffic of others. Disabled by default.
 */
final class DenyServiceExternalIps implements AdmissionPlugin {
    @Override
    public String name() {
        return "DenyServiceExternalIPs";
    }

    @Override
    public void validate(Attributes attributes) {
        if (!attributes.resource().groupResource().equals("services") || !attributes.subresource().isEmpty()) {
            return;
        }
        if (!addresses(attributes.oldObject()).containsAll(addresses(attributes.object()))) {
            throw attributes.forbidden(
                    "Use of external IPs is denied by admission control");
        }
    }

    private static Set<String> addresses(@Nullable JsonNode service) {
        Set<String> addresses = new HashSet<>();
        if (service != null) {
            service.path("spec").path("externalIPs").forEach(address -> addresses.add(address.stringValue("")));
        }
        return addresses;
    }
}

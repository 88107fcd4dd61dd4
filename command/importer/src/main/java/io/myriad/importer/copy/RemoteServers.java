package io.myriad.importer.copy;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;

/** Finds what would make the API server of a copy call other servers. */
public final class RemoteServers {
    private RemoteServers() {}

    /** Whether an object registers admission webhooks or an extension server. */
    public static boolean isRegistration(JsonNode object) {
        GroupVersionKind kind = kindOf(object);
        return (kind.group().equals("admissionregistration.k8s.io") && kind.kind().endsWith("WebhookConfiguration"))
                || (kind.group().equals("apiregistration.k8s.io") && object.path("spec").hasNonNull("service"));
    }

    /** Removes the conversion webhook, if the object is a CustomResourceDefinition with one. Returns whether it is. */
    public static boolean removeConversionWebhook(ObjectNode object) {
        boolean found = kindOf(object).group().equals("apiextensions.k8s.io")
                && object.path("spec").path("conversion").has("webhook");
        if (found) {
            object.withObjectProperty("spec").putObject("conversion").put("strategy", "None");
        }
        return found;
    }

    private static GroupVersionKind kindOf(JsonNode object) {
        return GroupVersionKind.of(object.path("apiVersion").stringValue(""), object.path("kind").stringValue(""));
    }
}

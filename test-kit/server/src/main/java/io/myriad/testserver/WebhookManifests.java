package io.myriad.testserver;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.terminal.UserError;

/** Points the webhooks in an operator's manifests at another server. */
final class WebhookManifests {
    private WebhookManifests() {}

    /**
     * Returns the webhook configurations, and the definitions with a conversion webhook. Each webhook keeps its path.
     *
     * @param namespace the only namespace to which admission webhooks apply, or empty for all
     */
    static List<Manifest> redirect(List<Manifest> manifests, String url, String caBundle, String namespace) {
        List<Manifest> redirected = new ArrayList<>();
        for (Manifest original : manifests) {
            Manifest manifest = original.copy();
            if (manifest.kind().endsWith("WebhookConfiguration")) {
                manifest.object().path("webhooks").forEach(webhook -> setServer(webhook.asObject(), url, caBundle));
                if (!namespace.isEmpty()) {
                    restrict(manifest, namespace);
                }
                redirected.add(manifest);
            } else if (manifest.kind().equals(Manifest.DEFINITION)
                    && manifest.object().path("spec").path("conversion")
                            .path("webhook") instanceof ObjectNode webhook) {
                setServer(webhook, url, caBundle);
                redirected.add(manifest);
            }
        }
        if (redirected.isEmpty()) {
            throw new UserError("the manifests have no webhooks; name a file with a webhook configuration, "
                    + "or with a CustomResourceDefinition that has spec.conversion.webhook");
        }
        return redirected;
    }

    private static void setServer(ObjectNode webhook, String url, String caBundle) {
        JsonNode before = webhook.path("clientConfig");
        String path = before.has("url")
                ? URI.create(before.path("url").stringValue("")).getRawPath()
                : before.path("service").path("path").stringValue("");
        webhook.putObject("clientConfig").put("url", url + path).put("caBundle", caBundle);
    }

    private static void restrict(Manifest configuration, String namespace) {
        configuration.metadata().put("name", configuration.name() + "." + namespace);
        for (JsonNode webhook : configuration.object().path("webhooks")) {
            webhook.asObject().withObjectProperty("namespaceSelector").withArrayProperty("matchExpressions").addObject()
                    .put("key", "kubernetes.io/metadata.name").put("operator", "In").putArray("values").add(namespace);
        }
    }
}

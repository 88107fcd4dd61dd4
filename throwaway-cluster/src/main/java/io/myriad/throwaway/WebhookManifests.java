package io.myriad.throwaway;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.terminal.UserError;

/** Points the webhooks in an operator's manifests at another server. */
public final class WebhookManifests {
    private WebhookManifests() {}

    /**
     * Returns the webhook configurations, and the definitions with a conversion webhook. Each webhook keeps its path.
     *
     * @param namespace the only namespace to which admission webhooks apply, or empty for all
     */
    public static List<Manifest> redirect(List<Manifest> manifests, String url, String caBundle, String namespace) {
        List<Manifest> redirected = new ArrayList<>();
        for (Manifest original : manifests) {
            Manifest manifest = original.copy();
            webhooks(manifest).forEach(webhook -> setServer(webhook, url, caBundle));
            if (isConfiguration(manifest) && !namespace.isEmpty()) {
                restrict(manifest, namespace);
            }
            if (isConfiguration(manifest) || webhooks(manifest).findAny().isPresent()) {
                redirected.add(manifest);
            }
        }
        if (redirected.isEmpty()) {
            throw new UserError("the manifests have no webhooks; name a file with a webhook configuration, "
                    + "or with a CustomResourceDefinition that has spec.conversion.webhook");
        }
        return redirected;
    }

    public static boolean isConfiguration(Manifest manifest) {
        return manifest.kind().endsWith("WebhookConfiguration");
    }

    /** Returns the admission webhooks of a configuration, or the conversion webhook of a definition. */
    public static Stream<ObjectNode> webhooks(Manifest manifest) {
        Stream<JsonNode> found = isConfiguration(manifest)
                ? manifest.object().path("webhooks").valueStream()
                : Stream.of(manifest.object().path("spec").path("conversion").path("webhook"))
                        .filter(_ -> manifest.kind().equals(Manifest.DEFINITION));
        return found.filter(JsonNode::isObject).map(JsonNode::asObject);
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

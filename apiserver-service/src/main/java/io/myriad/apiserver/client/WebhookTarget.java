package io.myriad.apiserver.client;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.myriad.control.client.WebhookConnection;
import io.myriad.control.kubeconfig.KubeConfig;

/**
 * The server of the current context in a webhook's kubeconfig file.
 *
 * @param url the URL for messages, without credentials and query
 */
public record WebhookTarget(String url, WebhookConnection connection) {
    /** Throws if the file is not a usable kubeconfig; the message names the file and shows no secret. */
    public static WebhookTarget read(Path file) throws IOException {
        KubeConfig config;
        try {
            config = KubeConfig.readWebhook(file);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        return new WebhookTarget(config.server().toString().replaceFirst("\\?.*", ""),
                new WebhookConnection(config.server(), config.options(List.of(), "kube-apiserver/myriad")));
    }
}

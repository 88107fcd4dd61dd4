package io.myriad.bench.storm;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.LongAdder;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.WebhookServer;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;

/** A validating webhook for all Leases that accepts connections and never answers. Its failure policy is Ignore. */
final class DeadWebhook implements Webhook {
    private static final ApiPath CONFIGURATIONS = ApiPath
            .of(new GroupVersionResource("admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations"));
    private static final int BACKLOG = 4_096;

    private final ApiClient client;
    private final String name;
    private final ServerSocket listener;
    private final LongAdder calls = new LongAdder();

    private DeadWebhook(ApiClient client, String name, ServerSocket listener) {
        this.client = client;
        this.name = name;
        this.listener = listener;
    }

    static Webhook install(Target target, Workspace workspace, Settings settings) throws IOException {
        Webhook.requireLocal(target);
        ServerSocket listener = new ServerSocket(0, BACKLOG, InetAddress.ofLiteral(WebhookServer.HOST));
        DeadWebhook webhook = new DeadWebhook(target.client(), workspace.name(), listener);
        Thread.startVirtualThread(webhook::accept);
        ObjectNode configuration = workspace.owned("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration");
        configuration.set("webhooks", JsonMapper.shared().readTree("""
                [{"name": "dead.bench.myriad.io", "admissionReviewVersions": ["v1"], "sideEffects": "None",
                  "failurePolicy": "Ignore", "timeoutSeconds": 5, "clientConfig": {"url": "https://%s:%d"},
                  "rules": [{"apiGroups": ["coordination.k8s.io"], "apiVersions": ["*"], "resources": ["leases"],
                    "operations": ["CREATE", "UPDATE"]}]}]""".formatted(WebhookServer.HOST, listener.getLocalPort())));
        target.client().create(CONFIGURATIONS, configuration);
        return webhook;
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = listener.accept();
                calls.increment();
                Thread.startVirtualThread(() -> ignore(connection));
            }
        } catch (IOException _) {
            // The webhook has been closed.
        }
    }

    private static void ignore(Socket connection) {
        try (connection) {
            connection.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // The API server has given up.
        }
    }

    @Override
    public long calls() {
        return calls.sum();
    }

    @Override
    public void close() throws IOException {
        try (listener) {
            client.delete(CONFIGURATIONS.named(name), DeleteOptions.DEFAULT);
        }
    }
}

package io.myriad.local.cluster;

import java.security.cert.X509Certificate;
import java.util.Base64;

import io.myriad.certificates.Credential;
import io.myriad.certificates.Pem;
import io.myriad.terminal.Json;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Renders the self-contained kubeconfigs of a cluster, which can be copied to another machine.
 *
 * @param clusterName a DNS label; also the name of the context of the cluster's own identities
 * @param serverUrl a valid URL
 * @param authoritiesPem the certificates of the CAs that the clients trust
 */
public record Kubeconfigs(String clusterName, String serverUrl, String authoritiesPem) {
    /** Returns the kubeconfig of one of the cluster's own identities. */
    public String of(Credential credential) {
        return render(clusterName, credential);
    }

    /** Returns a kubeconfig with the context {@code USER@CLUSTER}, so that it can be merged with the others. */
    public String ofUser(String user, Credential credential) {
        return render(Json.of(user + "@" + clusterName), credential);
    }

    /** @param name the name of the context and the user, as a YAML scalar */
    private String render(String name, Credential credential) {
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - name: %1$s
                  cluster:
                    certificate-authority-data: %3$s
                    server: %2$s
                contexts:
                - name: %6$s
                  context:
                    cluster: %1$s
                    namespace: default
                    user: %6$s
                users:
                - name: %6$s
                  user:
                    client-certificate-data: %4$s
                    client-key-data: %5$s
                current-context: %6$s
                """.formatted(clusterName, serverUrl, base64(authoritiesPem), base64(credential.certificatePem()),
                base64(credential.privateKeyPem()), name);
    }

    /** Whether a kubeconfig embeds other CAs than these, or another certificate than this one. */
    boolean isOutdated(String kubeconfig, X509Certificate client) {
        return differs(kubeconfig, "certificate-authority-data: ", authoritiesPem)
                || differs(kubeconfig, "client-certificate-data: ", Pem.encode(client));
    }

    private static boolean differs(String kubeconfig, String field, String pem) {
        return kubeconfig.contains(field) && kubeconfig.lines().noneMatch(line -> line.endsWith(field + base64(pem)));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}

package io.myriad.cli.keys;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.certificates.PemKeys;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.files.TextFile;
import io.myriad.local.client.Concurrently;
import io.myriad.local.cluster.Pki;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The API objects that contain a cluster's CAs, or credentials that depend on its keys. */
public record KeyObjects(ApiClient client, Pki pki) {
    private static final ApiPath CONFIG_MAPS = ApiPath.of(Resources.CONFIG_MAPS);
    private static final ApiPath SECRETS = ApiPath.of(Resources.SECRETS);
    private static final ApiPath CLUSTER_INFO = CONFIG_MAPS.in("kube-public").named("cluster-info");
    private static final ApiPath EXTENSION_TRUST = CONFIG_MAPS.in("kube-system")
            .named("extension-apiserver-authentication");

    /** Gives joining nodes and extension servers exactly the CAs that the cluster trusts now. */
    public void publishAuthorities() throws IOException {
        String authorities = TextFile.readAscii(pki.certificate(Pki.Authority.CLUSTER));
        ObjectNode info = client.find(CLUSTER_INFO);
        if (info != null) {
            setData(CLUSTER_INFO, "kubeconfig",
                    info.path("data").path("kubeconfig").asString("").replaceAll("(certificate-authority-data: )\\S+",
                            "$1" + Base64.getEncoder().encodeToString(authorities.getBytes(UTF_8))));
        }
        // The API servers only add to this ConfigMap, and restore any further CAs that their flags name.
        if (client.find(EXTENSION_TRUST) != null) {
            setData(EXTENSION_TRUST, "client-ca-file", authorities);
            setData(EXTENSION_TRUST, "requestheader-client-ca-file",
                    TextFile.readAscii(pki.certificate(Pki.Authority.FRONT_PROXY)));
        }
    }

    private void setData(ApiPath object, String key, @Nullable String value) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("data").put(key, value);
        client.patch(object, PatchType.MERGE, patch);
    }

    /** Returns the Secrets with a service account token that another key than the current one has signed. */
    public List<ApiPath> formerTokens() throws IOException {
        PublicKey key = PemKeys.readPublicKeys(pki.serviceAccountPublicKey()).getFirst();
        return Lists.all(client, SECRETS, Selection.fields("type=kubernetes.io/service-account-token"),
                secret -> Optional.of(SECRETS.in(secret.namespace()).named(secret.name()))
                        .filter(_ -> isSignedByAnother(secret.content().path("data").path("token").asString(""), key)))
                .stream().flatMap(Optional::stream).toList();
    }

    /** Verifies the signature, since these tokens do not name their key. An empty token is about to be issued. */
    private static boolean isSignedByAnother(String encodedToken, PublicKey key) {
        try {
            String token = new String(Base64.getDecoder().decode(encodedToken), UTF_8);
            int end = token.lastIndexOf('.');
            if (end < 0) {
                return false;
            }
            Signature signature = Signature.getInstance(key instanceof ECPublicKey ec
                    ? "SHA" + Math.min(ec.getParams().getCurve().getField().getFieldSize(), 512)
                            + "withECDSAinP1363Format"
                    : "SHA256withRSA");
            signature.initVerify(key);
            signature.update(token.substring(0, end).getBytes(UTF_8));
            return !signature.verify(Base64.getUrlDecoder().decode(token.substring(end + 1)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return true;
        }
    }

    /** Removes the {@link #formerTokens} from their Secrets, for which the controllers then issue new ones. */
    public void renewTokens() throws IOException, InterruptedException {
        Concurrently.forEach(formerTokens(), secret -> setData(secret, "token", null));
    }

    /** Withdraws the credentials of other keys from data that has been restored. */
    public void dropFormerCredentials() throws IOException, InterruptedException {
        publishAuthorities();
        renewTokens();
        ApiPath system = SECRETS.in("kube-system");
        Lists.all(client, system, Selection.fields("type=bootstrap.kubernetes.io/token"),
                secret -> system.named(secret.name())).forEach(token -> client.delete(token, DeleteOptions.DEFAULT));
    }
}

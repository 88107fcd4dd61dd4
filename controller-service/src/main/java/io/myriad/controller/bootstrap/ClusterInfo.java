package io.myriad.controller.bootstrap;

import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The data of the {@code cluster-info} ConfigMap: a kubeconfig and one signature per bootstrap token, with which a
 * joining node verifies the cluster.
 */
final class ClusterInfo {
    private static final String KUBECONFIG = "kubeconfig";
    private static final String SIGNATURE_PREFIX = "jws-kubeconfig-";

    private ClusterInfo() {}

    /**
     * Returns the data with signatures for exactly these tokens. Data without a kubeconfig is returned unchanged.
     *
     * @param tokens token secrets by token ID
     */
    static Map<String, String> signed(Map<String, String> data, Map<String, String> tokens) {
        String kubeconfig = data.get(KUBECONFIG);
        if (kubeconfig == null) {
            return data;
        }
        Map<String, String> signed = new TreeMap<>(data);
        signed.keySet().removeIf(key -> key.startsWith(SIGNATURE_PREFIX));
        tokens.forEach((id, secret) -> signed.put(SIGNATURE_PREFIX + id, signature(kubeconfig, id, secret)));
        return signed;
    }

    /** Computes a detached JSON Web Signature (RFC 7515, appendix F). */
    private static String signature(String content, String id, String secret) {
        String header = base64("{\"alg\":\"HS256\",\"kid\":\"" + id + "\"}");
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
            return header + ".." + Base64.getUrlEncoder().withoutPadding()
                    .encodeToString(mac.doFinal((header + "." + base64(content)).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available", e);
        }
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }
}

package io.myriad.controller.certificates;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.myriad.certificates.CertificateRequest;

/** The built-in signers. Each validates that a request matches its purpose. */
public enum Signer {
    /** Signs kubelet serving certificates. */
    KUBELET_SERVING("kubernetes.io/kubelet-serving") {
        @Override
        String problem(CertificateRequest request, Set<String> usages) {
            if (!request.organizations().equals(NODES)) {
                return NOT_NODES;
            }
            if (!request.hasDnsNames() && !request.hasAddresses()) {
                return "DNS or IP subjectAltName is required";
            }
            if (request.hasEmailAddresses()) {
                return "Email subjectAltNames are not allowed";
            }
            if (request.hasUris()) {
                return "URI subjectAltNames are not allowed";
            }
            String wrong = usageProblem(usages, "server auth");
            return !wrong.isEmpty() || request.commonName().startsWith(NODE) ? wrong : NOT_A_NODE;
        }
    },
    /** Signs kubelet client certificates for the API server. */
    KUBELET_CLIENT("kubernetes.io/kube-apiserver-client-kubelet") {
        @Override
        String problem(CertificateRequest request, Set<String> usages) {
            if (!request.organizations().equals(NODES)) {
                return NOT_NODES;
            }
            if (request.hasDnsNames()) {
                return "DNS subjectAltNames are not allowed";
            }
            if (request.hasEmailAddresses()) {
                return "Email subjectAltNames are not allowed";
            }
            if (request.hasAddresses()) {
                return "IP subjectAltNames are not allowed";
            }
            if (request.hasUris()) {
                return "URI subjectAltNames are not allowed";
            }
            return request.commonName().startsWith(NODE) ? usageProblem(usages, "client auth") : NOT_A_NODE;
        }
    },
    /** Signs client certificates for the API server. */
    API_CLIENT("kubernetes.io/kube-apiserver-client") {
        @Override
        String problem(CertificateRequest request, Set<String> usages) {
            for (String usage : usages) {
                if (!Set.of(SIGNATURE, ENCIPHERMENT, "client auth").contains(usage)) {
                    return "invalid usage for client certificate: " + usage;
                }
            }
            return usages.contains("client auth")
                    ? ""
                    : "missing required usage for client certificate: client auth";
        }
    },
    /** Signs any request, with no guarantee of trust. Only the v1beta1 API could request it. */
    LEGACY_UNKNOWN("kubernetes.io/legacy-unknown") {
        @Override
        String problem(CertificateRequest request, Set<String> usages) {
            return "";
        }
    };

    private static final List<String> NODES = List.of("system:nodes");
    private static final String NODE = "system:node:";
    private static final String NOT_NODES = "subject organization is not system:nodes";
    private static final String NOT_A_NODE = "subject common name does not begin with system:node:";
    private static final String SIGNATURE = "digital signature";
    private static final String ENCIPHERMENT = "key encipherment";

    private final String signerName;

    Signer(String signerName) {
        this.signerName = signerName;
    }

    /** Returns its {@code spec.signerName}. */
    String signerName() {
        return signerName;
    }

    /** Returns why the signer rejects a request, or empty if the request is valid. */
    abstract String problem(CertificateRequest request, Set<String> usages);

    /** Validates the usages. Key encipherment is optional, because only RSA keys support it. */
    private static String usageProblem(Set<String> usages, String purpose) {
        Set<String> all = new TreeSet<>(Set.of(SIGNATURE, ENCIPHERMENT, purpose));
        return usages.equals(all) || usages.equals(Set.of(SIGNATURE, purpose))
                ? ""
                : "usages did not match [" + String.join(" ", all) + "]";
    }
}

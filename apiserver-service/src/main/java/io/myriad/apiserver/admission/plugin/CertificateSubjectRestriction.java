package io.myriad.apiserver.admission.plugin;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;

import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.certificates.CertificateSubject;

/**
 * Rejects requests to the signer {@code kubernetes.io/kube-apiserver-client} for certificates of the group {@code
 * system:masters}.
 */
final class CertificateSubjectRestriction implements AdmissionPlugin {
    private static final String SIGNER = "kubernetes.io/kube-apiserver-client";
    private static final String GROUP = "system:masters";

    @Override
    public String name() {
        return "CertificateSubjectRestriction";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.CREATE);
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode request = attributes.object();
        if (request == null
                || !attributes.resource().groupResource().equals("certificatesigningrequests.certificates.k8s.io")
                || !request.path("spec").path("signerName").asString("").equals(SIGNER)) {
            return;
        }
        List<String> groups;
        try {
            groups = groups(request.path("spec").path("request").asString(""));
        } catch (IOException | IllegalArgumentException e) {
            throw attributes.forbidden("failed to parse CSR: " + e.getMessage());
        }
        if (groups.contains(GROUP)) {
            throw attributes.forbidden("use of " + SIGNER + " signer with " + GROUP + " group is not allowed");
        }
    }

    private static List<String> groups(String base64) throws IOException {
        try (PEMParser parser = new PEMParser(
                new StringReader(new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1)))) {
            if (parser.readObject() instanceof PKCS10CertificationRequest request) {
                return CertificateSubject.of(request.getSubject()).organizations();
            }
            throw new IOException("PEM block type must be CERTIFICATE REQUEST");
        }
    }
}

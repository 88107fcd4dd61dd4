package io.myriad.apiserver.admission.plugin;

import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.authorization.Authorizer;

/**
 * Checks the permission to {@code approve} or {@code sign} for a signer, by its name or its domain ({@code
 * example.com/*}), when a CertificateSigningRequest is approved or signed.
 */
final class CertificateRights implements AdmissionPlugin {
    private static final String GROUP = "certificates.k8s.io";

    private final String name;
    private final String verb;
    private final String subresource;
    private final Authorizer authorizer;

    private CertificateRights(String name, String verb, String subresource, Authorizer authorizer) {
        this.name = name;
        this.verb = verb;
        this.subresource = subresource;
        this.authorizer = authorizer;
    }

    static CertificateRights toApprove(Authorizer authorizer) {
        return new CertificateRights("CertificateApproval", "approve", "approval", authorizer);
    }

    static CertificateRights toSign(Authorizer authorizer) {
        return new CertificateRights("CertificateSigning", "sign", "status", authorizer);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.UPDATE);
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode request = attributes.object();
        ObjectNode old = attributes.oldObject();
        if (request == null || old == null || !attributes.subresource().equals(subresource)
                || !attributes.resource().groupResource().equals("certificatesigningrequests." + GROUP)) {
            return;
        }
        boolean signs = !Objects.equals(request.path("status").path("certificate"),
                old.path("status").path("certificate"))
                || !same(request.path("status").path("conditions"), old.path("status").path("conditions"));
        if (verb.equals("sign") && !signs) {
            return;
        }
        String signer = old.path("spec").path("signerName").asString("");
        if (!allowed(authorizer, attributes, verb, signer)) {
            throw attributes.forbidden(
                    "user not permitted to " + verb + " requests with signerName \"" + signer + "\"");
        }
    }

    private static boolean same(JsonNode one, JsonNode other) {
        return one.isEmpty() && other.isEmpty() || one.equals(other);
    }

    /** Whether the user is authorized for a verb on this signer name or on its domain wildcard. */
    static boolean allowed(Authorizer authorizer, Attributes attributes, String verb, String signer) {
        return Stream.of(signer, signer.replaceFirst("/.*", "/*")).anyMatch(name -> authorizer.authorize(
                new Authorizer.Attributes(attributes.user(), verb, "", GROUP, "*", "signers", "", name, "", ""))
                .allowed());
    }
}

package io.myriad.apiserver.admission.plugin;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.authorization.Authorizer;

/** Checks the permission to {@code attest} for the signer of a ClusterTrustBundle. */
final class ClusterTrustBundleAttest implements AdmissionPlugin {
    private final Authorizer authorizer;

    ClusterTrustBundleAttest(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public String name() {
        return "ClusterTrustBundleAttest";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode bundle = attributes.object();
        if (bundle == null
                || !attributes.resource().groupResource().equals("clustertrustbundles.certificates.k8s.io")) {
            return;
        }
        String signer = bundle.path("spec").path("signerName").stringValue("");
        if (!signer.isEmpty() && !GarbageCollectorFields.isOnlyChange(bundle, attributes.oldObject())
                && !CertificateRights.allowed(authorizer, attributes, "attest", signer)) {
            throw attributes.forbidden(
                    "user not permitted to attest for signerName \"" + signer + "\"");
        }
    }
}

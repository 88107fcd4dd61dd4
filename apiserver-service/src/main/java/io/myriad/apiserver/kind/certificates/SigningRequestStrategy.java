package io.myriad.apiserver.kind.certificates;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Certificates;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;

/**
 * The strategy of CertificateSigningRequests. The spec is immutable, and admission sets the requester in it. The signer
 * writes the status, except for the approval conditions, which only the {@code approval} subresource can change.
 */
public final class SigningRequestStrategy implements Strategy {
    private static final Set<String> USAGES = Set.of("signing", "digital signature", "content commitment",
            "key encipherment", "key agreement", "data encipherment", "cert sign", "crl sign", "encipher only",
            "decipher only", "any", "server auth", "client auth", "code signing", "email protection", "s/mime",
            "ipsec end system", "ipsec tunnel", "ipsec user", "timestamping", "ocsp signing", "microsoft sgc",
            "netscape sgc");

    private final InstantSource clock;

    public SigningRequestStrategy(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void prepareForCreate(ObjectNode request) {
        request.remove("status");
    }

    @Override
    public void prepareForUpdate(Target target, ObjectNode request, ObjectNode old) {
        Defaults.keep(request, old, "spec");
        switch (target) {
            case MAIN -> Defaults.keep(request, old, "status");
            case STATUS -> SigningRequestStatus.prepare(request, old, clock.instant());
        }
    }

    @Override
    public List<FieldError> validateCreate(ObjectNode request) {
        List<FieldError> errors = new ArrayList<>();
        Check spec = Check.of(request, errors).at("spec");
        Check pem = spec.at("request");
        String problem = Certificates.requestProblem(Certificates.decoded(pem.text()));
        if (problem != null) {
            pem.invalid(problem);
        }
        Check usages = spec.at("usages");
        if (usages.empty()) {
            usages.required();
        }
        usages.items(usage -> usage.oneOfAlways(USAGES.stream().sorted().toArray(String[]::new)));
        usages.unique("", usage -> usage.stringValue(""));
        Check signer = spec.at("signerName").required();
        if (signer.is("kubernetes.io/legacy-unknown")) {
            signer.invalid("the legacy signerName is not allowed via this API version");
        } else if (!signer.empty()) {
            CertificateStrategies.signer(signer);
        }
        Check seconds = spec.at("expirationSeconds");
        if (seconds.present() && seconds.number() < 600) {
            seconds.invalid("may not specify a duration less than 600 seconds (10 minutes)");
        }
        return errors;
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode request, ObjectNode old) {
        // An update of the object itself keeps both spec and status.
        return target == Target.MAIN ? List.of() : SigningRequestStatus.validate(request, old, false);
    }

    @Override
    public NameRule nameRule() {
        return NameRule.PATH_SEGMENT;
    }

    @Override
    public Set<String> resetFields(Target target) {
        return target == Target.MAIN ? Set.of("spec", "status") : Set.of("spec", "status.conditions");
    }

    @Override
    public Map<String, List<String>> selectableFields() {
        return Map.of("spec.signerName", List.of("spec", "signerName"));
    }

    @Override
    public boolean selectableByNamespace() {
        return false;
    }
}

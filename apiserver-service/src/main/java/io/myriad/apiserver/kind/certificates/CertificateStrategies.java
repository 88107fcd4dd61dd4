package io.myriad.apiserver.kind.certificates;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Certificates;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.kind.validation.NameRule;

/** The strategies of the certificates group, except for CertificateSigningRequests. */
public final class CertificateStrategies {
    private static final long MIN_SECONDS = 3600;
    private static final long MAX_SECONDS = 91L * 24 * 3600;
    private static final int MAX_BUNDLE_BYTES = 1 << 20;

    private static final int SIGNER_DOMAIN_LIMIT = 253;
    /** The maximum length of a signer name: {@code DOMAIN/NAMESPACE.NAME}. */
    private static final int SIGNER_LIMIT = 253 + 1 + 63 + 1 + 253;

    private CertificateStrategies() {}

    public static Strategy trustBundle() {
        return DeclaredStrategy.plain().conditionalUpdates().rules(check -> {
            Check spec = check.at("spec");
            Check signer = spec.at("signerName");
            if (!signer.empty()) {
                signer(signer);
            }
            check.at("metadata").at("name").named(name -> bundleNameProblems(name, signer.text()));
            Check bundle = spec.at("trustBundle").maxLength(MAX_BUNDLE_BYTES);
            if (bundle.passed()) {
                Certificates.anchorProblems(bundle.text()).forEach(
                        problem -> bundle.fresh().add(FieldError.invalid(bundle.path(), "<value omitted>", problem)));
            }
        }).createRules(check -> check.at("metadata").at("generateName").named(prefix -> bundleNameProblems(
                Names.maskTrailingHyphen(prefix), check.at("spec").at("signerName").text())))
                .updateRules((check, old) -> check.at("spec").at("signerName")
                        .unchanged(old.path("spec").path("signerName")))
                .selectable(Map.of("spec.signerName", List.of("spec", "signerName"))).notSelectableByNamespace()
                .named(NameRule.PATH_SEGMENT);
    }

    /** Validates a ClusterTrustBundle's name, which must start with its signer name if it has one. */
    private static List<String> bundleNameProblems(String name, String signer) {
        String prefix = signer.isEmpty() ? "" : signer.replace('/', ':') + ":";
        if (!name.startsWith(prefix)) {
            return List.of("ClusterTrustBundle for signerName " + signer + " must be named with prefix " + prefix);
        }
        if (signer.isEmpty() && name.indexOf(':') >= 0) {
            return List.of("ClusterTrustBundle without signer name must not have \":\" in its name");
        }
        return Names.dns1123Subdomain(name.substring(prefix.length()));
    }

    public static void signer(Check signer) {
        if (signer.empty()) {
            signer.required();
            return;
        }
        int slash = signer.text().indexOf('/');
        if (slash < 0 || slash != signer.text().lastIndexOf('/')) {
            signer.invalid("must be a fully qualified domain and path of the form 'example.com/signer-name'");
            return;
        }
        String domain = signer.text().substring(0, slash);
        String path = signer.text().substring(slash + 1);
        if (domain.length() > SIGNER_DOMAIN_LIMIT) {
            signer.fresh().add(FieldError.tooLong(signer.path(), SIGNER_DOMAIN_LIMIT));
        }
        labels(signer, domain, Names::dns1123Label);
        if (domain.indexOf('.') < 0) {
            signer.fresh().invalidKey(domain, "should be a domain with at least two segments separated by dots");
        }
        labels(signer, path, Names::dns1123Subdomain);
        if (signer.text().length() > SIGNER_LIMIT) {
            signer.fresh().add(FieldError.tooLong(signer.path(), SIGNER_LIMIT));
        }
    }

    /** Validates each dot-separated label and reports the first invalid one. */
    private static void labels(Check signer, String text, Function<String, List<String>> rule) {
        for (String label : text.split("\\.", -1)) {
            List<String> problems = rule.apply(label);
            problems.forEach(
                    problem -> signer.fresh().invalidKey(text, "validating label \"" + label + "\": " + problem));
            if (!problems.isEmpty()) {
                return;
            }
        }
    }

    public static Strategy podCertificateRequest(InstantSource clock) {
        return DeclaredStrategy.withStatus().statusKeepsMetadata().conditionalUpdates().rules(check -> {
            Check spec = check.at("spec");
            Check signer = spec.at("signerName").required();
            if (!signer.empty()) {
                signer(signer);
            }
            for (String field : new String[]{"podName", "serviceAccountName", "nodeName"}) {
                spec.at(field).on(presentText(spec.at(field))).matches(Names::dns1123Subdomain);
            }
            for (String field : new String[]{"podUID", "serviceAccountUID", "nodeUID"}) {
                Check uid = spec.at(field);
                if (uid.empty()) {
                    uid.invalid("must not be empty");
                } else if (uid.text().length() > 128) {
                    uid.invalid("must be at most 128 bytes long");
                }
            }
            Check seconds = spec.at("maxExpirationSeconds");
            if (seconds.present() && (seconds.number() < MIN_SECONDS || seconds.number() > MAX_SECONDS)) {
                seconds.invalid("must be in the range [" + MIN_SECONDS + ", " + MAX_SECONDS + "]");
            }
        }).createRules(check -> {
            LabelValidation.userAnnotations(check.at("spec").at("unverifiedUserAnnotations"));
            PodCertificateValidation.proof(check.at("spec"));
        })
                .statusRules((check, old) -> PodCertificateValidation.status(check, old, clock.instant()))
                .updateRules((check, old) -> check.at("spec").unchanged(old.path("spec"))).defaults(request -> {
                    if (request.path("spec") instanceof ObjectNode spec) {
                        Defaults.number(spec, "maxExpirationSeconds", 86_400);
                    }
                }).selectable(Map.of("spec.signerName", List.of("spec", "signerName"), "spec.podName",
                        List.of("spec", "podName"), "spec.nodeName", List.of("spec", "nodeName")))
                .notSelectableByNamespace();
    }

    /** Returns the value as a string node, so that a missing value is validated as empty. */
    private static JsonNode presentText(Check check) {
        return StringNode.valueOf(check.text());
    }
}

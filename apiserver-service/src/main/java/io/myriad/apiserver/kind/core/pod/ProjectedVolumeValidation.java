package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.certificates.CertificateStrategies;
import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;

/** Validates projected volumes. */
final class ProjectedVolumeValidation {
    private static final long TOKEN_SECONDS_MIN = 600;
    private static final long TOKEN_SECONDS_MAX = 1L << 32;
    private static final long CERTIFICATE_SECONDS_MIN = 3600;
    private static final long DAY_SECONDS = 86_400;
    private static final long CERTIFICATE_SECONDS_MAX = 91 * DAY_SECONDS;
    private static final String[] CERTIFICATE_PATHS = {"credentialBundlePath", "keyPath", "certificateChainPath"};

    private ProjectedVolumeValidation() {}

    static void validate(Check volume) {
        Set<String> paths = new HashSet<>();
        volume.at("sources").items(source -> {
            int kinds = 0;
            for (String kind : new String[]{"secret", "configMap", "downwardAPI", "serviceAccountToken",
                    "clusterTrustBundle", "podCertificate"}) {
                Check part = source.at(kind);
                if (part.present()) {
                    kinds++;
                    validate(volume, part, kind, paths);
                }
            }
            if (kinds > 1) {
                source.forbidden("may not specify more than 1 volume type per source");
            }
        });
    }

    private static void validate(Check volume, Check part, String kind, Set<String> paths) {
        switch (kind) {
            case "secret", "configMap" -> {
                part.at("name").required();
                VolumeValidation.keys(part.at("items"));
                part.at("items").items(item -> claim(volume, item.at("path"), paths));
            }
            case "downwardAPI" -> {
                VolumeValidation.downward(part, part.at("items"));
                part.at("items").items(item -> claim(volume, item.at("path"), paths));
            }
            case "serviceAccountToken" -> {
                Check seconds = part.at("expirationSeconds");
                if (seconds.number() < TOKEN_SECONDS_MIN) {
                    seconds.invalid("may not specify a duration less than 10 minutes");
                } else if (seconds.number() > TOKEN_SECONDS_MAX) {
                    seconds.invalid("may not specify a duration larger than 2^32 seconds");
                }
                // Upstream's error path omits the source.
                VolumeSourceValidation.inside(volume.at("path").on(part.at("path").value()).required());
            }
            case "clusterTrustBundle" -> {
                bundle(part);
                VolumeSourceValidation.inside(part.at("path").required());
                claim(volume, part.at("path"), paths);
            }
            default -> certificate(volume, part, paths);
        }
    }

    /** Reports a file path that the volume already uses. */
    private static void claim(Check volume, Check path, Set<String> paths) {
        if (!path.empty() && !paths.add(path.text())) {
            volume.fresh().invalid("conflicting duplicate paths");
        }
    }

    private static void bundle(Check part) {
        Check name = part.at("name");
        Check signer = part.at("signerName");
        if (name.present() && signer.present()) {
            part.invalid("only one of name and signerName may be used");
        } else if (name.present()) {
            if (name.empty()) {
                name.fresh().required("must be a valid object name");
            }
            // The name of a signer's bundle has the signer name as a prefix; validate only the rest.
            name.matches(text -> Names.dns1123Subdomain(text.substring(text.lastIndexOf(':') + 1)));
            if (part.at("labelSelector").present()) {
                part.at("labelSelector").invalid("labelSelector must be unset if name is specified");
            }
        } else if (signer.present()) {
            if (signer.empty()) {
                signer.fresh().required("must be a valid signer name");
            }
            CertificateStrategies.signer(signer);
            LabelValidation.selector(part.at("labelSelector"));
        } else {
            part.add(FieldError.required(part.path(), "either name or signerName must be specified"));
        }
    }

    private static void certificate(Check volume, Check part, Set<String> paths) {
        CertificateStrategies.signer(part.at("signerName"));
        LabelValidation.userAnnotations(part.at("userAnnotations"));
        Check type = part.at("keyType");
        List<String> types = List.of("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519");
        if (!types.contains(type.text())) {
            type.add(FieldError.notSupported(type.path(), type.text(), types));
        }
        Check seconds = part.at("maxExpirationSeconds");
        long limit = part.at("signerName").text().startsWith("kubernetes.io/") ? DAY_SECONDS : CERTIFICATE_SECONDS_MAX;
        if (seconds.present() && seconds.number() < CERTIFICATE_SECONDS_MIN) {
            seconds.invalid("if provided, maxExpirationSeconds must be >= " + CERTIFICATE_SECONDS_MIN);
        } else if (seconds.number() > limit) {
            seconds.invalid("if provided, maxExpirationSeconds must be <= " + limit);
        }
        boolean any = false;
        for (String field : CERTIFICATE_PATHS) {
            VolumeSourceValidation.inside(part.at(field));
            claim(volume, part.at(field), paths);
            any |= !part.at(field).empty();
        }
        if (!any) {
            part.add(FieldError.required(part.path(),
                    "specify at least one of credentialBundlePath, keyPath, and certificateChainPath"));
        }
    }
}

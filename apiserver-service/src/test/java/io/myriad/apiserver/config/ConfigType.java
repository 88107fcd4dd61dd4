package io.myriad.apiserver.config;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;

import io.myriad.apiserver.admission.plugin.AdmissionSettings;
import io.myriad.apiserver.audit.AuditPolicy;
import io.myriad.apiserver.authentication.oidc.AuthenticationConfiguration;
import io.myriad.apiserver.authorization.config.AuthorizationConfiguration;
import io.myriad.apiserver.encryption.EncryptionConfiguration;
import io.myriad.apiserver.encryption.KmsPlugins;

/** The types of the API server's configuration files. */
enum ConfigType {
    AUTHENTICATION("--authentication-config", "apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration"),
    AUTHORIZATION("--authorization-config", "apiserver.config.k8s.io/v1, kind: AuthorizationConfiguration"),
    ENCRYPTION("--encryption-provider-config", "apiserver.config.k8s.io/v1, kind: EncryptionConfiguration"),
    AUDIT("--audit-policy-file", "audit.k8s.io/v1, kind: Policy"),
    ADMISSION("--admission-control-config-file", "apiserver.config.k8s.io/v1, kind: AdmissionConfiguration");

    final String flag;
    private final String type;

    ConfigType(String flag, String type) {
        this.flag = flag;
        this.type = type;
    }

    static ConfigType of(RecordedCase one) {
        return valueOf(one.columns().getFirst().toUpperCase(Locale.ROOT));
    }

    /** The content of a case's file. */
    static String document(RecordedCase one) {
        // Without the comment, kube-apiserver would take the file for JSON.
        return "# YAML\n{apiVersion: " + of(one).type + ", " + one.columns().get(2) + "}";
    }

    /** @param file where the document is */
    ConfigFile.Decoder<Object> decoder(Path file) {
        return document -> switch (this) {
            case AUTHENTICATION ->
                AuthenticationConfiguration.of(document, List.of(RealApiServer.ISSUER), InstantSource.system());
            case AUTHORIZATION -> AuthorizationConfiguration.of(document);
            case AUDIT -> AuditPolicy.of(document);
            case ADMISSION -> AdmissionSettings.of(document, file);
            case ENCRYPTION -> {
                try (KmsPlugins plugins = new KmsPlugins()) {
                    yield EncryptionConfiguration.of(document, plugins);
                }
            }
        };
    }
}

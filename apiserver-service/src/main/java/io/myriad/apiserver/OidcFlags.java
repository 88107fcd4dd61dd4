package io.myriad.apiserver;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authentication.oidc.AuthenticationConfiguration;
import io.myriad.flags.Flags;

/** The flags that describe one issuer of tokens. */
final class OidcFlags {
    private OidcFlags() {}

    /** What they say; null if they name no issuer. */
    static AuthenticationConfiguration.@Nullable Flags read(Flags flags) {
        AuthenticationConfiguration.Flags issuer = new AuthenticationConfiguration.Flags(
                flags.text("--oidc-issuer-url"), flags.text("--oidc-client-id"), flags.file("--oidc-ca-file"),
                flags.text("--oidc-username-claim"), flags.text("--oidc-username-prefix"),
                flags.text("--oidc-groups-claim"), flags.text("--oidc-groups-prefix"),
                flags.pairs("--oidc-required-claim"), flags.list("--oidc-signing-algs"));
        return issuer.issuer().isEmpty() ? null : issuer;
    }
}

/**
 * JWT authenticators for tokens of external issuers, configured by {@code --authentication-config} or the {@code
 * --oidc-*} flags. Service account tokens are handled in {@code authentication}.
 */
@org.jspecify.annotations.NullMarked
package io.myriad.apiserver.authentication.oidc;

package io.myriad.cli.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.ParseResult;

import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.terminal.UserError;

/** The flags that name a CA of the user's own. */
public final class ExistingAuthority {
    public static final String CERTIFICATE = "--ca-certificate";
    public static final String KEY = "--ca-key";

    private ExistingAuthority() {}

    /** Reads the CA, if the flags are given. Its issuers are left out, since the cluster must not trust them. */
    public static Optional<Credential> read(ParseResult arguments) throws IOException {
        if (arguments.hasMatchedOption(CERTIFICATE) != arguments.hasMatchedOption(KEY)) {
            throw new UserError(CERTIFICATE + " and " + KEY + " must be given together");
        }
        if (!arguments.hasMatchedOption(CERTIFICATE)) {
            return Optional.empty();
        }
        Path file = Path.of(arguments.matchedOptionValue(CERTIFICATE, ""));
        CredentialChain chain = CredentialChain.read(file, Path.of(arguments.matchedOptionValue(KEY, "")));
        X509Certificate certificate = chain.chain().getFirst();
        if (certificate.getBasicConstraints() < 0) {
            throw new UserError(file + " is not the certificate of a CA");
        }
        if (!List.of("RSA", "EC").contains(certificate.getPublicKey().getAlgorithm())) {
            throw new UserError(file + " has neither an RSA nor an ECDSA key");
        }
        try {
            certificate.checkValidity();
        } catch (CertificateException e) {
            throw new UserError(file + " is expired or not yet valid", e);
        }
        return Optional.of(new Credential(chain.privateKey(), certificate));
    }
}

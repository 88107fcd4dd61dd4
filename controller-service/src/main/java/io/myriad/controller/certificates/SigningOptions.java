package io.myriad.controller.certificates;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The options for signing CertificateSigningRequests.
 *
 * @param authorities the CA of each signer; a signer without one is disabled
 * @param duration the maximum validity of issued certificates
 */
public record SigningOptions(Map<Signer, Authority> authorities, Duration duration) {
    /** The PEM files of a certificate and its key. */
    public record Authority(Path certificate, Path key) {}
}

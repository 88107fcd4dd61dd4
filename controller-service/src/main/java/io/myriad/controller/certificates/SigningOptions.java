package io.myriad.controller.certificates;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;

/**
 * The options for signing CertificateSigningRequests.
 *
 * @param authorities the CA of each signer; a signer without one is disabled
 * @param duration the maximum validity of issued certificates
 */
public record SigningOptions(Map<Signer, Authority> authorities, Duration duration) {
    private static final String PREFIX = "--cluster-signing-";

    /** The PEM files of a certificate and its key. */
    record Authority(Path certificate, Path key) {}

    /** As the flags say it: one authority for all signers, or one each. */
    public static SigningOptions of(Flags flags) {
        Map<Signer, Authority> authorities = new EnumMap<>(Signer.class);
        for (Signer signer : Signer.values()) {
            String prefix = PREFIX + signer.flag();
            flags.requireBoth(prefix + "-cert-file", prefix + "-key-file");
            Authority authority = authority(flags, prefix);
            if (authority != null) {
                authorities.put(signer, authority);
            }
        }
        if (!authorities.isEmpty()
                && !(flags.text(PREFIX + "cert-file") + flags.text(PREFIX + "key-file")).isEmpty()) {
            throw new InvalidFlagException(
                    "--cluster-signing-cert-file and --cluster-signing-key-file cannot be combined "
                            + "with the files of a single signer");
        }
        Authority common = authority(flags, "--cluster-signing");
        if (common != null) {
            for (Signer signer : Signer.values()) {
                authorities.put(signer, common);
            }
        }
        return new SigningOptions(authorities, flags.duration(PREFIX + "duration"));
    }

    private static @Nullable Authority authority(Flags flags, String prefix) {
        Path certificate = flags.file(prefix + "-cert-file");
        Path key = flags.file(prefix + "-key-file");
        return certificate == null || key == null ? null : new Authority(certificate, key);
    }
}

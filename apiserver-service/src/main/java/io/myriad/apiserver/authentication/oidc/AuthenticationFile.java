package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.Reloaded;

/**
 * Loads {@code --authentication-config} at startup and on each change. A reload must not change the anonymous settings.
 */
public final class AuthenticationFile implements Reloaded.Source<AuthenticationConfiguration> {
    private final Path file;
    private final List<String> reserved;
    private final boolean anonymousFlag;
    private final InstantSource clock;
    private @Nullable AuthenticationConfiguration first;

    /**
     * @param reserved the issuers of service account tokens
     * @param anonymousFlag whether {@code --anonymous-auth} was given
     */
    public AuthenticationFile(Path file, List<String> reserved, boolean anonymousFlag, InstantSource clock) {
        this.file = file;
        this.reserved = reserved;
        this.anonymousFlag = anonymousFlag;
        this.clock = clock;
    }

    @Override
    public synchronized AuthenticationConfiguration read() throws IOException {
        AuthenticationConfiguration read = AuthenticationConfiguration.read(file, reserved, clock);
        if (anonymousFlag && read.anonymous() != null) {
            throw new IOException(file + ": anonymous: is not allowed with --anonymous-auth; remove one of them");
        }
        if (first == null) {
            first = read;
        } else if (!Objects.equals(first.anonymous(), read.anonymous())) {
            throw new IOException(file + ": anonymous: cannot be changed without a restart");
        }
        return read;
    }
}

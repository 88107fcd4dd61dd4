package io.myriad.store.properties;

import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireAtLeast;
import static io.myriad.flags.FlagValues.requireRange;

/** The tokens and password hashes of etcd's authentication. */
@ConfigurationProperties("myriad.store")
public record AuthProperties(
        String authToken,
        int authTokenTtl,
        int bcryptCost) {
    public AuthProperties {
        requireAtLeast("--auth-token-ttl", authTokenTtl, 1);
        requireRange("--bcrypt-cost", bcryptCost, 4, 31);
    }
}

package io.myriad.dashboard.web;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.ott.DefaultOneTimeToken;
import org.springframework.security.authentication.ott.GenerateOneTimeTokenRequest;
import org.springframework.security.authentication.ott.OneTimeToken;
import org.springframework.security.authentication.ott.OneTimeTokenAuthenticationToken;
import org.springframework.security.authentication.ott.reactive.ReactiveOneTimeTokenService;
import reactor.core.publisher.Mono;

/** Keeps one valid token, and publishes it as a link in a file or on standard output. Thread-safe. */
final class OneTimeLinks implements ReactiveOneTimeTokenService {
    private final @Nullable Path directory;
    private volatile String url = "";
    private @Nullable OneTimeToken current;

    OneTimeLinks(@Nullable Path directory) {
        this.directory = directory;
    }

    @Override
    public Mono<OneTimeToken> generate(GenerateOneTimeTokenRequest request) {
        return ApiRoutes.blocking(() -> publish(url, request.getUsername()));
    }

    @Override
    public Mono<OneTimeToken> consume(OneTimeTokenAuthenticationToken candidate) {
        return ApiRoutes.blocking(() -> redeem(Objects.toString(candidate.getTokenValue(), "")))
                .flatMap(Mono::justOrEmpty);
    }

    /** Replaces the link. It does not expire, because a container's link may be read days after its start. */
    synchronized OneTimeToken publish(String pageUrl, String user) throws IOException {
        OneTimeToken next = new DefaultOneTimeToken(Secrets.generate(), user, Instant.MAX);
        // Browsers do not send the fragment, so neither a proxy's log nor a link preview gets the token.
        String link = pageUrl + "/#token=" + next.getTokenValue();
        if (directory == null) {
            System.out.println("One-time link: " + link);
        } else {
            Secrets.store(directory.resolve("link"), link + "\n");
        }
        url = pageUrl;
        current = next;
        return next;
    }

    private synchronized Optional<OneTimeToken> redeem(String candidate) throws IOException {
        OneTimeToken token = current;
        if (token == null || !Secrets.isEqual(token.getTokenValue(), candidate)) {
            return Optional.empty();
        }
        publish(url, token.getUsername());
        return Optional.of(token);
    }
}

package io.myriad.apiserver.review;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authentication.ServiceAccountTokens;
import io.myriad.apiserver.authentication.TokenWebhook;
import io.myriad.apiserver.authentication.User;

/** Authenticates the tokens of TokenReviews, for the audiences that they request. */
public final class TokenReviews {
    private final Authenticator authenticator;
    private final @Nullable ServiceAccountTokens tokens;
    private final @Nullable TokenWebhook webhook;
    private final List<String> audiences;

    /**
     * @param authenticator the authenticators other than the webhook, whose tokens are valid for this server's audiences
     * @param tokens verifies service account tokens; null if they are disabled
     * @param webhook the token webhook, or null
     * @param audiences this server's API audiences
     */
    public TokenReviews(Authenticator authenticator, @Nullable ServiceAccountTokens tokens,
            @Nullable TokenWebhook webhook, List<String> audiences) {
        this.authenticator = authenticator;
        this.tokens = tokens;
        this.webhook = webhook;
        this.audiences = List.copyOf(audiences);
    }

    /** @param wanted the requested audiences; empty for this server's */
    TokenWebhook.Reviewed review(String token, List<String> wanted) {
        List<String> requested = wanted.isEmpty() ? audiences : wanted;
        User user = null;
        List<String> accepted = new ArrayList<>();
        if (tokens != null) {
            for (String audience : requested) {
                User found = tokens.review(token, List.of(audience));
                if (found != null) {
                    user = found;
                    accepted.add(audience);
                }
            }
        }
        if (user == null && (wanted.isEmpty() || wanted.stream().anyMatch(audiences::contains))) {
            user = authenticator.authenticate(new Authenticator.Credentials(List.of(), token));
            accepted.addAll(audiences);
        }
        return user == null && webhook != null
                ? webhook.review(token, requested)
                : new TokenWebhook.Reviewed(user, accepted, "");
    }
}

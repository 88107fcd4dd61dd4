package io.myriad.dashboard.web;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.ott.OneTimeTokenAuthenticationToken;
import org.springframework.security.authentication.ott.reactive.OneTimeTokenReactiveAuthenticationManager;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.web.server.authentication.WebFilterChainServerAuthenticationSuccessHandler;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/** Exchanges one-time links for sessions. */
public final class Logins {
    static final Duration SESSION = Duration.ofHours(24);
    static final String PATH = "/api/session";
    /** There are no accounts: whoever has a link is this user. */
    private static final UserDetails VIEWER = new User("viewer", "", List.of());

    /** Whether the browser has a session. */
    record Session(boolean signedIn) {}

    private final OneTimeLinks links;
    private final SessionCookies sessions;

    /** Keeps the key and the link in a directory; without one, links are printed. */
    public Logins(@Nullable Path directory, InstantSource clock) throws IOException {
        this.links = new OneTimeLinks(directory);
        this.sessions = new SessionCookies(directory, clock, SESSION, VIEWER);
    }

    /** Publishes the first link to the page at this URL. */
    void publish(String pageUrl) throws IOException {
        links.publish(pageUrl, VIEWER.getUsername());
    }

    /** Adds the login to a filter chain. Whatever its result, the request goes on to {@link #routes}. */
    ServerHttpSecurity configure(ServerHttpSecurity http) {
        return http.securityContextRepository(sessions).oneTimeTokenLogin(login -> login
                .loginProcessingUrl(PATH)
                .tokenService(links)
                .authenticationManager(new OneTimeTokenReactiveAuthenticationManager(links, _ -> Mono.just(VIEWER)))
                // The default converter ignores a form whose Content-Type has a charset, as that of fetch() has.
                .authenticationConverter(exchange -> exchange.getFormData()
                        .mapNotNull(form -> form.getFirst("token")).map(OneTimeTokenAuthenticationToken::new))
                .authenticationSuccessHandler(new WebFilterChainServerAuthenticationSuccessHandler())
                .authenticationFailureHandler((failed, _) -> failed.getChain().filter(failed.getExchange()))
                .showDefaultSubmitPage(false)
                // No request may generate a token, since that would invalidate the published link.
                .generateRequestResolver(_ -> Mono.empty())
                .tokenGenerationSuccessHandler((_, _) -> Mono.empty()));
    }

    static RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route().POST(PATH, request -> request.principal().hasElement()
                .flatMap(signedIn -> ServerResponse.ok().bodyValue(new Session(signedIn)))).build();
    }
}

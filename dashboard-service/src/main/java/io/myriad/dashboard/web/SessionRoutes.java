package io.myriad.dashboard.web;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseCookie;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/** Signs browsers in, and refuses the others. */
record SessionRoutes(Logins logins) {
    /** Returns the given routes for browsers with a session, and the route that starts one. */
    RouterFunction<ServerResponse> protect(RouterFunction<ServerResponse> routes) {
        return RouterFunctions.route().POST("/api/session", this::signIn)
                .add(routes.filter((request, next) -> isSignedIn(request)
                        ? next.handle(request)
                        : ApiRoutes.failure(HttpStatus.UNAUTHORIZED.value(), "this browser is not signed in")))
                .build();
    }

    /** Redeems the token if there is one, and tells the page whether it has a session. */
    private Mono<ServerResponse> signIn(ServerRequest request) {
        return request.formData()
                .flatMap(form -> ApiRoutes.blocking(() -> logins.redeem(Objects.toString(form.getFirst("token"), ""))))
                .flatMap(session -> {
                    ServerResponse.BodyBuilder response = ServerResponse.ok();
                    boolean tls = String.valueOf(request.headers().firstHeader("Origin")).startsWith("https:");
                    session.ifPresent(
                            value -> response.cookie(ResponseCookie.from(cookieName(request), value).path("/api")
                                    .httpOnly(true).secure(tls).sameSite("Strict").maxAge(Logins.SESSION).build()));
                    return response.bodyValue(Map.of("signedIn", session.isPresent() || isSignedIn(request)));
                });
    }

    private boolean isSignedIn(ServerRequest request) {
        return request.cookies().getOrDefault(cookieName(request), List.of()).stream()
                .anyMatch(cookie -> logins.isValid(cookie.getValue()));
    }

    /** Browsers share cookies between the ports of a host, so each dashboard needs a name of its own. */
    private static String cookieName(ServerRequest request) {
        return "myriad-session-" + Math.max(0, request.uri().getPort());
    }
}

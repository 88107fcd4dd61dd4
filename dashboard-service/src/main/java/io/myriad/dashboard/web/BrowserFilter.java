package io.myriad.dashboard.web;

import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Keeps other sites away from the page: by Host against DNS rebinding, by Origin against forged requests, and by the
 * security headers.
 *
 * @param externalUrl the origin that is accepted besides the loopback names, or empty
 * @param policy the Content-Security-Policy
 */
record BrowserFilter(String externalUrl, String policy) implements WebFilter {
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpResponse response = exchange.getResponse();
        response.getHeaders().setAll(Map.of("Content-Security-Policy", policy, "X-Content-Type-Options", "nosniff",
                "Referrer-Policy", "same-origin", "Cross-Origin-Resource-Policy", "same-origin",
                "Cross-Origin-Opener-Policy", "same-origin", "Cache-Control", "no-store"));
        String refusal = refusal(exchange.getRequest());
        if (refusal == null) {
            return chain.filter(exchange);
        }
        response.setStatusCode(HttpStatus.FORBIDDEN);
        response.getHeaders().setContentType(MediaType.TEXT_PLAIN);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(refusal.getBytes(UTF_8))));
    }

    private @Nullable String refusal(ServerHttpRequest request) {
        String host = Objects.toString(request.getHeaders().getFirst(HttpHeaders.HOST), "");
        boolean external = externalUrl.endsWith("://" + host);
        if (!external && !LOOPBACK.matcher(host).matches()) {
            return "The dashboard is not served under this host name. Use localhost, or set --external-url.\n";
        }
        String origin = request.getHeaders().getOrigin();
        boolean allowed = origin == null
                ? request.getMethod().equals(HttpMethod.GET)
                : origin.equals(external ? externalUrl : "http://" + host);
        return allowed ? null : "The dashboard accepts only requests from its own page.\n";
    }
}

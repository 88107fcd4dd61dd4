package io.myriad.starter.actuator;

import java.security.MessageDigest;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Rejects requests for anything but health that lack the bearer token of a file, which only the service's owner can read. */
record OwnerTokenFilter(Supplier<String> token, String basePath) implements WebFilter {
    private static final Pattern HEALTH = Pattern.compile("/health(/[\\w/-]*)?");

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        if (isHealth(request.getPath().value()) || hasToken(request)) {
            return chain.filter(exchange);
        }
        exchange.getResponse().setStatusCode(HttpStatus.UNAUTHORIZED);
        exchange.getResponse().getHeaders().set(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
        return exchange.getResponse().setComplete();
    }

    private boolean isHealth(String path) {
        return path.startsWith(basePath) && HEALTH.matcher(path.substring(basePath.length())).matches();
    }

    private boolean hasToken(ServerHttpRequest request) {
        String given = request.getHeaders().getFirst(HttpHeaders.AUTHORIZATION);
        return given != null && !token.get().isEmpty()
                && MessageDigest.isEqual(given.getBytes(UTF_8), ("Bearer " + token.get()).getBytes(UTF_8));
    }
}

package io.myriad.dashboard.web;

import java.util.Objects;

import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.StatusException;
import io.myriad.control.client.TransportException;

/** The body of a response with an error status. */
record Failure(String error) {
    /** Responds to the expected exceptions of routes, and passes the others on. */
    static Mono<Void> handle(ServerWebExchange exchange, Throwable thrown) {
        HttpStatusCode status = switch (thrown) {
            case ResponseStatusException e -> e.getStatusCode();
            case StatusException e -> relayed(e.status().code());
            case TransportException _ -> HttpStatus.BAD_GATEWAY;
            case IllegalArgumentException _ -> HttpStatus.BAD_REQUEST;
            default -> null;
        };
        if (status == null || exchange.getResponse().isCommitted()) {
            return Mono.error(thrown);
        }
        String message = thrown instanceof ResponseStatusException e ? e.getReason() : thrown.getMessage();
        return new Failure(Objects.toString(message, status.toString())).send(exchange, status);
    }

    /** A 401 of the API server is about the service's credentials, and not about the browser's session. */
    private static HttpStatusCode relayed(int code) {
        HttpStatus status = HttpStatus.resolve(code);
        return status != null && status.is4xxClientError() && status != HttpStatus.UNAUTHORIZED
                ? status
                : HttpStatus.BAD_GATEWAY;
    }

    Mono<Void> send(ServerWebExchange exchange, HttpStatusCode status) {
        ServerHttpResponse response = exchange.getResponse();
        response.setStatusCode(status);
        response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
        return response
                .writeWith(Mono.just(response.bufferFactory().wrap(JsonMapper.shared().writeValueAsBytes(this))));
    }
}

package io.myriad.dashboard.web;

import java.util.function.Predicate;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.WebFilterChainProxy;
import org.springframework.security.web.server.context.NoOpServerSecurityContextRepository;
import org.springframework.security.web.server.header.ContentSecurityPolicyServerHttpHeadersWriter;
import org.springframework.security.web.server.header.CrossOriginOpenerPolicyServerHttpHeadersWriter.CrossOriginOpenerPolicy;
import org.springframework.security.web.server.header.CrossOriginResourcePolicyServerHttpHeadersWriter.CrossOriginResourcePolicy;
import org.springframework.security.web.server.header.ReferrerPolicyServerHttpHeadersWriter.ReferrerPolicy;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatcher.MatchResult;
import org.springframework.web.server.WebFilter;

/**
 * The security filter chains of the page's port. They are not beans, which would apply to the Actuator's port.
 *
 * <p>Spring Security's Boot starter is not used, since it would secure the Actuator's server instead of the page's.
 *
 * @param policy the Content-Security-Policy
 */
record PageSecurity(PageAddress address, Logins logins, String policy) {
    WebFilter filter() {
        WebFilterChainProxy proxy = new WebFilterChainProxy(
                deny(address::isForeignHost,
                        "The dashboard is not served under this host name. Use its link, or set --external-url."),
                deny(address::isForeignOrigin, "The dashboard accepts only requests from its own page."),
                page());
        // The firewall rejects paths such as /page/../x before any chain writes its headers.
        proxy.setExchangeRejectedHandler((exchange, _) -> {
            exchange.getResponse().getHeaders()
                    .set(ContentSecurityPolicyServerHttpHeadersWriter.CONTENT_SECURITY_POLICY, policy);
            return new Failure("the dashboard has no such resource").send(exchange, HttpStatus.NOT_FOUND);
        });
        return proxy;
    }

    private SecurityWebFilterChain page() {
        return logins.configure(http(HttpStatus.UNAUTHORIZED, "this browser is not signed in"))
                .authorizeExchange(exchanges -> exchanges
                        .pathMatchers(Logins.PATH).permitAll()
                        .pathMatchers("/api/**").authenticated()
                        .anyExchange().permitAll())
                .build();
    }

    private SecurityWebFilterChain deny(Predicate<ServerHttpRequest> denied, String message) {
        return http(HttpStatus.FORBIDDEN, message)
                .securityMatcher(
                        exchange -> denied.test(exchange.getRequest()) ? MatchResult.match() : MatchResult.notMatch())
                .securityContextRepository(NoOpServerSecurityContextRepository.getInstance())
                .authorizeExchange(exchanges -> exchanges.anyExchange().denyAll())
                .build();
    }

    /** Returns the settings of all chains, with the response to a request that is not authorized. */
    private ServerHttpSecurity http(HttpStatus status, String message) {
        return ServerHttpSecurity.http()
                .headers(headers -> headers
                        .contentSecurityPolicy(content -> content.policyDirectives(policy))
                        .referrerPolicy(referrer -> referrer.policy(ReferrerPolicy.SAME_ORIGIN))
                        .crossOriginOpenerPolicy(opener -> opener.policy(CrossOriginOpenerPolicy.SAME_ORIGIN))
                        .crossOriginResourcePolicy(resource -> resource.policy(CrossOriginResourcePolicy.SAME_ORIGIN)))
                // The chain for foreign origins takes the place of CSRF tokens.
                .csrf(ServerHttpSecurity.CsrfSpec::disable)
                .logout(ServerHttpSecurity.LogoutSpec::disable)
                .requestCache(ServerHttpSecurity.RequestCacheSpec::disable)
                .exceptionHandling(handling -> handling
                        .authenticationEntryPoint((exchange, _) -> new Failure(message).send(exchange, status)));
    }
}

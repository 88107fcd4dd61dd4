package io.myriad.starter.actuator;

import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.SslInfo;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Rejects TLS clients whose certificate names none of the given groups as an organization, since the cluster's CA also
 * signs the certificates of nodes and users. Requests without TLS have come from the {@link LoopbackServer}.
 */
record ClientGroupFilter(Predicate<String> groups) implements WebFilter {

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        SslInfo tls = exchange.getRequest().getSslInfo();
        if (tls == null || isMember(tls)) {
            return chain.filter(exchange);
        }
        exchange.getResponse().setStatusCode(HttpStatus.FORBIDDEN);
        return exchange.getResponse().setComplete();
    }

    private boolean isMember(SslInfo tls) {
        X509Certificate[] chain = tls.getPeerCertificates();
        try {
            return chain != null && chain.length > 0
                    && new LdapName(chain[0].getSubjectX500Principal().getName()).getRdns().stream()
                            .anyMatch(
                                    name -> name.getType().equals("O") && groups.test(name.getValue().toString()));
        } catch (InvalidNameException e) {
            return false;
        }
    }
}

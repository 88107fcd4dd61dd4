package io.myriad.dashboard.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseCookie;
import org.springframework.security.authentication.ott.OneTimeTokenAuthentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.web.server.context.ServerSecurityContextRepository;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Keeps a session in its cookie, as a signed expiration time, so that it outlives a restart. Thread-safe. */
final class SessionCookies implements ServerSecurityContextRepository {
    private static final String ALGORITHM = "HmacSHA256";
    private static final Pattern COOKIE = Pattern.compile("(\\d{1,18})\\.\\w+");

    private final InstantSource clock;
    private final Duration lifetime;
    private final UserDetails user;
    private final SecretKeySpec key;

    /** Keeps the key in a directory; without one, sessions end with the process. */
    SessionCookies(@Nullable Path directory, InstantSource clock, Duration lifetime, UserDetails user)
            throws IOException {
        this.clock = clock;
        this.lifetime = lifetime;
        this.user = user;
        String secret = directory == null ? Secrets.generate() : storedKey(directory);
        this.key = new SecretKeySpec(secret.getBytes(UTF_8), ALGORITHM);
    }

    @Override
    public Mono<Void> save(ServerWebExchange exchange, @Nullable SecurityContext context) {
        Duration age = context == null ? Duration.ZERO : lifetime;
        boolean tls = String.valueOf(exchange.getRequest().getHeaders().getOrigin()).startsWith("https:");
        ResponseCookie cookie = ResponseCookie.from(name(exchange), signed(clock.millis() + age.toMillis()))
                .path("/api").httpOnly(true).secure(tls).sameSite("Strict").maxAge(age).build();
        return Mono.fromRunnable(() -> exchange.getResponse().addCookie(cookie));
    }

    @Override
    public Mono<SecurityContext> load(ServerWebExchange exchange) {
        return Flux.fromIterable(exchange.getRequest().getCookies().getOrDefault(name(exchange), List.of()))
                .filter(cookie -> isValid(cookie.getValue())).next()
                .map(_ -> new SecurityContextImpl(new OneTimeTokenAuthentication(user, user.getAuthorities())));
    }

    /** Browsers share cookies between the ports of a host, so each dashboard needs a name of its own. */
    private static String name(ServerWebExchange exchange) {
        return "myriad-session-" + Math.max(0, exchange.getRequest().getURI().getPort());
    }

    private boolean isValid(String session) {
        Matcher parts = COOKIE.matcher(session);
        long expiration = parts.matches() ? Long.parseLong(parts.group(1)) : 0;
        return expiration > clock.millis() && Secrets.isEqual(signed(expiration), session);
    }

    private String signed(long expiration) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return expiration + "." + HexFormat.of().formatHex(mac.doFinal(Long.toString(expiration).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // Every JDK supports the algorithm.
        }
    }

    private static String storedKey(Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve("session-key");
        if (!Files.exists(file) || Files.size(file) != Secrets.LENGTH) {
            Secrets.store(file, Secrets.generate());
        }
        return TextFile.readAscii(file);
    }
}

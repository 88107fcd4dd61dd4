package io.myriad.dashboard.web;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import org.springframework.core.io.ClassPathResource;
import org.springframework.web.reactive.function.server.RequestPredicates;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.webjars.WebJarVersionLocator;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The page and its libraries. They contain nothing about the cluster, and need no session. */
final class StaticFiles {
    private static final String DIRECTORY = "io/myriad/dashboard/page/";
    private static final ClassPathResource INDEX = new ClassPathResource(DIRECTORY + "index.html");
    private static final Pattern IMPORT_MAP = Pattern.compile("<script type=\"importmap\">(.*?)</script>",
            Pattern.DOTALL);
    private static final Map<String, List<String>> LIBRARIES = Map.of(
            "preact", List.of("dist/preact.module.js", "hooks/dist/hooks.module.js"),
            "uplot", List.of("dist/uPlot.esm.js", "dist/uPlot.min.css"));

    private StaticFiles() {}

    static RouterFunction<ServerResponse> routes() {
        WebJarVersionLocator webJars = new WebJarVersionLocator();
        RouterFunctions.Builder routes = RouterFunctions.route().resource(RequestPredicates.GET("/"), INDEX);
        LIBRARIES.forEach((library, files) -> files
                .forEach(file -> routes.resource(RequestPredicates.GET("/webjars/" + library + "/" + file),
                        new ClassPathResource(Objects.requireNonNull(webJars.fullPath(library, file))))));
        return routes.resources("/page/**", new ClassPathResource(DIRECTORY)).build();
    }

    /** Returns a policy that allows only these files and the inline import map, and no string to be parsed as markup. */
    static String contentSecurityPolicy() throws IOException {
        String importMap = IMPORT_MAP.matcher(INDEX.getContentAsString(UTF_8).replace("\r\n", "\n")).results()
                .findFirst().orElseThrow().group(1);
        try {
            String hash = Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(importMap.getBytes(UTF_8)));
            return "default-src 'none'; script-src 'self' 'sha256-" + hash + "'; style-src 'self'; img-src 'self'; "
                    + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
                    + "require-trusted-types-for 'script'; trusted-types 'none'";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // Every JDK supports SHA-256.
        }
    }
}

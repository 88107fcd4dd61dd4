package io.myriad.control.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;
import io.myriad.certificates.CredentialChain;

/**
 * A kubeconfig's {@code exec} credential plugin, as used by managed clusters. It runs once initially, and again when
 * its credentials expire. Thread-safe.
 */
final class ExecPlugin {
    private static final Logger log = LoggerFactory.getLogger(ExecPlugin.class);
    private static final Set<String> API_VERSIONS = Set.of("client.authentication.k8s.io/v1",
            "client.authentication.k8s.io/v1beta1");
    /** Generous, because the plugin may prompt the user to log in. */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(5);
    private static final int OUTPUT_BYTES_MAX = 1 << 20;
    /** The minimum interval between runs, even if the plugin fails or returns expired credentials. */
    private static final Duration RUN_INTERVAL_MIN = Duration.ofSeconds(5);

    private record Issued(@Nullable String token, @Nullable CredentialChain identity, Instant renewal) {}

    private final KubeConfigEntry exec;
    private final ProcessBuilder builder;
    private final InstantSource clock;
    private volatile Issued issued;

    /**
     * Runs the plugin for the first time.
     *
     * @param cluster the cluster entry, passed to the plugin if it sets {@code provideClusterInfo}
     * @param authorities that cluster's CA certificates, or null
     * @throws IOException if the plugin cannot be started, fails, or prints no credentials
     * @throws IllegalArgumentException if its configuration is invalid
     */
    ExecPlugin(KubeConfigEntry exec, KubeConfigEntry cluster, byte @Nullable [] authorities, InstantSource clock)
            throws IOException {
        this.exec = exec;
        this.builder = builder(exec, cluster, authorities);
        this.clock = clock;
        this.issued = run();
    }

    private static ProcessBuilder builder(KubeConfigEntry exec, KubeConfigEntry cluster,
            byte @Nullable [] authorities) {
        String version = exec.required("apiVersion");
        if (!API_VERSIONS.contains(version)) {
            throw exec.invalid("exec: apiVersion " + version + " is not supported");
        }
        String program = exec.required("command");
        List<String> command = new ArrayList<>(
                List.of(program.contains("/") ? exec.resolve(program).toString() : program));
        list(exec, "args").forEach(argument -> command.add(String.valueOf(argument)));
        boolean interactive = !"Never".equals(exec.text("interactiveMode")) && System.console() != null;
        if (!interactive && "Always".equals(exec.text("interactiveMode"))) {
            throw exec.invalid("exec: " + program + " needs a terminal");
        }
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectInput(interactive ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE);
        for (Object variable : list(exec, "env")) {
            if (variable instanceof Map<?, ?> pair) {
                builder.environment().put(String.valueOf(pair.get("name")), Objects.toString(pair.get("value"), ""));
            }
        }
        ObjectNode request = JsonMapper.shared().createObjectNode().put("kind", "ExecCredential").put("apiVersion",
                version);
        ObjectNode spec = request.putObject("spec").put("interactive", interactive);
        if (Boolean.TRUE.equals(exec.values().get("provideClusterInfo"))) {
            describe(cluster, authorities, spec.putObject("cluster"));
        }
        builder.environment().put("KUBERNETES_EXEC_INFO", request.toString());
        return builder;
    }

    private static void describe(KubeConfigEntry cluster, byte @Nullable [] authorities, ObjectNode described) {
        described.put("server", cluster.required("server"));
        if (authorities != null) {
            described.put("certificate-authority-data", Base64.getEncoder().encodeToString(authorities));
        }
        if (Boolean.TRUE.equals(cluster.values().get("insecure-skip-tls-verify"))) {
            described.put("insecure-skip-tls-verify", true);
        }
        for (Object extension : list(cluster, "extensions")) {
            if (extension instanceof Map<?, ?> named && "client.authentication.k8s.io/exec".equals(named.get("name"))) {
                described.set("config", JsonMapper.shared().valueToTree(named.get("extension")));
            }
        }
    }

    private static List<?> list(KubeConfigEntry entry, String key) {
        return entry.values().get(key) instanceof List<?> list ? list : List.of();
    }

    @Nullable
    String token() {
        return current().token;
    }

    @Nullable
    CredentialChain identity() {
        return current().identity;
    }

    private Issued current() {
        return clock.instant().isBefore(issued.renewal) ? issued : renewed();
    }

    /**
     * Returns the credentials, renewing them if they have expired. If the plugin fails, the old ones stay in use and
     * the caller gets the server's 401.
     */
    private synchronized Issued renewed() {
        if (!clock.instant().isBefore(issued.renewal)) {
            try {
                issued = run();
            } catch (IOException e) {
                log.warn("Failed to renew credentials: {}", e.getMessage());
                issued = new Issued(issued.token, issued.identity, clock.instant().plus(RUN_INTERVAL_MIN));
            }
        }
        return issued;
    }

    private Issued run() throws IOException {
        try {
            JsonNode answer = JsonMapper.shared().readTree(output());
            JsonNode status = answer.path("status");
            String token = status.path("token").asString("");
            CredentialChain identity = Credentials.identity(pem(status, "clientCertificateData"),
                    pem(status, "clientKeyData"));
            if (!answer.path("apiVersion").asString("").equals(exec.text("apiVersion"))
                    || token.isEmpty() && identity == null) {
                throw failure(
                        "printed no ExecCredential of " + exec.text("apiVersion") + " with a token or a certificate");
            }
            String expiration = status.path("expirationTimestamp").asString("");
            Instant end = expiration.isEmpty() ? Instant.MAX : Timestamps.parse(expiration);
            Instant earliest = clock.instant().plus(RUN_INTERVAL_MIN);
            return new Issued(token.isEmpty() ? null : token, identity, end.isAfter(earliest) ? end : earliest);
        } catch (JacksonException | GeneralSecurityException | DateTimeException e) {
            throw failure("printed an invalid ExecCredential"); // the parser's message may quote a secret
        }
    }

    private static byte @Nullable [] pem(JsonNode status, String field) {
        String text = status.path(field).asString("");
        return text.isEmpty() ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private byte[] output() throws IOException {
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw failure("cannot be run. "
                    + Objects.requireNonNullElse(exec.text("installHint"), "Is it installed?").strip());
        }
        CompletableFuture.delayedExecutor(RUN_LIMIT.toSeconds(), TimeUnit.SECONDS).execute(process::destroyForcibly);
        try (InputStream output = process.getInputStream()) {
            process.getOutputStream().close();
            byte[] bytes = output.readNBytes(OUTPUT_BYTES_MAX);
            if (bytes.length == OUTPUT_BYTES_MAX) {
                throw failure("printed more than " + (OUTPUT_BYTES_MAX >> 20) + " MiB");
            }
            if (process.waitFor() != 0) {
                throw failure("exited with code " + process.exitValue());
            }
            return bytes;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a credential plugin");
        } finally {
            process.destroyForcibly();
        }
    }

    private IOException failure(String problem) {
        return new IOException(exec.file() + ": the credential plugin " + exec.text("command") + " " + problem);
    }
}

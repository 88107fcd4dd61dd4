package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.certificates.CredentialChain;
import io.myriad.control.client.Credentials;
import io.myriad.files.ControlCharacters;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A kubeconfig's {@code exec} credential plugin, as used by managed clusters. */
final class ExecPlugin implements RenewedCredentials.Issuer {
    private static final Set<String> API_VERSIONS = Set.of("client.authentication.k8s.io/v1",
            "client.authentication.k8s.io/v1beta1");
    /** Generous, because the plugin may prompt the user to log in. */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(5);
    private static final int OUTPUT_BYTES_MAX = 1 << 20;
    private static final String GO_ZERO_TIME = "0001-01-01T00:00:00Z";

    private final KubeConfigEntry exec;
    private final ProcessBuilder builder;

    /** @throws IllegalArgumentException if the plugin's configuration is invalid, or kuberc does not allow it */
    ExecPlugin(KubeConfigEntry exec, ClusterEntry cluster, Host host) throws IOException {
        this.exec = exec;
        String version = exec.required("apiVersion");
        if (!API_VERSIONS.contains(version)) {
            throw exec.invalid("exec: apiVersion " + version + " is not supported; update the plugin's entry to v1");
        }
        String program = exec.required("command");
        String named = program.contains("/") ? exec.resolve(program).toString() : program;
        PluginPolicy.check(named, host);
        // Resolved here, because the JDK's own search would run a program from the working directory.
        Path found = ProgramPath.find(named, host.variable("PATH")).orElseThrow(this::notRunnable);
        if (!found.isAbsolute() && !program.contains("/")) {
            throw failure("was found relative to the working directory, and is not run. Name it by its path, or remove"
                    + " relative and empty entries from PATH");
        }
        List<String> command = new ArrayList<>(List.of(found.toAbsolutePath().toString()));
        command.addAll(exec.texts("args"));
        boolean interactive = isInteractive(exec);
        this.builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectInput(interactive ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE);
        for (KubeConfigEntry variable : exec.list("env")) {
            builder.environment().put(variable.required("name"), variable.text("value"));
        }
        ObjectNode request = JsonNodes.FACTORY.objectNode().put("kind", "ExecCredential").put("apiVersion",
                version);
        ObjectNode spec = request.putObject("spec").put("interactive", interactive);
        if (exec.flag("provideClusterInfo")) {
            spec.set("cluster", cluster.describe());
        }
        builder.environment().put("KUBERNETES_EXEC_INFO", request.toString());
    }

    private static boolean isInteractive(KubeConfigEntry exec) throws IOException {
        return switch (exec.text("interactiveMode")) {
            case "Never" -> false;
            case "", "IfAvailable" -> isInputTerminal();
            case "Always" -> {
                if (!isInputTerminal()) {
                    throw exec.invalid("exec: " + exec.text("command") + " needs a terminal as standard input");
                }
                yield true;
            }
            default -> throw exec.invalid("exec: interactiveMode must be Never, IfAvailable or Always");
        };
    }

    /** {@link System#console} would also require standard output to be a terminal. */
    private static boolean isInputTerminal() throws IOException {
        return new ProcessBuilder("/bin/sh", "-c", "test -t 0").redirectInput(ProcessBuilder.Redirect.INHERIT).start()
                .onExit().join().exitValue() == 0;
    }

    /** @throws IOException if the plugin cannot be started, fails, or prints no credentials */
    @Override
    public RenewedCredentials.Issued issue() throws IOException {
        try {
            KubeConfigEntry response = KubeConfigEntry.parse(exec.file(), new String(output(), UTF_8));
            KubeConfigEntry status = response.child("status");
            String token = status.headerValue("the token", status.text("token"));
            if (status.isSet("clientCertificateData") != status.isSet("clientKeyData")) {
                throw failure("printed only one of clientCertificateData and clientKeyData");
            }
            CredentialChain identity = Credentials.identity(pem(status, "clientCertificateData"),
                    pem(status, "clientKeyData"));
            if (!response.text("apiVersion").equals(exec.text("apiVersion")) || (token.isEmpty() && identity == null)) {
                throw failure(
                        "printed no ExecCredential of " + exec.text("apiVersion") + " with a token or a certificate");
            }
            String expiration = status.text("expirationTimestamp");
            return new RenewedCredentials.Issued(token.isEmpty() ? null : token, identity,
                    expiration.isEmpty() || expiration.equals(GO_ZERO_TIME)
                            ? Instant.MAX
                            : Timestamps.parse(expiration));
        } catch (IllegalArgumentException | GeneralSecurityException | DateTimeException e) {
            throw failure("printed an invalid ExecCredential"); // the parser's message may quote a secret
        }
    }

    private static byte @Nullable [] pem(KubeConfigEntry status, String field) {
        return status.isSet(field) ? status.text(field).getBytes(UTF_8) : null;
    }

    private byte[] output() throws IOException {
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw notRunnable();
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

    private IOException notRunnable() {
        return failure("cannot be run. " + (exec.isSet("installHint")
                ? ControlCharacters.escape(exec.text("installHint").strip().replaceAll("\\s+", " "))
                : "Is it installed?"));
    }

    private IOException failure(String problem) {
        return new IOException(exec.file() + ": the credential plugin " + exec.text("command") + " " + problem);
    }
}

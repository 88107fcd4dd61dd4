package io.myriad.cli.kubeconfig;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.jspecify.annotations.Nullable;

import io.myriad.cli.error.UserError;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.KubeConfig;
import io.myriad.control.client.KubeConfigEntry;
import io.myriad.control.http.Proxies;
import io.myriad.files.TextFile;

/**
 * Reads a user's kubeconfig files with fabric8, which parses and merges them and selects the current context.
 *
 * <p>The API client obtains the credentials that this context names. fabric8 ignores {@code tokenFile}, and runs
 * credential plugins without {@code KUBERNETES_EXEC_INFO} and without regard to the expiration of their tokens.
 */
public final class UserKubeconfig {
    private final KubernetesSerialization serialization = new KubernetesSerialization();
    private final List<Path> files;
    private final Map<File, Config> documents = new LinkedHashMap<>();

    private UserKubeconfig(List<Path> files) {
        this.files = files;
    }

    /**
     * Returns the client options for the current context of these files. The first file that defines an entry wins.
     *
     * @throws UserError if they are not a usable kubeconfig
     */
    public static ClientOptions read(List<Path> files, String userAgent) throws IOException {
        return read(files, "", userAgent);
    }

    /** Returns the client options for the named context, or for the current one if the name is empty. */
    public static ClientOptions read(List<Path> files, String context, String userAgent) throws IOException {
        UserKubeconfig kubeconfig = of(files);
        try {
            return kubeconfig.options(context, userAgent);
        } catch (IllegalArgumentException | KubernetesClientException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the given name, or that of the current context if it is empty. */
    public static String contextName(List<Path> files, String context) throws IOException {
        return of(files).contextName(context);
    }

    /** Returns the sorted names of the contexts in these files. */
    public static List<String> contexts(List<Path> files) throws IOException {
        return of(files).documents.values().stream().map(Config::getContexts).filter(Objects::nonNull)
                .flatMap(List::stream).map(NamedContext::getName)
                .filter(Objects::nonNull).distinct().sorted().toList();
    }

    private static UserKubeconfig of(List<Path> files) throws IOException {
        UserKubeconfig kubeconfig = new UserKubeconfig(files);
        for (Path file : files) {
            kubeconfig.parse(file);
        }
        return kubeconfig;
    }

    private void parse(Path file) throws IOException {
        if (TextFile.read(file).lines().allMatch(line -> line.isBlank() || line.startsWith("#"))) {
            return; // kubectl accepts an empty file, fabric8 does not.
        }
        try {
            documents.putIfAbsent(file.toFile(), KubeConfigUtils.parseConfig(file.toFile()));
        } catch (RuntimeException e) {
            throw new UserError(file + ": not a kubeconfig"); // The parser's message may quote a secret.
        }
    }

    private String contextName(String wanted) {
        return Stream.concat(Stream.of(wanted), documents.values().stream().map(Config::getCurrentContext))
                .filter(current -> current != null && !current.isEmpty()).findFirst()
                .orElseThrow(() -> invalid("no current-context"));
    }

    private ClientOptions options(String wanted, String userAgent) throws IOException {
        String name = contextName(wanted);
        var merged = io.fabric8.kubernetes.client.Config.empty();
        merged.setOauthTokenProvider(() -> ""); // With a provider, fabric8 does not run the credential plugin.
        KubeConfigUtils.merge(merged, name, documents.values().toArray(Config[]::new));
        NamedContext current = merged.getCurrentContext();
        // fabric8 falls back to the current context of a later file, which is not the cluster that the user meant.
        if (current == null || !name.equals(current.getName())) {
            throw invalid("no context named \"" + name + "\"");
        }
        Context context = current.getContext();
        KubeConfigEntry cluster = cluster(merged.getFileWithCluster(), context.getCluster());
        Map<?, ?> direct = new HashMap<>(cluster.values());
        Object proxy = direct.remove("proxy-url");
        KubeConfig config = KubeConfig.of(new KubeConfigEntry(cluster.file(), direct),
                context.getUser() == null || context.getUser().isEmpty()
                        ? new KubeConfigEntry(cluster.file(), Map.of())
                        : user(merged.getFileWithAuthInfo(), context.getUser()));
        return ClientOptions.of(config, List.of(), userAgent).withProxy(proxy(Objects.toString(proxy, "")));
    }

    private KubeConfigEntry cluster(@Nullable File file, String name) {
        return document(file).getClusters().stream().filter(named -> Objects.equals(named.getName(), name))
                .findFirst().map(named -> entry(file, named.getCluster()))
                .orElseThrow(() -> invalid("no cluster named \"" + name + "\""));
    }

    private KubeConfigEntry user(@Nullable File file, String name) {
        return document(file).getUsers().stream().filter(named -> name.equals(named.getName()))
                .findFirst().map(named -> entry(file, named.getUser()))
                .orElseThrow(() -> invalid("no user named \"" + name + "\""));
    }

    private Config document(@Nullable File file) {
        return documents.getOrDefault(file, new Config());
    }

    private KubeConfigEntry entry(@Nullable File file, Object model) {
        return new KubeConfigEntry(Objects.requireNonNull(file).toPath(), serialization.convertValue(model, Map.class));
    }

    private @Nullable URI proxy(String url) {
        if (url.isEmpty()) {
            return null;
        }
        try {
            URI proxy = new URI(url);
            if (Proxies.isSupported(proxy)) {
                return proxy;
            }
        } catch (URISyntaxException e) {
            // Reported below, without the URL: it may contain a password.
        }
        throw invalid("proxy-url must be an http:// or socks5:// URL");
    }

    private UserError invalid(String problem) {
        return new UserError(files.stream().map(Path::toString).collect(Collectors.joining(", ")) + ": " + problem);
    }
}

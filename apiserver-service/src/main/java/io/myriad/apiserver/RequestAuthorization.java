package io.myriad.apiserver;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.apiserver.authorization.CountingAuthorizer;
import io.myriad.apiserver.authorization.NodeAuthorizer;
import io.myriad.apiserver.authorization.RbacAuthorizer;
import io.myriad.apiserver.authorization.config.AuthorizationConfiguration;
import io.myriad.apiserver.authorization.config.AuthorizationMode;
import io.myriad.apiserver.authorization.webhook.WebhookAuthorizer;
import io.myriad.apiserver.authorization.webhook.WebhookSettings;
import io.myriad.apiserver.bootstrap.BootstrapTable;
import io.myriad.apiserver.config.ConfigFile;
import io.myriad.apiserver.config.ReloadMetrics;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.ObjectLookup;

/** Builds the chain of authorizers from the options, and rebuilds it when {@code --authorization-config} changes. */
final class RequestAuthorization implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RequestAuthorization.class);

    private final InstantSource clock;
    private final MeterRegistry metrics;
    private final Map<AuthorizationMode, Authorizer> builtin = new EnumMap<>(AuthorizationMode.class);
    private final RunningParts parts = new RunningParts();
    private final AuthorizerChain chain;

    /** @param server the server's address, which identifies it in metrics */
    RequestAuthorization(ApiserverOptions.Authorization options, String server, ResourceCatalog catalog,
            ObjectLookup lookup,
            InstantSource clock, MeterRegistry metrics) throws IOException {
        this.clock = clock;
        this.metrics = metrics;
        Path file = options.configuration();
        AuthorizationConfiguration initial = file == null
                ? AuthorizationConfiguration.ofFlags(options.modes(), options.webhook())
                : ConfigFile.read(file, AuthorizationConfiguration::of);
        initial.builtinModes().forEach(mode -> builtin.put(mode, create(mode, catalog, lookup)));
        if (file == null) {
            List<AuthorizerChain.Named> authorizers = authorizers(initial);
            this.chain = new AuthorizerChain(() -> authorizers, catalog.features());
        } else {
            this.chain = new AuthorizerChain(parts.add(ReloadMetrics.ofAuthorization(metrics, clock, server).watch(file,
                    () -> ConfigFile.read(file, document -> authorizers(AuthorizationConfiguration.of(document))))),
                    catalog.features());
        }
    }

    private static Authorizer create(AuthorizationMode mode, ResourceCatalog catalog, ObjectLookup lookup) {
        return switch (mode) {
            case ALWAYS_ALLOW -> {
                log.warn("--authorization-mode=AlwaysAllow grants every authenticated user full access;"
                        + " anonymous requests are disabled, use another authorization mode to enable them");
                yield new FixedAuthorizer(true);
            }
            case ALWAYS_DENY -> new FixedAuthorizer(false);
            case NODE ->
                new NodeAuthorizer(lookup, BootstrapTable.defaultClusterRole("system:node", catalog.features()));
            case RBAC -> new RbacAuthorizer(name -> source(catalog, name));
            case WEBHOOK -> throw new IllegalArgumentException("a webhook is not a built-in authorizer");
        };
    }

    private static RbacAuthorizer.Source source(ResourceCatalog catalog, GroupVersionResource name) {
        ServedResource served = catalog.state().served(name);
        if (served == null) {
            throw new IllegalArgumentException("--authorization-mode=RBAC requires " + name.groupResource()
                    + ", which --runtime-config disables: enable it there, or remove RBAC from the modes");
        }
        return new RbacAuthorizer.Source(served.storage(), served.form()::decode);
    }

    private List<AuthorizerChain.Named> authorizers(AuthorizationConfiguration configuration) throws IOException {
        if (!configuration.builtinModes().equals(builtin.keySet())) {
            throw new IllegalArgumentException("authorizers: only webhooks can be added or removed without a restart");
        }
        List<AuthorizerChain.Named> authorizers = new ArrayList<>();
        for (AuthorizationConfiguration.Entry entry : configuration.authorizers()) {
            WebhookSettings webhook = entry.webhook();
            Authorizer authorizer = webhook == null
                    ? Objects.requireNonNull(builtin.get(entry.mode()))
                    : new WebhookAuthorizer(entry.name(), webhook, clock, metrics);
            authorizers.add(new AuthorizerChain.Named(entry.name(),
                    new CountingAuthorizer(authorizer, entry.mode().text(), entry.name(), metrics)));
        }
        return List.copyOf(authorizers);
    }

    AuthorizerChain chain() {
        return chain;
    }

    /** Returns the RBAC authorizer, or null if RBAC is disabled. */
    @Nullable
    RbacAuthorizer rbac() {
        return (RbacAuthorizer) builtin.get(AuthorizationMode.RBAC);
    }

    boolean alwaysAllows() {
        return builtin.containsKey(AuthorizationMode.ALWAYS_ALLOW);
    }

    @Override
    public void close() {
        parts.close();
    }
}

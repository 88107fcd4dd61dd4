package io.myriad.apiserver.authorization.config;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Names;
import io.myriad.apiserver.authorization.webhook.WebhookSettings;
import io.myriad.apiserver.config.ConfigNode;

/** The authorizers, in the order in which they are asked. */
public record AuthorizationConfiguration(List<Entry> authorizers) {
    private static final List<String> TYPES = Stream.of("v1", "v1beta1", "v1alpha1")
            .map(version -> "apiserver.config.k8s.io/" + version + " AuthorizationConfiguration").toList();

    /**
     * An authorizer.
     *
     * @param webhook the settings of a webhook; null for the other modes
     */
    public record Entry(AuthorizationMode mode, String name, @Nullable WebhookSettings webhook) {}

    /** Returns the configuration of {@code --authorization-mode} and {@code --authorization-webhook-*}. */
    public static AuthorizationConfiguration ofFlags(List<AuthorizationMode> modes, @Nullable WebhookSettings webhook) {
        return new AuthorizationConfiguration(modes.stream().distinct()
                .map(mode -> new Entry(mode, mode.authorizerName(), mode == AuthorizationMode.WEBHOOK ? webhook : null))
                .toList());
    }

    /** Decodes and validates the document of {@code --authorization-config}. */
    public static AuthorizationConfiguration of(ConfigNode document) {
        Set<String> names = new HashSet<>();
        return new AuthorizationConfiguration(
                document.document(TYPES, "authorizers").at("authorizers").requiredItems().stream()
                        .map(item -> entry(item.fields("type", "name", "webhook"), names)).toList());
    }

    private static Entry entry(ConfigNode.Fields fields, Set<String> names) {
        AuthorizationMode mode = AuthorizationMode.of(fields.at("type").requiredText())
                .orElseThrow(() -> fields.at("type").invalid("must be " + AuthorizationMode.CHOICES));
        String name = fields.at("name").uniqueText(names);
        ConfigNode webhook = fields.at("webhook");
        if (mode != AuthorizationMode.WEBHOOK) {
            fields.at("name").require(name.equals(mode.authorizerName()), "must be " + mode.authorizerName());
            webhook.require(!webhook.isSet(), "may only be specified when type=Webhook");
            return new Entry(mode, name, null);
        }
        fields.at("name").requireNone(Names.dns1123Subdomain(name));
        webhook.require(webhook.isSet(), "is required when type=Webhook");
        return new Entry(mode, name, WebhookSettings.of(webhook));
    }

    /** Returns the modes other than webhooks. */
    public Set<AuthorizationMode> builtinModes() {
        return authorizers.stream().map(Entry::mode).filter(mode -> mode != AuthorizationMode.WEBHOOK)
                .collect(Collectors.toUnmodifiableSet());
    }
}

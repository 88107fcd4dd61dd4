package io.myriad.apiserver;

import java.util.List;

/**
 * A bean with which a program that embeds the API server keeps it from calling the servers that objects name. Webhook
 * configurations, conversion webhooks and APIServices are validated and stored, but have no effect.
 */
public final class Sandbox {
    /** The admission plugins that call webhooks. */
    static final List<String> DISABLED_PLUGINS = List.of("MutatingAdmissionWebhook", "ValidatingAdmissionWebhook");
}

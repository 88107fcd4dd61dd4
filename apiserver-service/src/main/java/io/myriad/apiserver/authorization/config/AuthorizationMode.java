package io.myriad.apiserver.authorization.config;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The types of authorizers. */
public enum AuthorizationMode {
    /** Allows all requests. */
    ALWAYS_ALLOW("AlwaysAllow"),
    /** Denies all requests. */
    ALWAYS_DENY("AlwaysDeny"),
    /** Allows kubelets to access the objects related to their own node. */
    NODE("Node"),
    /** Role-based access control. */
    RBAC("RBAC"),
    /** Asks another server. */
    WEBHOOK("Webhook");

    /** The names of all modes, for error messages. */
    public static final String CHOICES = "AlwaysAllow, AlwaysDeny, Node, RBAC or Webhook";

    private final String text;

    AuthorizationMode(String text) {
        this.text = text;
    }

    /** Returns the mode with this name in {@code --authorization-mode}. */
    public static Optional<AuthorizationMode> of(String text) {
        return Stream.of(values()).filter(mode -> mode.text.equals(text)).findFirst();
    }

    /** Returns the name in {@code --authorization-mode}. */
    public String text() {
        return text;
    }

    /** Returns the name of the authorizer, which only a webhook can change. */
    String authorizerName() {
        return this == WEBHOOK ? "default" : text.toLowerCase(Locale.ROOT);
    }
}

package io.myriad.bench.storm;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.terminal.UserError;

/** The built-in storms. {@code storms.yaml} has their requests. */
public enum Storm {
    SCANS(2_000),
    ACCOUNTS(2_000),
    LISTS(Storm.ONE_PER_NODE),
    GZIP(100),
    PAGES(30),
    INITIAL_EVENTS(1_000),
    REWRITES(50),
    PATCHES(50),
    APPLIES(100),
    LARGE_OBJECT(1_000),
    EVENTS(200),
    CONNECTIONS(300),
    GETS(4_000),
    OPENAPI(300),
    KUBE_PROXY(Storm.ONE_PER_NODE),
    WAVES(4_000),
    ENDPOINTS(3_000),
    DEAD_WEBHOOK(1),
    CONVERSION(4);

    static final int ONE_PER_NODE = 0;

    private final int clients;

    Storm(int clients) {
        this.clients = clients;
    }

    /** Returns the default number of clients. */
    int clients() {
        return clients;
    }

    Optional<Webhook.Installer> webhook() {
        return switch (this) {
            case DEAD_WEBHOOK -> Optional.of(DeadWebhook::install);
            case CONVERSION -> Optional.of(SlowConversion::install);
            default -> Optional.empty();
        };
    }

    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static String keys() {
        return Stream.of(values()).map(Storm::key).collect(Collectors.joining(", "));
    }

    /**
     * Returns the storm with a name.
     *
     * @throws UserError if there is no such storm
     */
    public static Storm parse(String key) {
        return Stream.of(values()).filter(storm -> storm.key().equals(key)).findFirst()
                .orElseThrow(() -> new UserError("there is no storm '" + key + "'; choose from: " + keys()));
    }
}

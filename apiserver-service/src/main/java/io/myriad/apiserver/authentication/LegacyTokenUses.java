package io.myriad.apiserver.authentication;

import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.storage.ObjectLookup;
/**
 * Labels the Secrets of legacy tokens with the day of their last use, so that the token cleaner keeps them. The labels
 * are written in the background. Thread-safe.
 */
public final class LegacyTokenUses {
    private static final Logger log = LoggerFactory.getLogger(LegacyTokenUses.class);
    private static final GroupVersionResource SECRETS = new GroupVersionResource("", "v1", "secrets");
    private static final String LAST_USED = "kubernetes.io/legacy-token-last-used";
    /** A token beyond this limit is labelled at a later use. */
    private static final int PENDING_MAX = 10_000;

    private record Use(String namespace, String name, String uid) {}

    private final ObjectLookup lookup;
    private final InstantSource clock;
    private final Set<Use> pending = ConcurrentHashMap.newKeySet();

    LegacyTokenUses(ObjectLookup lookup, InstantSource clock) {
        this.lookup = lookup;
        this.clock = clock;
    }

    void record(JsonNode secret) {
        if (isOutdated(secret) && pending.size() < PENDING_MAX) {
            pending.add(use(secret));
        }
    }

    /** Labels the Secrets of the recorded uses. Those whose write fails remain recorded. */
    public void write(ObjectWriter writer) {
        pending.removeIf(use -> Isolated.run(log, "label Secret " + use.namespace + "/" + use.name, () -> {
            ObjectNode secret = lookup.current(SECRETS, use.namespace, use.name);
            if (secret != null && use(secret).equals(use) && isOutdated(secret)) {
                secret.withObjectProperty("metadata").withObjectProperty("labels").put(LAST_USED, today().toString());
                writer.update(SECRETS, use.namespace, secret);
            }
        }));
    }

    private static Use use(JsonNode secret) {
        JsonNode metadata = secret.path("metadata");
        return new Use(metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                metadata.path("uid").asString(""));
    }

    /** Tomorrow counts as current, since another server's clock may have passed midnight. */
    private boolean isOutdated(JsonNode secret) {
        String day = secret.path("metadata").path("labels").path(LAST_USED).asString("");
        return !day.equals(today().toString()) && !day.equals(today().plusDays(1).toString());
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    }
}

package io.myriad.controller.serviceaccount;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/**
 * Cleans up auto-generated legacy service account token Secrets. A token that is unused for the clean-up period (a year
 * by default) is marked invalid, and deleted after another period. Few clusters have such Secrets, so they are listed
 * from the API server once a day rather than watched.
 */
public final class LegacyTokenCleaner implements LoopController {
    private static final Logger log = LoggerFactory.getLogger(LegacyTokenCleaner.class);
    private static final ApiPath TRACKING = ApiPath.of(Resources.CONFIG_MAPS).in("kube-system")
            .named("kube-apiserver-legacy-service-account-token-tracking");
    private static final String LAST_USED = "kubernetes.io/legacy-token-last-used";
    private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";
    private static final long PERIOD_MILLIS = TimeUnit.DAYS.toMillis(1);
    private static final int PAGE = 500;

    private final ControllerContext context;
    private final Duration unused;
    private final ControlLoop<String> loop;

    /** @param unused the time without use after which a token is cleaned up */
    public LegacyTokenCleaner(Duration unused, ControllerContext context) {
        this.context = context;
        this.unused = unused;
        this.loop = new ControlLoop<>(context, 1, () -> List.of(""), key -> sweep());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /** The action for a Secret, based on its own metadata only. */
    enum Verdict {
        KEEP, MARK, DELETE
    }

    /** @param limit the cutoff; a token created or used on this day or later is kept */
    static Verdict verdict(JsonNode metadata, Instant limit) {
        LocalDate day = LocalDate.ofInstant(limit, ZoneOffset.UTC);
        JsonNode labels = metadata.path("labels");
        boolean old = Instant.parse(metadata.path("creationTimestamp").asString("")).isBefore(limit);
        if (!old || metadata.has("deletionTimestamp")) {
            return Verdict.KEEP;
        }
        if (labels.has(LAST_USED)) {
            LocalDate used = date(labels.path(LAST_USED));
            if (used == null || !used.isBefore(day)) {
                return Verdict.KEEP;
            }
        }
        LocalDate invalid = date(labels.path(INVALID_SINCE));
        return invalid == null ? Verdict.MARK : invalid.isBefore(day) ? Verdict.DELETE : Verdict.KEEP;
    }

    private static @Nullable LocalDate date(JsonNode text) {
        try {
            return LocalDate.parse(text.asString(""));
        } catch (DateTimeException e) {
            return null;
        }
    }

    private Requeue sweep() {
        Instant now = context.clock().instant();
        Instant limit = now.minus(unused);
        JsonNode tracking = context.client().find(TRACKING);
        LocalDate since = tracking == null ? null : date(tracking.path("data").path("since"));
        if (since == null || limit.isBefore(since.plusDays(1).atStartOfDay().toInstant(ZoneOffset.UTC))) {
            return Requeue.after(PERIOD_MILLIS); // token usage has not been tracked for long enough
        }
        for (ApiObject secret : list(Resources.SECRETS, "",
                Selection.fields("type=kubernetes.io/service-account-token"))) {
            JsonNode metadata = secret.tree().path("metadata");
            Verdict verdict = verdict(metadata, limit);
            if (verdict != Verdict.KEEP && isGenerated(secret, metadata) && !isMounted(secret)) {
                ApiErrors.ignoreNotFound(() -> carryOut(verdict, secret, now));
            }
        }
        return Requeue.after(PERIOD_MILLIS);
    }

    /** Whether a token Secret is auto-generated, that is, listed in its service account's {@code secrets}. */
    private boolean isGenerated(ApiObject secret, JsonNode metadata) {
        JsonNode annotations = metadata.path("annotations");
        String name = annotations.path("kubernetes.io/service-account.name").asString("");
        String uid = annotations.path("kubernetes.io/service-account.uid").asString("");
        JsonNode account = name.isEmpty()
                ? null
                : context.client().find(ApiPath.of(Resources.SERVICE_ACCOUNTS).in(secret.namespace()).named(name));
        return account != null && (uid.isEmpty() || uid.equals(account.path("metadata").path("uid").asString("")))
                && account.path("secrets").valueStream()
                        .anyMatch(one -> one.path("name").asString("").equals(secret.name()));
    }

    private boolean isMounted(ApiObject secret) {
        for (ApiObject pod : list(Resources.PODS, secret.namespace(), Selection.ALL)) {
            JsonNode spec = pod.tree().path("spec");
            if (Stream.of("secretName", "name", "secretRef", "secretKeyRef").anyMatch(
                    field -> spec.findValues(field).stream()
                            .anyMatch(value -> value.asString("").equals(secret.name())))) {
                return true;
            }
        }
        return false;
    }

    private void carryOut(Verdict verdict, ApiObject secret, Instant now) {
        ApiPath path = ApiPath.of(Resources.SECRETS).in(secret.namespace()).named(secret.name());
        if (verdict == Verdict.DELETE) {
            log.info("Deleting unused service account token {}/{}", secret.namespace(), secret.name());
            context.client().delete(path, DeleteOptions.DEFAULT.withResourceVersion(secret.resourceVersion()));
            return;
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("uid", secret.uid()).putObject("labels").put(INVALID_SINCE,
                LocalDate.ofInstant(now, ZoneOffset.UTC).toString());
        context.client().patch(path, PatchType.MERGE, patch);
    }

    private List<ApiObject> list(GroupVersionResource resource, String namespace, Selection selection) {
        List<ApiObject> all = new ArrayList<>();
        String next = "";
        do {
            ListPage page = context.client().list(ApiPath.of(resource).in(namespace), selection, PAGE, next);
            all.addAll(page.items());
            next = page.continueToken();
        } while (!next.isEmpty());
        return all;
    }
}

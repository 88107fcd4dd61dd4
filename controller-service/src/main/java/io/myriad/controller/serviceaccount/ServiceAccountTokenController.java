package io.myriad.controller.serviceaccount;

import java.security.PrivateKey;
import java.util.Base64;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Index;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Populates each Secret of type {@code kubernetes.io/service-account-token} with a token, the root CA and the
 * namespace, and deletes those whose service account is gone. An existing token is not replaced.
 */
public final class ServiceAccountTokenController implements LoopController {
    private static final String TYPE = "kubernetes.io/service-account-token";
    private static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";
    private static final String ACCOUNT_UID = "kubernetes.io/service-account.uid";
    private static final Index<TokenSecret> BY_ACCOUNT = new Index<>("account",
            (key, secret) -> List.of(key.namespace() + "/" + secret.account()));

    /** The cached fields of a token Secret, which exclude its data. */
    private record TokenSecret(ObjectKey key, String uid, String account, String accountUid, boolean complete) {}

    private final ControllerContext context;
    private final ServiceAccountTokenSigner signer;
    /** The base64-encoded root CA certificates, or empty. */
    private final String authorities;
    private final Informer<String> accounts;
    private final Informer<TokenSecret> secrets;
    private final ControlLoop<ObjectKey> loop;

    /**
     * @param key the key that signs the tokens
     * @param authorities the root CA certificates in PEM format, or empty to omit them
     * @throws IllegalArgumentException if the key cannot sign tokens
     */
    public ServiceAccountTokenController(PrivateKey key, String authorities, int workers, ControllerContext context) {
        this.context = context;
        this.signer = new ServiceAccountTokenSigner(key);
        this.authorities = base64(authorities);
        this.accounts = context.informers().own(InformerSpec.of(Resources.SERVICE_ACCOUNTS,
                object -> object.tree().path("metadata").path("uid").asString("")));
        this.secrets = context.informers().own(InformerSpec.of(Resources.SECRETS, this::read)
                .select(Selection.fields("type=" + TYPE)).indexed(BY_ACCOUNT));
        this.loop = ControlLoop.over(secrets, context, workers, this::reconcile);
        secrets.addHandler(ControlLoop.enqueueing(loop));
        accounts.addHandler(InformerHandler.ofKey(account -> secrets
                .byIndex(BY_ACCOUNT, account.namespace() + "/" + account.name())
                .forEach(secret -> loop.enqueue(secret.key()))));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private TokenSecret read(ApiObject object) {
        JsonNode metadata = object.tree().path("metadata");
        JsonNode annotations = metadata.path("annotations");
        return new TokenSecret(new ObjectKey(object.namespace(), object.name()), metadata.path("uid").asString(""),
                annotations.path(ACCOUNT_NAME).asString(""),
                annotations.path(ACCOUNT_UID).asString(""), complete(object.tree()));
    }

    private boolean complete(ObjectNode secret) {
        JsonNode data = secret.path("data");
        return !data.path("token").asString("").isEmpty() && !data.path("namespace").asString("").isEmpty()
                && (authorities.isEmpty() || data.path("ca.crt").asString("").equals(authorities))
                && !secret.path("metadata").path("annotations").path(ACCOUNT_UID).asString("").isEmpty();
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        TokenSecret secret = secrets.get(key);
        if (secret == null || secret.account().isEmpty()) {
            return Requeue.NONE;
        }
        String accountUid = accounts.get(key.namespace(), secret.account());
        if (!isOf(secret, accountUid)) {
            // The cache may lack a new account, and deleting the Secret cannot be undone, so ask the API server.
            accountUid = uidOf(ApiPath.of(Resources.SERVICE_ACCOUNTS).in(key.namespace()).named(secret.account()));
        }
        ApiPath path = ApiPath.of(Resources.SECRETS).in(key.namespace()).named(key.name());
        if (accountUid == null || !isOf(secret, accountUid)) {
            ApiErrors.ignoreNotFound(() -> context.client().delete(path, DeleteOptions.ofUid(secret.uid())));
        } else if (!secret.complete()) {
            String uid = accountUid;
            ApiErrors.ignoreNotFound(() -> complete(path, secret, uid));
        }
        return Requeue.NONE;
    }

    private static boolean isOf(TokenSecret secret, @Nullable String accountUid) {
        return accountUid != null && (secret.accountUid().isEmpty() || secret.accountUid().equals(accountUid));
    }

    /** Reads a service account's UID from the API server. Returns null if it does not exist. */
    private @Nullable String uidOf(ApiPath account) {
        ObjectNode found = context.client().find(account);
        return found == null ? null : found.path("metadata").path("uid").asString("");
    }

    private void complete(ApiPath path, TokenSecret known, String accountUid) {
        ObjectNode secret = context.client().get(path);
        ObjectNode metadata = secret.withObject("metadata");
        if (complete(secret) || !metadata.path("uid").asString("").equals(known.uid())
                || !metadata.path("annotations").path(ACCOUNT_NAME).asString("").equals(known.account())) {
            return; // The cache is stale; the pending watch event requeues the Secret.
        }
        metadata.withObject("annotations").put(ACCOUNT_UID, accountUid);
        ObjectNode data = secret.withObject("data");
        if (!authorities.isEmpty()) {
            data.put("ca.crt", authorities);
        }
        if (data.path("namespace").asString("").isEmpty()) {
            data.put("namespace", base64(path.namespace()));
        }
        if (data.path("token").asString("").isEmpty()) {
            data.put("token", base64(signer.sign(path.namespace(), known.account(), accountUid, path.name())));
        }
        context.client().update(path, secret);
    }
}

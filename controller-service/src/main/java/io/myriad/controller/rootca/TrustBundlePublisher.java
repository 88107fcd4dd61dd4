package io.myriad.controller.rootca;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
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

/** Publishes the ClusterTrustBundle with the API server's serving CAs, and deletes other bundles of this signer. */
public final class TrustBundlePublisher implements LoopController {
    private static final String SIGNER = "kubernetes.io/kube-apiserver-serving";
    private static final int HASH_BYTES = 12;

    private final ControllerContext context;
    private final String authorities;
    private final ObjectKey name;
    /** Caches the {@code spec.trustBundle} of each of the signer's bundles. */
    private final Informer<String> bundles;
    private final ControlLoop<ObjectKey> loop;

    /** @param authorities the CA certificates in PEM format */
    public TrustBundlePublisher(String authorities, ControllerContext context) {
        this.context = context;
        this.authorities = authorities;
        this.name = ObjectKey.of(SIGNER.replace('/', ':') + ":" + hash(authorities));
        this.bundles = context.informers().own(InformerSpec
                .of(Resources.CLUSTER_TRUST_BUNDLES,
                        object -> object.tree().path("spec").path("trustBundle").asString(""))
                .select(Selection.fields("spec.signerName=" + SIGNER)));
        this.loop = new ControlLoop<>(context, 1, () -> List.of(name), key -> reconcile());
        bundles.addHandler(InformerHandler.ofKey(changed -> loop.enqueue(name)));
    }

    private static String hash(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
            return HexFormat.of().formatHex(hash, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile() {
        ApiPath path = ApiPath.of(Resources.CLUSTER_TRUST_BUNDLES);
        String known = bundles.get(name);
        if (known == null) {
            ObjectNode bundle = JsonNodes.FACTORY.objectNode()
                    .put("apiVersion", Resources.CLUSTER_TRUST_BUNDLES.apiVersion()).put("kind", "ClusterTrustBundle");
            bundle.putObject("metadata").put("name", name.name());
            bundle.putObject("spec").put("signerName", SIGNER).put("trustBundle", authorities);
            context.client().create(path, bundle);
        } else if (!known.equals(authorities)) {
            ObjectNode bundle = context.client().get(path.named(name.name()));
            bundle.withObject("spec").put("trustBundle", authorities);
            context.client().update(path.named(name.name()), bundle);
        }
        for (ObjectKey key : bundles.keys()) {
            if (!key.equals(name)) {
                ApiErrors.ignoreNotFound(() -> context.client().delete(path.named(key.name()), DeleteOptions.DEFAULT));
            }
        }
        return Requeue.NONE;
    }
}

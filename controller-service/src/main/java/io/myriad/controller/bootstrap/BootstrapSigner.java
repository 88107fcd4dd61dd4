package io.myriad.controller.bootstrap;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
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

/** Signs the {@code cluster-info} ConfigMap with every bootstrap token that allows signing. */
public final class BootstrapSigner implements LoopController {
    private static final ObjectKey INFO = new ObjectKey("kube-public", "cluster-info");
    private static final ApiPath PATH = ApiPath.of(Resources.CONFIG_MAPS).in(INFO.namespace()).named(INFO.name());

    private final ControllerContext context;
    private final Informer<Map<String, String>> infos;
    private final Informer<BootstrapToken> tokens;
    private final ControlLoop<ObjectKey> loop;

    public BootstrapSigner(ControllerContext context) {
        this.context = context;
        this.infos = context.informers().own(InformerSpec.of(Resources.CONFIG_MAPS, BootstrapSigner::data)
                .in(INFO.namespace()).select(Selection.fields("metadata.name=" + INFO.name())));
        this.tokens = BootstrapToken.informer(context.informers());
        this.loop = new ControlLoop<>(context, 1, () -> List.of(INFO), key -> reconcile());
        infos.addHandler(ControlLoop.enqueueing(loop));
        tokens.addHandler(InformerHandler.ofKey(changed -> loop.enqueue(INFO)));
    }

    private static Map<String, String> data(ApiObject configMap) {
        return data(configMap.tree());
    }

    private static Map<String, String> data(ObjectNode configMap) {
        Map<String, String> data = new TreeMap<>();
        configMap.path("data").properties().forEach(entry -> data.put(entry.getKey(), entry.getValue().asString("")));
        return data;
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile() {
        Map<String, String> known = infos.get(INFO);
        Instant now = context.clock().instant();
        Map<String, String> secrets = new TreeMap<>();
        tokens.values().stream().filter(token -> token.signs(now))
                .forEach(token -> secrets.put(token.id(), token.secret()));
        if (known != null && !ClusterInfo.signed(known, secrets).equals(known)) {
            ApiErrors.ignoreNotFound(() -> {
                ObjectNode configMap = context.client().get(PATH);
                ObjectNode data = configMap.objectNode();
                ClusterInfo.signed(data(configMap), secrets).forEach(data::put);
                configMap.set("data", data);
                context.client().update(PATH, configMap);
            });
        }
        return Requeue.NONE;
    }
}

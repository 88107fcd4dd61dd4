package io.myriad.cli.throttle;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.google.common.hash.Hashing;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Selection;
import io.myriad.local.cluster.Pki;
import io.myriad.model.flow.Throttle;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The throttles of a cluster, each of which is a FlowSchema. */
record Throttles(ApiClient client) {
    private static final ApiPath SCHEMAS = ApiPath
            .of(new GroupVersionResource("flowcontrol.apiserver.k8s.io", "v1", "flowschemas"));
    private static final int HASH_DIGITS = 16;
    /** Users of the control plane that have no certificate of their own, and the group of administrators. */
    private static final List<String> OTHER_PROTECTED = List.of("system:masters", "system:apiserver",
            "system:kube-aggregator");

    /** @throws UserError if the user is part of the control plane, or stands for several users */
    static void requireThrottleable(String user) {
        if (user.isBlank() || user.endsWith("*")) {
            throw new UserError("name one user, as 'myriad top clients' shows it");
        }
        if (user.startsWith("system:node:") || OTHER_PROTECTED.contains(user)
                || Stream.of(Pki.Identity.values()).anyMatch(identity -> identity.commonName().equals(user))) {
            throw new UserError(user + " belongs to the administrators, the nodes or the control plane, and cannot be"
                    + " throttled");
        }
    }

    /** A user's name may have any characters. */
    private static String name(String user) {
        return "myriad-throttle-" + Hashing.sha256().hashString(user, UTF_8).toString().substring(0, HASH_DIGITS);
    }

    List<Throttle> list() {
        return Lists.all(client, SCHEMAS, Selection.labels(Throttle.LABEL), schema -> Throttle.of(schema.content()))
                .stream().flatMap(Optional::stream).toList();
    }

    void set(Throttle throttle) {
        String name = name(throttle.user());
        client.apply(SCHEMAS.named(name), "myriad", true, throttle.flowSchema(name));
    }

    /** @throws UserError if the user is not throttled */
    void remove(String user) {
        if (client.find(SCHEMAS.named(name(user))) == null) {
            throw new UserError(user + " is not throttled; 'myriad throttle' lists the users who are");
        }
        client.delete(SCHEMAS.named(name(user)), DeleteOptions.DEFAULT);
    }
}

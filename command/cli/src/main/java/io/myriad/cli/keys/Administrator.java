package io.myriad.cli.keys;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.myriad.api.StatusException;
import io.myriad.cli.installation.Installation;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.TransportException;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The administrator of the supplied kubeconfig, whose permissions depend on a binding. */
public final class Administrator {
    /** The name of the ClusterRoleBinding. */
    public static final String BINDING = "myriad:admins";

    private Administrator() {}

    /** Returns when each API server has the administrator's group, and authorizes it. */
    public static void await(Installation installation, Pki pki, Duration limit)
            throws IOException, InterruptedException {
        String group = pki.adminGroup();
        for (Installation.Instance server : installation.instances(ServiceKind.APISERVER)) {
            Optional<String> objects = server.flag("bootstrap-objects");
            Polling.until(server.name() + " does not authorize the administrator", limit, () -> {
                // A server with the previous file would bind the previous group again.
                if (objects.isPresent()
                        && !new String(installation.readFile(server, objects.get()), UTF_8).contains(group)) {
                    return false;
                }
                try (ApiClient client = AdminClients.of(pki, Pki.Identity.ADMIN, List.of(installation.url(server)))) {
                    return client
                            .send(ApiRequest.of("GET",
                                    "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/" + BINDING))
                            .tree().path("subjects").path(0).path("name").asString("").equals(group);
                } catch (StatusException | TransportException e) {
                    throw new IOException(e.getMessage(), e);
                }
            });
        }
    }
}

package io.myriad.cli.installation;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/**
 * Changes the objects of a release that Helm does not manage.
 *
 * @param owner the name of a ServiceAccount that Helm manages, whose dependents are deleted with the release
 */
public record ReleaseObjects(HostCluster host, String owner) {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    /** Makes a Secret part of the release, or lets it outlive the release. */
    public void setSecretOwned(String name, boolean owned) throws IOException {
        host.call("set the owner of Secret " + name, client -> client.secrets().withName(name).patch(MERGE,
                owned ? ownerPatch(client) : "{\"metadata\": {\"ownerReferences\": null}}"));
    }

    /** Makes a ConfigMap part of the release. It is created if necessary, since its writers would not set an owner. */
    public void ownConfigMap(String name) throws IOException {
        host.call("set the owner of ConfigMap " + name, client -> {
            ConfigMap empty = new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build();
            client.resource(empty).createOr(existing -> empty);
            return client.configMaps().withName(name).patch(MERGE, ownerPatch(client));
        });
    }

    /** Makes a pod part of the release; Helm does not delete the pods of hooks. */
    public void ownPod(String name) throws IOException {
        host.call("set the owner of pod " + name,
                client -> client.pods().withName(name).patch(MERGE, ownerPatch(client)));
    }

    /** Raises the storage request of a claim. */
    public void growClaim(String name, String size) throws IOException {
        host.call("grow PersistentVolumeClaim " + name,
                client -> client.persistentVolumeClaims().withName(name).patch(MERGE,
                        client.getKubernetesSerialization().asJson(
                                Map.of("spec", Map.of("resources", Map.of("requests", Map.of("storage", size)))))));
    }

    private String ownerPatch(KubernetesClient client) {
        ObjectMeta account = client.serviceAccounts().withName(owner).require().getMetadata();
        return client.getKubernetesSerialization().asJson(Map.of("metadata", Map.of("ownerReferences",
                List.of(new OwnerReferenceBuilder().withApiVersion("v1")
                        .withKind(HasMetadata.getKind(ServiceAccount.class)).withName(owner).withUid(account.getUid())
                        .build()))));
    }
}

package io.myriad.controller;

import java.io.IOException;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** No controller deletes an object because another one is unreadable, and all continue after the repair. */
final class UnreadableObjectsTest extends ControllersFixture {
    private static final byte[] GARBAGE = {1, 2, 3};

    private static String ownedBy(String name, ObjectNode owner) {
        return "{'metadata':{'name':'%s','ownerReferences':[{'apiVersion':'v1','kind':'%s','name':'%s','uid':'%s'}]}}"
                .formatted(name, owner.path("kind").asString(), owner.at("/metadata/name").asString(),
                        owner.at("/metadata/uid").asString());
    }

    private ObjectNode configMap(String namespace, String name) {
        return create(Resources.CONFIG_MAPS, namespace, "{" + meta(name) + "}");
    }

    /** Completes an orphan deletion, which shows that the garbage collector works. */
    private void orphanElsewhere(String namespace) {
        create(Resources.SECRETS, namespace(namespace), ownedBy("dependent", configMap(namespace, "owner")));
        delete(Resources.CONFIG_MAPS, namespace, "owner", "Orphan");
        Await.until("the owner is deleted", () -> gone(Resources.CONFIG_MAPS, namespace, "owner"));
        assertThat(get(Resources.SECRETS, namespace, "dependent").path("metadata").has("ownerReferences")).isFalse();
    }

    @Test
    void neitherItsDependentsNorItsOrphaningOwnerAreDeleted() throws IOException {
        String namespace = namespace("owners");
        String key = "/registry/secrets/owners/middle";
        ObjectNode middle = create(Resources.SECRETS, namespace, ownedBy("middle", configMap(namespace, "top")));
        create(Resources.CONFIG_MAPS, namespace, ownedBy("bottom", middle));
        byte[] value = plane.overwrite(key, GARBAGE);
        Await.until("the informer fails", () -> plane.informers.rejected().stream()
                .anyMatch(informer -> informer.resource().equals(Resources.SECRETS)));
        delete(Resources.CONFIG_MAPS, namespace, "top", "Orphan");

        orphanElsewhere("unaffected");
        assertThat(gone(Resources.CONFIG_MAPS, namespace, "top")).isFalse();

        plane.overwrite(key, value);
        Await.until("the owner is deleted", () -> gone(Resources.CONFIG_MAPS, namespace, "top"));
        assertThat(get(Resources.SECRETS, namespace, "middle").path("metadata").has("ownerReferences")).isFalse();
        assertThat(gone(Resources.CONFIG_MAPS, namespace, "bottom")).isFalse();
    }

    @Test
    void aNamespaceStaysWhileADefinitionIsUnreadable() throws IOException {
        String namespace = namespace("waiting");
        plane.overwrite("/registry/apiextensions.k8s.io/customresourcedefinitions/taps.example.com", GARBAGE);
        delete(Resources.NAMESPACES, "", namespace, "Background");
        Await.until("the namespace names the cause",
                () -> get(Resources.NAMESPACES, "", namespace).path("status").toString().contains("taps.example.com"));

        plane.client.send(ApiRequest.of("DELETE", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/"
                + "taps.example.com?ignoreStoreReadErrorWithClusterBreakingPotential=true"));
        Await.until("the namespace is deleted", () -> gone(Resources.NAMESPACES, "", namespace));
    }

    @Test
    void aControllerPausesWhileItsCacheStandsStill() throws IOException {
        String namespace = namespace("paused");
        String template = "{'metadata':{'labels':{'a':'b'}},'spec':{'containers':[{'name':'c','image':'i'}]}}";
        create(Resources.PODS, namespace, "{" + meta("broken") + ",'spec':{'containers':[{'name':'c','image':'i'}]}}");
        byte[] value = plane.overwrite("/registry/pods/paused/broken", GARBAGE);
        Informer<?> pods = plane.informers.pods();
        Await.until("the informer fails", () -> !pods.readable().isDone());
        create(Resources.REPLICA_SETS, namespace("other"),
                "{" + meta("web") + ",'spec':{'selector':{'matchLabels':{'a':'b'}},'template':" + template + "}}");

        delete(Resources.NAMESPACES, "", namespace("deleted"), "Background");
        Await.until("another namespace is deleted", () -> gone(Resources.NAMESPACES, "", "deleted"));
        assertThat(list(Resources.PODS, "other", "a=b")).isEmpty();

        plane.overwrite("/registry/pods/paused/broken", value);
        Await.until("the pod is created", () -> list(Resources.PODS, "other", "a=b").size() == 1);
    }
}

package com.example.shop;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.myriad.test.MyriadNamespace;
import io.myriad.test.MyriadTest;
import io.myriad.test.PodFailure;
import io.myriad.test.TestNamespace;

import static com.example.shop.Shops.awaitReadyReplicas;
import static com.example.shop.Shops.shop;
import static org.junit.jupiter.api.Assertions.assertEquals;

@MyriadTest(nodes = 3, manifests = "classpath:META-INF/fabric8")
class ShopOperatorTest {
    Operator operator;

    @BeforeEach
    void startOperator(MyriadNamespace namespace) {
        var client = namespace.serviceAccount("shop-operator", "k8s/rbac.yaml").createClient(KubernetesClient.class);
        operator = new Operator(settings -> settings.withKubernetesClient(client));
        operator.register(new ShopReconciler(), settings -> settings.settingNamespace(namespace.name()));
        operator.start();
    }

    @AfterEach
    void stopOperator() {
        operator.stop();
    }

    @Test
    void createsADeployment(KubernetesClient client, @TestNamespace String namespace) {
        Shop books = client.resource(shop("books", 2)).create();

        awaitReadyReplicas(2, client.resource(books));
        assertEquals(2, client.pods().inNamespace(namespace).list().getItems().size());
    }

    @Test
    void reportsCrashedPods(KubernetesClient client, MyriadNamespace namespace) {
        Shop books = client.resource(shop("books", 1)).create();
        awaitReadyReplicas(1, client.resource(books));

        namespace.failPods("shop=books", PodFailure.CRASH);

        awaitReadyReplicas(0, client.resource(books));
    }

    @Test
    void retriesAfterAConflict(KubernetesClient client, MyriadNamespace namespace) {
        namespace.conflictOnNextUpdate("deployments");

        Shop books = client.resource(shop("books", 1)).create();

        awaitReadyReplicas(1, client.resource(books));
        assertEquals(1, namespace.requests().stream().filter(request -> request.code() == 409).count());
    }
}

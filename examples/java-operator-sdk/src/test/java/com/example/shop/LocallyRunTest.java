package com.example.shop;

import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.javaoperatorsdk.operator.junit.LocallyRunOperatorExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.myriad.test.MyriadTest;

import static com.example.shop.Shops.awaitReadyReplicas;
import static com.example.shop.Shops.shop;

@MyriadTest(nodes = 3)
class LocallyRunTest {
    @RegisterExtension
    LocallyRunOperatorExtension operator = LocallyRunOperatorExtension.builder()
            .withReconciler(new ShopReconciler()).build();

    @Test
    void deletesTheDeploymentWithItsShop() {
        Shop books = operator.create(shop("books", 1));
        awaitReadyReplicas(1, operator.resources(Shop.class).withName("books"));

        operator.delete(books);

        operator.resources(Deployment.class).withName("books").waitUntilCondition(Objects::isNull, 1, TimeUnit.MINUTES);
    }
}

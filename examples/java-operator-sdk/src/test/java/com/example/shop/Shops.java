package com.example.shop;

import java.util.concurrent.TimeUnit;

import io.fabric8.kubernetes.client.dsl.Resource;

final class Shops {
    private Shops() {}

    static Shop shop(String name, int replicas) {
        Shop shop = new Shop();
        shop.getMetadata().setName(name);
        shop.setSpec(new Shop.Spec("shop:1", replicas));
        return shop;
    }

    static void awaitReadyReplicas(int count, Resource<Shop> shop) {
        shop.waitUntilCondition(now -> now != null && new Shop.Status(count).equals(now.getStatus()), 1,
                TimeUnit.MINUTES);
    }
}

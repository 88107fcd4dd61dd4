package com.example.shop;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.myriad.test.OperatorCheck;

class ShopCheckTest {
    @Test
    void settlesAndCleansUpWithItsOwnPermissions() {
        OperatorCheck.ofMainClass(ShopReconciler.class)
                .manifests("k8s", "classpath:META-INF/fabric8")
                .samples("classpath:shop.yaml")
                .only("settles", "permissions", "cleans-up")
                .quietPeriod(Duration.ofSeconds(5))
                .run().assertSafe();
    }
}

package com.example.shop;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** A web shop. Its definition is in {@code META-INF/fabric8}. */
@Group("example.com")
@Version("v1")
public class Shop extends CustomResource<Shop.Spec, Shop.Status> implements Namespaced {
    public record Spec(String image, int replicas) {}

    public record Status(int readyReplicas) {}
}

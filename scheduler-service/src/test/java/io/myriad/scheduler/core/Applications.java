package io.myriad.scheduler.core;

import java.util.Map;

import io.myriad.api.selector.LabelSelector;
import io.myriad.scheduler.model.PodTemplate;
import io.myriad.scheduler.model.SpreadConstraint;
import io.myriad.scheduler.model.Workload;

/** Builds a cluster whose namespace has many applications, each with a Service and a ReplicaSet. */
final class Applications {
    private static final int IMAGES_PER_NODE = 50;
    private static final int IMAGES = 500;

    /** What the pods of an application ask of their placement. */
    enum Constraints {
        /** A zone spread with DoNotSchedule and a preferred anti-affinity on the hostname. */
        PRODUCTION,
        /** The default spread, from the Service and the ReplicaSet. */
        DEFAULT_SPREAD,
        /** A required anti-affinity on the hostname. */
        APART
    }

    private Applications() {}

    /** Returns nodes in three zones, each with a tenth of the applications' images. */
    static ClusterState cluster(int nodes, int applications) {
        ClusterState cluster = new ClusterState();
        for (int i = 0; i < nodes; i++) {
            Nodes node = Nodes.node("node-" + i).zone("zone-" + i % 3).cpu(32_000).memory(65_536);
            for (int image = 0; image < IMAGES_PER_NODE; image++) {
                node.image(image(i * 7 + image), 200L << 20);
            }
            cluster.setNode(node.build());
        }
        for (int i = 0; i < applications; i++) {
            cluster.setService("default", "app-" + i, labels(i));
            cluster.setWorkload("default", workload(i), LabelSelector.ofLabels(labels(i)));
        }
        return cluster;
    }

    /** @param variant makes templates of one application differ */
    static PodTemplate template(Constraints constraints, int application, int variant) {
        Pods pods = Pods.pods().of(workload(application)).cpu(200).memory(256 + variant).image(image(application));
        labels(application).forEach(pods::label);
        LabelSelector own = LabelSelector.ofLabels(labels(application));
        return (switch (constraints) {
            case PRODUCTION -> pods.spreadHard(1, SpreadConstraint.ZONE_KEY, own).ratherFarFrom(100,
                    pods.term(SpreadConstraint.HOSTNAME_KEY, own));
            case DEFAULT_SPREAD -> pods;
            case APART -> pods.farFrom(pods.term(SpreadConstraint.HOSTNAME_KEY, own));
        }).template();
    }

    private static Map<String, String> labels(int application) {
        return Map.of("area", "shop", "name", "app-" + application);
    }

    private static Workload workload(int application) {
        return new Workload(Workload.Kind.REPLICA_SET, "app-" + application);
    }

    private static String image(int number) {
        return "registry.example.com/shop/app-" + number % IMAGES + ":1";
    }
}

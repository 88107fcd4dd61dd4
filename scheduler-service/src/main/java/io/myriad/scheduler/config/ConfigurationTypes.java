package io.myriad.scheduler.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.schema.Shape;

/** The types of {@code kubescheduler.config.k8s.io/v1}, for strict decoding. */
final class ConfigurationTypes {
    private static final Shape TEXT = scalar(Shape.ScalarKind.STRING);
    private static final Shape FLAG = scalar(Shape.ScalarKind.BOOLEAN);
    private static final Shape INT = scalar(Shape.ScalarKind.INT32);
    private static final Shape LONG = scalar(Shape.ScalarKind.INT64);
    private static final Shape DURATION = duration();

    private static final Shape PLUGIN_SET = type("PluginSet", "enabled,disabled",
            list(type("Plugin", "name", TEXT, "weight", INT)));
    private static final Shape PROFILE = type("KubeSchedulerProfile", "schedulerName", TEXT, "percentageOfNodesToScore",
            INT, "plugins",
            type("Plugins", "preEnqueue,queueSort,preFilter,filter,postFilter,preScore,score,reserve,permit,preBind,"
                    + "bind,postBind,multiPoint,placementGenerate,placementScore,podGroupPostFilter", PLUGIN_SET),
            "pluginConfig", list(type("PluginConfig", "name", TEXT, "args", new Shape.Any())));
    private static final Shape EXTENDER = type("Extender", "urlPrefix,filterVerb,preemptVerb,prioritizeVerb,bindVerb",
            TEXT, "weight", LONG, "enableHTTPS,nodeCacheCapable,ignorable", FLAG, "httpTimeout", DURATION,
            "managedResources", list(type("ExtenderManagedResource", "name", TEXT, "ignoredByScheduler", FLAG)),
            "tlsConfig", type("ExtenderTLSConfig", "insecure", FLAG, "serverName,certFile,keyFile,caFile", TEXT,
                    "certData,keyData,caData", scalar(Shape.ScalarKind.BYTES)));

    /** The root type. */
    static final ObjectType CONFIGURATION = object("KubeSchedulerConfiguration", "apiVersion,kind", TEXT, "parallelism",
            INT, "leaderElection",
            type("LeaderElectionConfiguration", "leaderElect", FLAG, "leaseDuration,renewDeadline,retryPeriod",
                    DURATION, "resourceLock,resourceName,resourceNamespace", TEXT),
            "clientConnection",
            type("ClientConnectionConfiguration", "kubeconfig,acceptContentTypes,contentType", TEXT, "qps",
                    scalar(Shape.ScalarKind.DOUBLE), "burst", INT),
            "enableProfiling,enableContentionProfiling,delayCacheUntilActive", FLAG, "percentageOfNodesToScore", INT,
            "podInitialBackoffSeconds,podMaxBackoffSeconds", LONG, "profiles", list(PROFILE), "extenders",
            list(EXTENDER));

    private ConfigurationTypes() {}

    /** Returns the type of a plugin's arguments, or null if it has none. */
    static @Nullable ObjectType arguments(String plugin) {
        Shape resources = list(type("ResourceSpec", "name", TEXT, "weight", LONG));
        Shape shape = list(type("UtilizationShapePoint", "utilization,score", INT));
        return switch (plugin) {
            case "DefaultPreemption" ->
                arguments(plugin, "minCandidateNodesPercentage,minCandidateNodesAbsolute", INT);
            case "InterPodAffinity" -> arguments(plugin, "hardPodAffinityWeight", INT,
                    "ignorePreferredTermsOfExistingPods", FLAG);
            case "NodeAffinity" -> arguments(plugin, "addedAffinity", core("NodeAffinity"));
            case "NodeResourcesBalancedAllocation" -> arguments(plugin, "resources", resources);
            case "NodeResourcesFit" -> arguments(plugin, "ignoredResources,ignoredResourceGroups", list(TEXT),
                    "scoringStrategy", type("ScoringStrategy", "type", TEXT, "resources", resources,
                            "requestedToCapacityRatio", type("RequestedToCapacityRatioParam", "shape", shape)));
            case "PodTopologySpread" -> arguments(plugin, "defaultConstraints", list(core("TopologySpreadConstraint")),
                    "defaultingType", TEXT);
            case "VolumeBinding" -> arguments(plugin, "bindTimeoutSeconds", LONG, "shape", shape);
            case "DynamicResources" -> arguments(plugin, "filterTimeout,bindingTimeout", DURATION);
            default -> null;
        };
    }

    private static ObjectType arguments(String plugin, Object... fields) {
        Object[] all = new Object[fields.length + 2];
        all[0] = "apiVersion,kind";
        all[1] = TEXT;
        System.arraycopy(fields, 0, all, 2, fields.length);
        return object(plugin + "Args", all);
    }

    private static Shape core(String name) {
        return new Shape.Structure(Schema.builtin().type("io.k8s.api.core.v1." + name));
    }

    private static Shape duration() {
        ObjectType type = new ObjectType("Duration");
        type.complete(ObjectType.Form.DURATION, List.of(), false, false, null);
        return new Shape.Structure(type);
    }

    private static Shape scalar(Shape.ScalarKind kind) {
        return new Shape.Scalar(kind, List.of());
    }

    private static Shape list(Shape element) {
        return new Shape.ListOf(element, Shape.ListSemantics.ATOMIC, List.of());
    }

    private static Shape type(String name, Object... fields) {
        return new Shape.Structure(object(name, fields));
    }

    /** @param fields alternating field names (several may be joined by commas) and their shapes */
    private static ObjectType object(String name, Object... fields) {
        Map<String, Shape> shapes = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            for (String field : ((String) fields[i]).split(",")) {
                shapes.put(field, (Shape) fields[i + 1]);
            }
        }
        List<Field> all = new ArrayList<>();
        shapes.forEach((field, shape) -> all
                .add(new Field(field, shape, false, null, true, false, true, List.of(), null, null)));
        ObjectType type = new ObjectType(name);
        type.completeCustom(all, false, false);
        return type;
    }
}

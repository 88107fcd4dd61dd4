package io.myriad.bench.load;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.StoredObjects;

/** Builds custom resources of 2 kB, and their definition with a structural schema, in an API group of a workspace. */
final class Databases {
    private static final String VERSION = """
            {"name":"v1","served":true,"storage":true,"subresources":{"status":{}},
            "schema":{"openAPIV3Schema":{"type":"object","properties":{
            "spec":{"type":"object","required":["engine","replicas"],"properties":{
              "engine":{"type":"string","enum":["postgres","mysql"]},
              "image":{"type":"string","maxLength":256},
              "replicas":{"type":"integer","minimum":1,"maximum":9},
              "paused":{"type":"boolean","default":false},
              "storage":{"type":"object","properties":{"className":{"type":"string"},
                "size":{"type":"string","pattern":"^[0-9]+Gi$"}}},
              "parameters":{"type":"object","additionalProperties":{"type":"string"}},
              "users":{"type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["name"],
                "items":{"type":"object","required":["name"],"properties":{"name":{"type":"string"},
                  "secretName":{"type":"string"},"grants":{"type":"array","items":{"type":"string"}}}}}}},
            "status":{"type":"object","properties":{
              "observedGeneration":{"type":"integer"},"readyReplicas":{"type":"integer"},"endpoint":{"type":"string"},
              "conditions":{"type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["type"],
                "items":{"type":"object","required":["type","status"],"properties":{"type":{"type":"string"},
                  "status":{"type":"string"},"reason":{"type":"string"},"message":{"type":"string"},
                  "lastTransitionTime":{"type":"string","format":"date-time"}}}}}}}}}}
            """;
    private static final int PARAMETERS = 19;
    private static final int USERS = 6;

    private final StoredObjects objects;
    private final GroupVersionResource resource;

    Databases(StoredObjects objects, String workspace) {
        this.objects = objects;
        this.resource = new GroupVersionResource(workspace + ".example.com", "v1", "databases");
    }

    GroupVersionResource resource() {
        return resource;
    }

    ObjectNode definition() {
        ObjectNode definition = objects.object("apiextensions.k8s.io/v1", "CustomResourceDefinition",
                resource.groupResource());
        ObjectNode spec = definition.putObject("spec").put("group", resource.group()).put("scope", "Namespaced");
        spec.putObject("names").put("plural", resource.resource()).put("kind", "Database");
        spec.putArray("versions").add(JsonMapper.shared().readTree(VERSION));
        return definition;
    }

    static String name(int number) {
        return "database-" + number;
    }

    ObjectNode database(int number) {
        String name = name(number);
        ObjectNode database = objects.object(resource.apiVersion(), "Database", name);
        database.withObject("metadata").withObject("labels").put("team", "team-" + number % 100);
        ObjectNode spec = database.putObject("spec").put("engine", number % 3 == 0 ? "mysql" : "postgres")
                .put("image", "registry.example.com/databases/server:17." + number % 10)
                .put("replicas", 1 + number % 5);
        spec.putObject("storage").put("className", "standard").put("size", (10 + number % 90) + "Gi");
        ObjectNode parameters = spec.putObject("parameters");
        for (int i = 0; i < PARAMETERS; i++) {
            parameters.put("server_setting_" + i, "https://" + name + "-" + i + ".example.com/v1");
        }
        ArrayNode users = spec.putArray("users");
        for (int i = 0; i < USERS; i++) {
            users.addObject().put("name", "user-" + i).put("secretName", name + "-credentials-" + i)
                    .putArray("grants").add("select").add("insert").add("update");
        }
        return database;
    }

    /** Adds the status that an operator reports for a database that is ready. */
    static ObjectNode withStatus(ObjectNode database) {
        database.putObject("status").put("observedGeneration", database.path("metadata").path("generation").asLong(0))
                .put("readyReplicas", database.path("spec").path("replicas").asInt(0))
                .put("endpoint", database.path("metadata").path("name").asString("") + ".example.com:5432")
                .putArray("conditions").addObject().put("type", "Ready").put("status", "True")
                .put("reason", "Reconciled").put("message", "All replicas accept connections")
                .put("lastTransitionTime", database.path("metadata").path("creationTimestamp").asString(""));
        return database;
    }
}

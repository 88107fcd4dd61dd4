package io.myriad.api.patch;

import java.time.Instant;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.apply.FieldManager;
import io.myriad.api.apply.FieldSet;
import io.myriad.api.apply.ServerSideApply;
import io.myriad.api.apply.VersionConverter;
import io.myriad.api.codec.JsonReader;

/** Applies the input as one manager, then without its spec as the same one, then again as another. */
class ApplyFuzzTest extends PatchFuzzTarget {
    private static final GroupVersionKind POD = new GroupVersionKind("", "v1", "Pod");

    @Override
    JsonNode apply(ObjectNode pod, ObjectNode input) {
        input.put("apiVersion", "v1").put("kind", "Pod");
        JsonNode managed = input.remove("managedFields");
        if (managed != null) {
            pod.withObjectProperty("metadata").set("managedFields", managed);
        }
        ObjectNode live = apply(JsonReader.read(pod, TYPE).object(), input, "first");
        return apply(apply(live, input.deepCopy().without("spec"), "first"), input, "second");
    }

    private static ObjectNode apply(ObjectNode live, ObjectNode configuration, String manager) {
        return ServerSideApply.apply(live, configuration, POD, TYPE,
                new FieldManager(manager, "v1", "", FieldSet.EMPTY, Instant.EPOCH), true, VersionConverter.ONE);
    }

    @Override
    protected List<String> examples() {
        return json(
                """
                        {'metadata': {'name': 'p', 'labels': {'b': '2'}, 'finalizers': ['z', 'x']},
                         'spec': {'containers': [{'name': 'b', 'args': ['2'], 'resources': {'limits': {'cpu': 1}}},
                          {'name': 'a', 'ports': [{'containerPort': 80, 'protocol': 'UDP'}], 'env': null}]},
                         'managedFields': [{'manager': 'first', 'operation': 'Apply', 'apiVersion': 'v1', 'fieldsType': 'FieldsV1',
                          'fieldsV1': {'f:metadata': {'f:finalizers': {'v:\\'y\\'': {}}},
                           'f:spec': {'f:containers': {'k:{\\'name\\':\\'a\\'}': {'.': {}, 'f:args': {'i:0': {}}}}}}}]}""",
                "{'spec': {'containers': [" + numbered("{'name':'%d'}", 4_000) + "]}}",
                "{'metadata': {'finalizers': [" + numbered("'%d'", 9_000) + "]}}");
    }
}

package io.myriad.api.patch;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class StrategicMergePatchFuzzTest extends PatchFuzzTarget {
    @Override
    JsonNode apply(ObjectNode pod, ObjectNode input) {
        return StrategicMergePatch.apply(StrategicMergePatch.apply(pod, input, TYPE), input, TYPE);
    }

    @Override
    protected List<String> examples() {
        return json("""
                {'metadata': {'labels': {'$patch': 'replace', 'b': '2'}, '$deleteFromPrimitiveList/finalizers': ['x'],
                  '$setElementOrder/finalizers': ['z', 'y'], 'finalizers': ['z']},
                 'spec': {'$setElementOrder/containers': [{'name': 'b'}, {'name': 'a'}],
                  'containers': [{'name': 'b', 'env': [{'name': 'E', '$patch': 'delete'}]},
                   {'name': 'a', 'ports': [{'$patch': 'replace'}, {'containerPort': 1}], 'args': null}],
                  'volumes': [{'name': 'v', '$retainKeys': ['name', 'secret'], 'secret': {}}]}}""",
                "{'spec': {'containers': [" + numbered("{'name':'%d'}", 4_000) + "]}}",
                "{'metadata': {'finalizers': [" + numbered("'%d'", 9_000) + "]}}",
                "{'metadata': {'finalizers': [" + numbered("'%d'", 4_500) + "], '$setElementOrder/finalizers': ["
                        + numbered("'%d'", 4_500) + "]}}");
    }
}

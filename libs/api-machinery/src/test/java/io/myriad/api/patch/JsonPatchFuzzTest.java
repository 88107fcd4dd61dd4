package io.myriad.api.patch;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class JsonPatchFuzzTest extends PatchFuzzTarget {
    @Override
    JsonNode apply(ObjectNode pod, ObjectNode input) {
        JsonPatch.problems(input.path("patch"));
        return JsonPatch.apply(pod, input.path("patch"));
    }

    @Override
    protected List<String> examples() {
        return json("""
                {'patch': [{'op': 'add', 'path': '/spec/containers/-', 'value': {'name': 'c'}},
                 {'op': 'test', 'path': '/metadata/name', 'value': 'p'}, {'op': 'remove', 'path': '/spec/volumes/-1'},
                 {'op': 'move', 'from': '/metadata/labels', 'path': '/a~1b~0'},
                 {'op': 'copy', 'from': '/spec', 'path': '/spec/containers/0'},
                 {'op': 'replace', 'path': '', 'value': []}]}""",
                "{'patch': [" + numbered("{'op':'copy','from':'/spec','path':'/spec/%d'}", 1_000) + "]}",
                "{'patch': [{'op':'add','path':'/a','value':[{},{},{},{},{},{},{},{}]},"
                        + numbered("{'op':'copy','from':'/a','path':'/a/-'}", 40) + "]}");
    }
}

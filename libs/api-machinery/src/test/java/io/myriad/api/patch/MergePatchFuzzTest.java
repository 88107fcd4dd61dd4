package io.myriad.api.patch;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class MergePatchFuzzTest extends PatchFuzzTarget {
    @Override
    JsonNode apply(ObjectNode pod, ObjectNode input) {
        return MergePatch.apply(pod, input);
    }

    @Override
    protected List<String> examples() {
        return json("{'metadata': {'labels': {'a': null, 'b': '2'}}, 'spec': {'containers': [{'name': null}]}}",
                "{'a':".repeat(499) + "null" + "}".repeat(499));
    }
}

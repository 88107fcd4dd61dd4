package io.myriad.apiserver.table;

import java.util.List;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.testing.FuzzTarget;

class JsonPathFuzzTest extends FuzzTarget {
    private static final ObjectNode OBJECT = (ObjectNode) JsonMapper.shared().readTree("""
            {"a": {"a": {"a": [[1, 2.5], [{"a": true}]]}, "b": null}, "list": [{"n": 1, "t": "x"}, {"n": 2}, 3]}""");

    @Override
    protected void accept(byte[] input) {
        JsonPath path;
        try {
            path = JsonPath.compile(text(input));
        } catch (IllegalArgumentException rejected) {
            return;
        }
        path.find(ObjectView.of(OBJECT));
    }

    @Override
    protected List<String> examples() {
        return List.of("$.list[?(@.t==\"x\")].n", "..a[*][-1]", ".list[0:3:2]['n','t']", ".list[?(@.n<=1.5e999)]",
                ".list[?(@.n!=@.t)].*", ".a\\.b", ".list[?(@." + "a".repeat(60_000) + ")]",
                ("[" + "*,".repeat(1_000) + "*]").repeat(30));
    }
}

package io.myriad.api.codec;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.tree.JsonNodes;

/** A view of a JSON value. Its members are located once; everything else is decoded on demand. */
final class JsonView extends DecodedView {
    private final byte[] data;
    private final int offset;
    private final int length;
    private @Nullable Map<String, ObjectView> members;

    JsonView(byte[] data, int offset, int length) {
        this.data = data;
        this.offset = offset;
        this.length = length;
    }

    @Override
    public ObjectView at(String name) {
        Map<String, ObjectView> found = members;
        if (found == null) {
            Map<String, ObjectView> all = new HashMap<>();
            new JsonScanner(data, offset, length).members((key, keyLength, value, valueLength) -> {
                all.put(JsonScanner.unescape(data, key, keyLength), new JsonView(data, value, valueLength));
                return true;
            });
            members = all;
            found = all;
        }
        return found.getOrDefault(name, TreeView.ABSENT);
    }

    @Override
    TreeView decode() {
        String text = JsonScanner.text(data, offset, length);
        return new TreeView(text == null
                ? JsonReader.readValue(data, offset, length)
                : JsonNodes.FACTORY.stringNode(text));
    }

    @Override
    public boolean isPresent() { return data[offset] != 'n'; }
}

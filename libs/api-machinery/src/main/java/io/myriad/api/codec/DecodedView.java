package io.myriad.api.codec;

import java.util.Iterator;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A view of an encoded value that is decoded lazily, once, on the first access that cannot be served in place. */
abstract sealed class DecodedView extends ObjectView permits WireValue, JsonView {
    private @Nullable TreeView decoded;

    abstract TreeView decode();

    final TreeView decoded() {
        TreeView known = decoded;
        if (known == null) {
            known = decode();
            decoded = known;
        }
        return known;
    }

    @Override
    public String text() {
        return decoded().text();
    }

    @Override
    public long integer() {
        return decoded().integer();
    }

    @Override
    public boolean flag(boolean defaultValue) {
        return decoded().flag(defaultValue);
    }

    @Override
    public Iterator<ObjectView> iterator() {
        return decoded().iterator();
    }

    @Override
    public void entries(BiConsumer<String, ObjectView> visitor) {
        decoded().entries(visitor);
    }

    @Override
    public int size() {
        return decoded().size();
    }

    @Override
    public JsonNode tree() {
        return decoded().tree();
    }
}

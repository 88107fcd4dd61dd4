package io.myriad.api.tree;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the trees that represent API objects.
 *
 * <p>A lazy object behaves like any other. It decodes its fields on first access, and retains its encoded form until it
 * or anything below it is modified. Until then it is copied, compared and encoded as bytes. Any number of threads may
 * read a tree that none modifies.
 */
public final class JsonNodes {
    /** Creates objects that take a quarter of the memory of Jackson's. */
    public static final JsonNodeFactory FACTORY = new Factory();

    private JsonNodes() {}

    /** Returns an object that is decoded on first access. */
    public static ObjectNode lazy(Encoded encoded) {
        return new CompactObject(new PropertyMap(encoded));
    }

    /** Returns the encoded form of a lazy object that has not been modified; null for any other node. */
    public static @Nullable Encoded encoded(@Nullable JsonNode node) {
        return node instanceof CompactObject object ? object.map().source() : null;
    }

    /** Whether two nodes are known to be equal without being decoded. If not, they may still be equal. */
    public static boolean haveSameEncoding(@Nullable JsonNode one, @Nullable JsonNode other) {
        Encoded first = encoded(one);
        Encoded second = encoded(other);
        return first != null && second != null && first.isSame(second);
    }

    private static final class Factory extends JsonNodeFactory {
        private static final long serialVersionUID = 1L;

        @Override
        public ObjectNode objectNode() {
            return new CompactObject(new PropertyMap());
        }
    }
}

package io.myriad.store.bolt;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A leaf or branch page under construction; elements are added in key order. */
final class BoltPage {

    /**
     * The size up to which leaves are filled. With leaves of a single page, a third of a typical database would be
     * padding, since few Kubernetes objects fit into a page together. bbolt splits a large leaf when it changes it.
     */
    private static final int LEAF_BYTES = 16 * BoltLayout.PAGE_BYTES;

    private final int flags;
    private List<Element> elements = new ArrayList<>();
    private int bytes = BoltLayout.PAGE_HEADER_BYTES;

    /**
     * An element of a page.
     *
     * @param number the flags of a leaf element, or the child page of a branch element
     * @param value empty in a branch element, and while the database is only measured
     */
    record Element(long number, byte[] key, byte[] value, int valueBytes) {
        int bytes() {
            return BoltLayout.ELEMENT_BYTES + key.length + valueBytes;
        }
    }

    /** @param flags {@link BoltLayout#LEAF} or {@link BoltLayout#BRANCH} */
    BoltPage(int flags) {
        this.flags = flags;
    }

    int count() {
        return elements.size();
    }

    int bytes() {
        return bytes;
    }

    byte[] firstKey() {
        return elements.getFirst().key;
    }

    /** Whether the page can take another element. Only leaves may continue on overflow pages for that. */
    boolean hasRoomFor(Element element) {
        int limit = flags == BoltLayout.LEAF ? LEAF_BYTES : BoltLayout.PAGE_BYTES;
        return bytes + element.bytes() <= limit && elements.size() < BoltLayout.MAX_COUNT;
    }

    void add(Element element) {
        bytes = Math.addExact(bytes, element.bytes());
        elements.add(element);
    }

    /** Moves the last {@code last} elements to a new page and returns it. */
    BoltPage split(int last) {
        BoltPage rest = new BoltPage(flags);
        List<Element> moved = elements.subList(elements.size() - last, elements.size());
        for (Element element : moved) {
            rest.add(element);
            bytes -= element.bytes();
        }
        moved.clear();
        return rest;
    }

    void encode(ByteBuffer page, long id, int overflow) {
        page.putLong(id).putShort((short) flags).putShort((short) elements.size()).putInt(overflow);
        int at = BoltLayout.PAGE_HEADER_BYTES + elements.size() * BoltLayout.ELEMENT_BYTES;
        for (Element element : elements) {
            int key = at - page.position();
            if (flags == BoltLayout.LEAF) {
                page.putInt((int) element.number).putInt(key).putInt(element.key.length).putInt(element.value.length);
            } else {
                page.putInt(key).putInt(element.key.length).putLong(element.number);
            }
            page.put(at, element.key).put(at + element.key.length, element.value);
            at += element.key.length + element.value.length;
        }
    }
}

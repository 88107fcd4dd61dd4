package io.myriad.store.bolt;

/**
 * Offsets, sizes and flags of bbolt pages. All numbers in a file are little-endian, because bbolt writes its in-memory
 * structures directly.
 */
final class BoltLayout {

    /** The page size for writing. bbolt writes files with the page size of its machine and can read any page size. */
    static final int PAGE_BYTES = 4096;

    /** Page header, with sizes in bytes: ID 8, flags 2, element count 2, number of overflow pages 4. */
    static final int PAGE_HEADER_BYTES = 16;
    static final int PAGE_FLAGS_OFFSET = 8;
    static final int PAGE_COUNT_OFFSET = 10;
    static final int PAGE_OVERFLOW_OFFSET = 12;

    static final int BRANCH = 1;
    static final int LEAF = 2;
    static final int META = 4;

    /**
     * Size of an element header. Branch: relative key offset 4, key length 4, child page 8. Leaf: flags 4, relative key
     * offset 4, key length 4, value length 4.
     */
    static final int ELEMENT_BYTES = 16;
    /** Flag of a leaf element whose value is a bucket. */
    static final int BUCKET = 1;

    /**
     * Bucket header: root page 8 bytes, sequence 8 bytes. An inline bucket has root page 0, and its only page follows
     * the header.
     */
    static final int BUCKET_HEADER_BYTES = 16;

    /** Maximum number of elements in a page. */
    static final int MAX_COUNT = 0xFFFF;

    private BoltLayout() {}
}

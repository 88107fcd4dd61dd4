package io.myriad.store.bolt;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the tree of a bucket bottom-up from sorted entries. A page is written when the next element does not fit;
 * only the current page of each level is in memory.
 */
final class BucketTree {

    private static final byte[] NOTHING = new byte[0];
    /** bbolt assumes that a branch page has at least this many children. */
    private static final int MIN_CHILDREN = 2;

    private final PageSequence pages;
    private BoltPage leaf = new BoltPage(BoltLayout.LEAF);
    /** The current branch page of each level, starting with the level above the leaves. */
    private final List<BoltPage> branches = new ArrayList<>();

    BucketTree(PageSequence pages) {
        this.pages = pages;
    }

    void add(BoltPage.Element element) throws IOException {
        if (leaf.count() > 0 && !leaf.hasRoomFor(element)) {
            addChild(0, leaf);
            leaf = new BoltPage(BoltLayout.LEAF);
        }
        leaf.add(element);
    }

    private void addChild(int level, BoltPage child) throws IOException {
        if (level == branches.size()) {
            branches.add(new BoltPage(BoltLayout.BRANCH));
        }
        BoltPage branch = branches.get(level);
        BoltPage.Element element = new BoltPage.Element(pages.append(child), child.firstKey(), NOTHING, 0);
        boolean full = !branch.hasRoomFor(element);
        branch.add(element);
        if (full && branch.count() >= 2 * MIN_CHILDREN) {
            // Carry over some children, so that the level's last page has the minimum even if no more entries follow.
            branches.set(level, branch.split(MIN_CHILDREN));
            addChild(level + 1, branch);
        }
    }

    /** Writes the remaining pages and returns the root page. */
    long finish() throws IOException {
        if (branches.isEmpty()) {
            return pages.append(leaf);
        }
        addChild(0, leaf);
        for (int level = 0; level < branches.size() - 1; level++) {
            addChild(level + 1, branches.get(level));
        }
        return pages.append(branches.getLast());
    }
}

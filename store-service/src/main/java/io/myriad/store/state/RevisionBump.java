package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

import io.myriad.store.page.PageFile;
import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;

/** Raises the revision in a closed page file and marks it compacted, so that no client can resume an earlier watch. */
public final class RevisionBump {

    private RevisionBump() {}

    public static void apply(Path pageFile, long amount) throws IOException {
        try (PageFile file = PageFile.open(pageFile);
                PageReader reader = file.read();
                PageTransaction transaction = file.begin()) {
            ByteBuffer revisions = reader.get(StateEntries.revisionsKey());
            if (revisions == null) {
                throw new IOException(pageFile + " has no revision");
            }
            long revision = revisions.getLong() + amount;
            transaction.put(StateEntries.revisionsKey(), StateEntries.revisions(revision, revision));
            transaction.commit(reader.appliedIndex(), reader.appliedTerm());
        }
    }
}

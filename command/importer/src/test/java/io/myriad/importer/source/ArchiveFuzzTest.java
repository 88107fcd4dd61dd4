package io.myriad.importer.source;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.myriad.terminal.UserError;
import io.myriad.testing.FuzzTarget;

final class ArchiveFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) throws IOException {
        try {
            Bundles.read(input);
        } catch (UserError expected) {
            // The documented error.
        }
    }

    @Override
    protected List<byte[]> binaryExamples() throws IOException {
        List<byte[]> examples = new ArrayList<>();
        for (Map<String, String> files : List.of(BundlesTest.SUPPORT_BUNDLE, BundlesTest.MUST_GATHER,
                BundlesTest.INSIGHTS, BundlesTest.BACKUP, Map.of("velero-backup.json", BundlesTest.BACKUP_SPEC))) {
            examples.addAll(List.of(Bundles.tar(files), Bundles.gzip(Bundles.tar(files)), Bundles.zip(files)));
        }
        return examples;
    }
}

package io.myriad.apiserver;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

import io.myriad.apiserver.storage.EtcdConnection;
import io.myriad.apiserver.storage.EtcdStore;
import io.myriad.apiserver.storage.testing.StoreInProcess;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

final class StoreCompactionTest {
    @Test
    void theStoreOfAnOverrideIsCompacted(@TempDir Path directory) throws Exception {
        try (StoreInProcess main = new StoreInProcess(directory.resolve("main"));
                StoreInProcess events = new StoreInProcess(directory.resolve("events"));
                EtcdStore store = new EtcdStore(new EtcdConnection(List.of(events.endpoint()), null, null, null,
                        EtcdConnection.DEFAULT_REQUEST_TIMEOUT_MILLIS));
                ConfigurableApplicationContext _ = ApiserverApplication.start("--etcd-servers=" + main.endpoint(),
                        "--etcd-servers-overrides=/events#" + events.endpoint(), "--etcd-compaction-interval=1s",
                        "--secure-port=" + FreePorts.one(),
                        "--cert-dir=" + directory.resolve("certificates"))) {
            long written = store.create("/example", new byte[1], 0);
            Await.until("the revision is compacted", () -> store.revisions().compactedRevision() > written);
        }
    }
}

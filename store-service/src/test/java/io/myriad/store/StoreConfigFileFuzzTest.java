package io.myriad.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.myriad.flags.InvalidFlagException;
import io.myriad.testing.FuzzTarget;

/** etcd's {@code --config-file}, and with it the values of all flags of the store. */
class StoreConfigFileFuzzTest extends FuzzTarget {
    private final Path file = Files.createTempFile("etcd", ".yaml");

    StoreConfigFileFuzzTest() throws IOException {
        file.toFile().deleteOnExit();
    }

    @Override
    protected void accept(byte[] input) throws IOException {
        try {
            TestOptions.parse(Map.of(),
                    "--config-file=" + Files.write(file, input));
        } catch (InvalidFlagException invalid) {
            // The documented error.
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("""
                name: one
                data-dir: data
                listen-client-urls: http://127.0.0.1:2379
                advertise-client-urls: http://127.0.0.1:2379
                initial-advertise-peer-urls: http://127.0.0.1:2380
                initial-cluster: one=http://127.0.0.1:2380
                quota-backend-bytes: 1000000
                heartbeat-interval: 100
                auto-compaction-mode: periodic
                auto-compaction-retention: 1h
                feature-gates: InitialCorruptCheck=true
                cipher-suites: []
                client-transport-security: {client-cert-auth: false}
                """, "name: !!int x", "name: \"\\UFFFFFFFF\"", "data-dir: \"\\0\"", "name: &a [*a]", "? &a [*a]\n: 1");
    }
}

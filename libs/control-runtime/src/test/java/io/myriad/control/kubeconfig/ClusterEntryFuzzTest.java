package io.myriad.control.kubeconfig;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.myriad.testing.FuzzTarget;

/** Covers the parsers of kubeconfigs, URLs and proxy variables. It opens no file and runs no plugin. */
final class ClusterEntryFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            KubeConfigEntry entry = KubeConfigEntry.parse(Path.of("config"), text(input));
            ClusterEntry cluster = new ClusterEntry(entry);
            var _ = cluster.proxy();
            var _ = ProxyVariables.select(cluster.server(),
                    Map.of("HTTPS_PROXY", entry.text("proxy"), "NO_PROXY", entry.text("except")));
        } catch (IllegalArgumentException e) {
            // the documented error
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("{server: 'https://u:p@[2001:db8::1]:1/a/?b', proxy: 'p:1', except: '::/999,[::1]:1,*.a'}",
                "{server: a_b, proxy-url: 'socks5://%zz@p:99999'}", "server: 'https:a://'", "server: [1]", "[]",
                "null");
    }
}

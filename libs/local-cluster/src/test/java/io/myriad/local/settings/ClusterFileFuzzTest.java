package io.myriad.local.settings;

import java.nio.file.Path;
import java.util.List;

import io.myriad.terminal.UserError;
import io.myriad.testing.FuzzTarget;

class ClusterFileFuzzTest extends FuzzTarget {
    private static final String HEADER = "apiVersion: config.myriad.io/v1alpha1\nkind: Cluster\n";

    @Override
    protected void accept(byte[] input) {
        try {
            ConfigFile.parse(Path.of("cluster.yaml"), text(input));
        } catch (UserError invalid) {
            // The documented error.
        }
    }

    @Override
    protected List<String> examples() {
        return List.of(HEADER
                + "name: big\nnodes: 3\nstores: 3\nlisten: 192.0.2.1\ntaint: Yes\nbehavior: ~/a\nwait: 1h2.5s\n---\n",
                HEADER + "extraFlags:\n  store: &a [--v=1, cert-file=x]\n  apiserver: {audit-log-path: a}\n  scheduler: *a\n",
                HEADER + "nodes: 1\npools: [{name: default, count: 1}, {name: a, count: 2, zones: 2}]\n",
                HEADER + "behavior: \"\\0\"\n", HEADER + "name: \"\\UFFFFFFFF\"\n",
                HEADER + "wait: 99999999999999999999h\n",
                HEADER + "extraFlags: {store: [" + "a,".repeat(30_000) + "]}", "[".repeat(60_000));
    }
}

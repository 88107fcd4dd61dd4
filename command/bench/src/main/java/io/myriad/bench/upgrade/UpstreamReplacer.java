package io.myriad.bench.upgrade;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

import io.myriad.bench.peer.UpstreamServer;
import io.myriad.local.cluster.Component;
import io.myriad.terminal.Progress;

/** Restarts the members of etcd, the leader last, and then the kube-apiservers, each with SIGTERM. */
record UpstreamReplacer(UpstreamServer upstream, Progress progress) implements Replacer {
    @Override
    public void replaceAll(Observer observer) throws IOException, InterruptedException {
        List<Component> remaining = new ArrayList<>(upstream.components());
        while (!remaining.isEmpty()) {
            Component next = remaining.stream()
                    .min(Comparator.comparing(Component::kind).thenComparing(upstream::leads)).orElseThrow();
            remaining.remove(next);
            boolean leads = upstream.leads(next);
            observer.replacing(next.kind(), leads);
            observer.replaced(next.name() + " ready", progress.step(
                    "Restarting upstream's " + next.name() + (leads ? " (leader)" : ""), _ -> upstream.restart(next)));
        }
    }

    @Override
    public OptionalLong storeTerm() {
        return upstream.raftTerm();
    }
}

package io.myriad.cli.installation;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Shrinks the store of a release. All other changes of size are the chart's, since Helm would revert them.
 *
 * @param prefix the name of the store's StatefulSet
 */
record ReleaseScaler(ReleaseWorkloads store, String prefix, Progress progress, Duration limit) implements Scaler {
    private static final int MAX_MEMBERS = 5;

    @Override
    public void check(Map<ServiceKind, Integer> counts) throws IOException {
        if (!counts.keySet().equals(Set.of(ServiceKind.STORE))
                || counts.getOrDefault(ServiceKind.STORE, 0) > store.replicas()) {
            throw new UserError("for a release, this command only removes store members; make other changes with"
                    + " 'helm upgrade --reuse-values --set " + counts.entrySet().stream()
                            .map(count -> count.getKey().key() + ".replicas=" + count.getValue())
                            .collect(Collectors.joining(","))
                    + "'");
        }
    }

    @Override
    public String name(ServiceKind kind, int number) {
        return prefix + "-" + (number - 1);
    }

    @Override
    public void remove(Installation.Instance replica) throws IOException {
        store.shrink(Integer.parseInt(replica.name().substring(prefix.length() + 1)));
    }

    @Override
    public boolean resize(Map<ServiceKind, Integer> counts) throws IOException, InterruptedException {
        int members = counts.getOrDefault(ServiceKind.STORE, MAX_MEMBERS);
        store.shrink(members);
        store.awaitRollout(limit);
        for (int number = members + 1; number <= MAX_MEMBERS; number++) {
            store.deleteClaim("data-" + name(ServiceKind.STORE, number));
        }
        progress.line("Now set store.replicas=" + members + " in the release's values, and upgrade it. Until then it"
                + " cannot restore a snapshot, and an upgrade would add the members again.");
        return false;
    }

    @Override
    public boolean add(ServiceKind kind, String name) {
        return false;
    }
}

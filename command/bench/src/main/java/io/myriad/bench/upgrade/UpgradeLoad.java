package io.myriad.bench.upgrade;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

import io.myriad.bench.Consent;
import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Report;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.local.LocalCluster;
import io.myriad.bench.peer.UpstreamServer;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;

/** Chooses the way of replacing the processes of the cluster under test, and runs the load. */
public final class UpgradeLoad {
    /** The flags of {@code create cluster} for a cluster that can spare any one process. */
    public static final List<String> CLUSTER_FLAGS = List.of("--stores=3", "--apiservers=2", "--controllers=2",
            "--schedulers=2");

    private final Settings settings;
    private final Terminal terminal;
    private final Progress progress;
    private final Consent consent;

    public UpgradeLoad(Settings settings, Terminal terminal, Consent consent) {
        this.settings = settings;
        this.terminal = terminal;
        this.progress = new Progress(terminal);
        this.consent = consent;
    }

    public Report run(Target target) throws IOException, InterruptedException {
        Optional<Cluster> local = LocalCluster.find(settings, target.server()).map(LocalCluster::cluster);
        List<Figure> figures = measure(target, List.of(target.server().toString()), replacer(local, target.server()));
        if (!settings.has(Settings.ETCD)) {
            return Report.of(target.server().toString(), Load.UPGRADE, figures);
        }
        Cluster own = local.orElseThrow();
        own.directory().supervisor().stop(own.stopOrder(), Duration.ZERO); // it would compete for the processors
        return new Report(target.server().toString(), Report.compared(Load.UPGRADE, figures, measureUpstream()));
    }

    private Replacer replacer(Optional<Cluster> local, URI server) {
        Duration limit = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        if (settings.has(Settings.COMMAND)) {
            return new CommandReplacer(settings.text(Settings.COMMAND, ""), limit, progress);
        }
        Cluster cluster = local.orElseThrow(() -> new UserError(server + " is not a running cluster of 'myriad get "
                + "clusters'. For any other, name the command that replaces its processes with --command"));
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("MYRIAD_HOME", settings.text(Settings.HOME, ""));
        JavaCommand java = new JavaCommand(Path.of(System.getProperty("java.home"), "bin", "java"),
                settings.file(Settings.BUILD), Optional.empty());
        Session session = new Session(terminal, environment, () -> java, InstantSource.system(), new SecureRandom());
        return new LocalReplacer(session, cluster, settings.isSet(Settings.KILL), limit);
    }

    private List<Figure> measure(Target target, List<String> servers, Replacer replacer)
            throws IOException, InterruptedException {
        try (Target all = target.at(servers.stream().map(URI::create).toList(), consent)) {
            return new UpgradeRun(all, settings, replacer, progress).run();
        }
    }

    private List<Figure> measureUpstream() throws IOException, InterruptedException {
        RandomGenerator random = new SecureRandom();
        try (UpstreamServer upstream = new UpstreamServer(settings.file(Settings.HOME).resolve("upstream"), 3, 2,
                List.of())) {
            progress.step("Starting three members of etcd and two kube-apiservers", _ -> {
                upstream.start(settings.file(Settings.ETCD), settings.file(Settings.KUBE_APISERVER), random,
                        InstantSource.system());
                return true;
            });
            try (Target target = Target.of(List.of(upstream.kubeconfig()), consent, random)) {
                return measure(target, upstream.urls(), new UpstreamReplacer(upstream, progress));
            }
        }
    }
}

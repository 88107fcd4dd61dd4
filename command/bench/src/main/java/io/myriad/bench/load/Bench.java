package io.myriad.bench.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.myriad.api.StatusException;
import io.myriad.bench.Consent;
import io.myriad.bench.Load;
import io.myriad.bench.LoadResult;
import io.myriad.bench.Report;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.bench.day.DayLoad;
import io.myriad.bench.matrix.MatrixLoad;
import io.myriad.bench.matrix.MatrixResult;
import io.myriad.bench.rollout.ProductionNodes;
import io.myriad.bench.rollout.RolloutLoad;
import io.myriad.bench.rollout.RolloutResult;
import io.myriad.bench.storm.Storms;
import io.myriad.bench.upgrade.UpgradeLoad;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;

/** The main class of the load generator process. {@link Settings#parse} defines its arguments. */
public final class Bench {
    /** The exit code if the run completed but violated a service level objective. */
    public static final int MISSED = 2;
    /** The timeout for deleting the objects of an interrupted run. */
    private static final int REMOVAL_LIMIT_SECONDS = 120;

    private final Settings settings;
    private final Terminal terminal;
    private final Progress progress;
    private final Consent consent;

    private Bench(Settings settings, Terminal terminal) {
        this.settings = settings;
        this.terminal = terminal;
        this.progress = new Progress(terminal);
        this.consent = new Consent(settings.isSet(Settings.YES), terminal.err(),
                new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())));
    }

    /**
     * Runs the load. The exit code is 0 if all service level objectives are met, 2 if one is violated, and 1 on
     * failure.
     */
    public static void main(String... arguments) {
        Terminal terminal = Terminal.ofProcess(System.getenv());
        System.setOut(System.err); // Libraries log to System.out, such as about an expired watch; stdout is for the report.
        CountDownLatch ended = new CountDownLatch(1);
        removeObjectsOnInterrupt(Thread.currentThread(), ended);
        int exitCode = 1;
        try {
            exitCode = new Bench(Settings.parse(List.of(arguments)), terminal).run() ? 0 : MISSED;
        } catch (UserError | StatusException | TransportException | IOException e) {
            terminal.err().println("myriad: " + e.getMessage());
        } catch (InterruptedException e) {
            terminal.err().println("myriad: interrupted");
        } finally {
            ended.countDown();
        }
        System.exit(exitCode);
    }

    /** Makes Ctrl-C interrupt the load's thread, so that it deletes the objects that it created. */
    private static void removeObjectsOnInterrupt(Thread load, CountDownLatch ended) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            load.interrupt();
            try {
                ended.await(REMOVAL_LIMIT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, "interrupt"));
    }

    private boolean run() throws IOException, InterruptedException {
        try (Target target = target(Settings.KUBECONFIG)) {
            Load load = settings.load();
            Report report = switch (load) {
                case CLEAN -> {
                    long removed = progress.step("Removing objects", step -> Workspace.removeAll(target.client()));
                    ProductionNodes.restore(target.client());
                    progress.line(removed + " objects removed");
                    yield new Report(target.server().toString(), List.of());
                }
                case ROLLOUT -> rollout(target);
                case UPGRADE -> new UpgradeLoad(settings, terminal, consent).run(target);
                case DAY -> saved(new DayLoad(target, settings, progress).run());
                case COMPARE -> compare(target);
                case STORM -> settings.has(Settings.STORMS)
                        ? saved(new Storms(settings, progress).run(target))
                        : generate(load, target);
                default -> generate(load, target);
            };
            if (load != Load.CLEAN && !settings.has(Settings.RESULT)) {
                terminal.out().print(report.text(settings.isSet(Settings.JSON)));
            }
            return report.isMet() || settings.has(Settings.RESULT); // A comparison judges its runs at its end.
        }
    }

    private Report generate(Load load, Target target) throws IOException, InterruptedException {
        return Report.of(target.server().toString(), load, progress.step(load.key() + ": " + target.server(),
                step -> LoadGenerators.of(load).run(target, settings, step)));
    }

    private Report rollout(Target target) throws IOException, InterruptedException {
        RolloutResult result = new RolloutLoad(target, settings, progress).run();
        if (settings.has(Settings.RESULT)) {
            result.write(settings.file(Settings.RESULT));
            progress.line(result.report().table());
        }
        return result.report();
    }

    private Report saved(LoadResult result) throws IOException {
        if (settings.has(Settings.RESULT)) {
            result.write(settings.file(Settings.RESULT));
        }
        return result.report();
    }

    private Report compare(Target target) throws IOException, InterruptedException {
        try (Target upstream = target(Settings.PEER)) {
            if (!settings.has(Settings.MATRIX)) {
                return new Comparison(settings, progress).run(target, upstream);
            }
            MatrixResult result = new MatrixLoad(settings, progress).run(target, upstream);
            result.write(settings.file(Settings.RESULT));
            return result.report();
        }
    }

    private Target target(String kubeconfig) throws IOException {
        return Target.of(settings.files(kubeconfig), consent, new SecureRandom());
    }
}

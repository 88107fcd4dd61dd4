package io.myriad.check;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.util.function.SingletonSupplier;

import io.myriad.api.StatusException;
import io.myriad.check.checks.Checks;
import io.myriad.check.checks.Runs;
import io.myriad.check.input.Installation;
import io.myriad.check.input.ManifestFiles;
import io.myriad.check.input.Samples;
import io.myriad.check.input.StartAdvice;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.launch.CheckResponse;
import io.myriad.check.launch.Fault;
import io.myriad.check.model.Listing;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Report;
import io.myriad.check.report.Result;
import io.myriad.check.run.Bubblewrap;
import io.myriad.check.run.ClusterRunner;
import io.myriad.check.run.SavingRunner;
import io.myriad.check.run.Traffic;
import io.myriad.control.client.TransportException;
import io.myriad.files.FileErrors;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.model.pool.NodePools;
import io.myriad.process.ParentProcess;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.ClusterOptions;
import io.myriad.throwaway.ControlPlane;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.findings.AcceptFile;
import io.myriad.throwaway.findings.Acceptance;

/** Usage: {@code CheckOperator DIRECTORY}. Answers the request in that directory, with a cluster in this process. */
public final class CheckOperator {
    private static final int NODES = 10;
    /** OpenShift enables this plugin. Here it only reports the permissions that it requires. */
    private static final ExtraFlags FLAGS = ExtraFlags.NONE.plus(ServiceKind.APISERVER.key(),
            new ExtraFlags.Flag("enable-admission-plugins", "OwnerReferencesPermissionEnforcement"));

    private CheckOperator() {}

    public static void main(String... arguments) {
        ClusterDirectory directory = new ClusterDirectory(Path.of(arguments[0]));
        // Nothing is kept, and the operator ends with this process.
        ParentProcess.haltOnExit();
        Terminal terminal = Terminal.ofProcess(System.getenv());
        PrintStream log = System.getenv("MYRIAD_DEBUG") == null
                ? new PrintStream(OutputStream.nullOutputStream())
                : terminal.err();
        System.setOut(log);
        System.setErr(log);
        // Created lazily, because loading it logs, which must not happen while Spring Boot sets up the logging.
        Supplier<Traffic> traffic = SingletonSupplier.of(Traffic::new);
        Thread.ofPlatform().name("checks").start(() -> {
            try {
                respond(directory, traffic, terminal).write(directory);
            } catch (IOException | RuntimeException | Error e) {
                e.printStackTrace(terminal.err());
            }
            Runtime.getRuntime().halt(0);
        });
        ControlPlane.runServices(directory, () -> List.of(traffic.get()));
    }

    private static CheckResponse respond(ClusterDirectory directory, Supplier<Traffic> traffic, Terminal terminal) {
        try {
            return answer(CheckRequest.read(directory), directory, traffic, new Progress(terminal));
        } catch (UserError | StatusException | TransportException | InterruptedException e) {
            return CheckResponse.error(e.getMessage()
                    + (e.getCause() instanceof TimeoutException ? "; MYRIAD_DEBUG=1 prints the cluster's log" : ""));
        } catch (IOException e) {
            return CheckResponse.error(FileErrors.describe(e));
        }
    }

    private static CheckResponse answer(CheckRequest request, ClusterDirectory directory, Supplier<Traffic> traffic,
            Progress progress)
            throws IOException, InterruptedException {
        Fault replay = request.replay().isEmpty() ? Fault.NONE : Fault.parse(request.replay());
        Set<Check> selected = replay.equals(Fault.NONE)
                ? request.checks()
                : Set.of(replay.kills() ? Check.SURVIVES_CRASHES : Check.SURVIVES_STALE_CACHE);
        List<Acceptance> acceptances = new AcceptFile(Stream.of(Check.values()).map(Finding::code).toList(), Set.of())
                .read(request.accept());
        Path scratch = directory.root().resolve("input");
        if (request.program().inCluster()) {
            Bubblewrap.requireUsable(scratch);
        }
        ManifestFiles files = ManifestFiles.read(request, Helm.offline(System.getenv(), scratch));
        Installation installation = Installation.of(files.manifests(), request.namespace(),
                request.serviceAccount());
        List<Manifest> documents = files.samples();
        Samples samples = Samples.of(documents);
        ClusterRunner runner = progress.step(
                "Starting a cluster, and installing " + Listing.count(installation.manifests().size(), "manifest"),
                _ -> {
                    ControlPlane cluster = ControlPlane.start(directory,
                            new ClusterOptions(request.version(), NodePools.of(ClusterSize.defaultPool(NODES)),
                                    List.of("*"),
                                    FLAGS));
                    ClusterRunner started = new ClusterRunner(cluster, traffic.get(), installation, request,
                            directory.root().resolve("operator"));
                    started.install(documents);
                    return started;
                });
        Checks checks = new Checks(new Runs(
                request.saveRuns().isEmpty() ? runner : new SavingRunner(runner, Path.of(request.saveRuns())), samples,
                request.limits(), request.assumptions(), acceptances, progress),
                installation);
        List<String> notes = new ArrayList<>(runner.notes());
        if (!files.hooks().isEmpty()) {
            notes.add("Helm hooks left out: " + String.join(", ", files.hooks()));
        }
        Report report;
        try {
            List<Result> results = checks.run(selected, replay);
            notes.addAll(checks.notes());
            report = new Report(results, checks.tried(), checks.work().orElse(null), notes,
                    replay.equals(Fault.NONE) ? checks.unusedAcceptances(results) : List.of(),
                    request.replayCommands().masking(request.release(), traffic.get().secrets::mask));
        } catch (UserError e) {
            throw new UserError(StartAdvice.addTo(String.valueOf(e.getMessage()), request.program(),
                    installation.container(), notes), Objects.requireNonNullElse(e.getCause(), e));
        }
        return new CheckResponse(report.verdict().exitCode(), report.format(request.output()), checks.rbac(),
                report.results().stream().map(result -> result.check().text() + "=" + result.verdict().text())
                        .toList());
    }
}

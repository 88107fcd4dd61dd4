package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Report;
import io.myriad.bench.Settings;
import io.myriad.bench.load.Bench;
import io.myriad.bench.matrix.Matrix;
import io.myriad.bench.matrix.MatrixResult;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.ProgramFailure;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** {@code bench compare --matrix}: runs the cells without an audit policy, and then the others on new servers. */
final class BenchCompareMatrix {

    static final String MATRIX = "--matrix";
    static final String DEFAULT_ROUNDS = "3";
    static final String DEFAULT_DURATION = "1500ms";
    static final String DEFAULT_WARMUP = "3m";
    private static final Set<String> FLAGS = Set.of(MATRIX, LoadOption.ROUNDS.flag(), LoadOption.DURATION.flag(),
            LoadOption.WARMUP.flag(),
            BenchCommands.SEPARATE, BenchCommands.ETCD, BenchCommands.KUBE_APISERVER, BenchCommands.YES, "--output");
    /** As managed clusters do, this records the bodies of writes, except for Secrets. */
    private static final String AUDIT_POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules:
              - {level: Metadata, resources: [{group: "", resources: [secrets]}]}
              - {level: Metadata, verbs: [get, list, watch]}
              - {level: RequestResponse}
            """;

    private final ComparedServers servers;
    private final ParseResult arguments;
    private final Session session;

    BenchCompareMatrix(ComparedServers servers, ParseResult arguments, Session session) {
        this.servers = servers;
        this.arguments = arguments;
        this.session = session;
    }

    void run(Path file) throws IOException, InterruptedException {
        if (arguments.hasMatchedPositional(0)
                || arguments.matchedOptions().stream().anyMatch(option -> !FLAGS.contains(option.longestName()))) {
            throw new UserError(
                    MATRIX + " takes no load, and only these flags: " + String.join(", ", new TreeSet<>(FLAGS)));
        }
        String warmup = arguments.matchedOptionValue(LoadOption.WARMUP.flag(), DEFAULT_WARMUP);
        LoadOption.WARMUP.parse(warmup);
        Matrix matrix = Matrix.read(file);
        List<MatrixResult> results = new ArrayList<>();
        for (boolean audited : List.of(false, true)) {
            if (!matrix.cells(audited).isEmpty()) {
                results.add(measure(file, audited, warmup));
            }
        }
        Report report = results.stream().reduce(MatrixResult::and).orElseThrow().report();
        session.terminal().out().print(report.text(Arguments.output(arguments) == Arguments.OutputFormat.json));
        if (!report.isMet()) {
            throw new ProgramFailure(Bench.MISSED);
        }
    }

    private MatrixResult measure(Path file, boolean audited, String warmup) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("myriad-matrix");
        try {
            Path result = directory.resolve("result.json");
            Map<String, String> settings = BenchCommand.settings(Load.COMPARE, arguments);
            settings.putIfAbsent(LoadOption.ROUNDS.key(), DEFAULT_ROUNDS);
            settings.putIfAbsent(LoadOption.DURATION.key(), DEFAULT_DURATION);
            settings.put(LoadOption.WARMUP.key(), warmup);
            settings.put(Settings.MATRIX, file.toAbsolutePath().toString());
            settings.put(Settings.AUDITED, Boolean.toString(audited));
            settings.put(Settings.RESULT, result.toString());
            servers.run(settings, audited
                    ? List.of("audit-policy-file=" + Files.writeString(directory.resolve("policy.yaml"), AUDIT_POLICY),
                            "audit-log-path=audit.log", "audit-log-maxsize=100", "audit-log-maxbackup=1")
                    : List.of());
            return MatrixResult.read(result);
        } finally {
            ClusterDirectory.delete(directory);
        }
    }
}

package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@code check operator} finds each bug that is planted in a small operator, and none in the same operator without them.
 *
 * <p>A check mostly waits, so the cases run concurrently. The annotation is on the methods, because on the class it would
 * also let other classes run meanwhile.
 */
@Tag("operators")
class CheckOperatorTest {
    private static final Path OPERATOR = MyriadCommand.checkout()
            .resolve("tests/system-tests/src/test/resources/operator");
    private static final Duration LIMIT = Duration.ofMinutes(15);

    /** Also the time for which a check waits for a retry. */
    private static final String SHORT_WAIT = "--wait=20s";

    @TempDir
    Path home;
    private Program check;

    @BeforeAll
    static void build(@TempDir Path directory) throws Exception {
        new MyriadCommand(directory).run("build");
    }

    @BeforeEach
    void prepare() throws Exception {
        // A path below the test's directory identifies the operator's processes.
        Files.copy(OPERATOR.resolve("shop_operator.py"), home.resolve("operator.py"));
        Files.writeString(home.resolve("kubeconfig"), "the user's own");
        check = new Program(MyriadCommand.checkout().resolve("myriad"), home, MyriadCommand.TRAINING, "check",
                "operator",
                "--sample=" + OPERATOR.resolve("parent.yaml"), "--sample=" + OPERATOR.resolve("shop.yaml"),
                "--quiet-period=3s").within(LIMIT)
                .with("MYRIAD_HOME", home.resolve("myriad").toString())
                .with("KUBECONFIG", home.resolve("kubeconfig").toString());
    }

    @AfterEach
    void nothingIsLeft() {
        Await.until("no process is left", TestCluster.PATIENCE, () -> processes().isEmpty());
        assertThat(home.resolve("myriad/clusters")).isEmptyDirectory();
        assertThat(home.resolve("kubeconfig")).hasContent("the user's own");
    }

    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(home.toString())).toList();
    }

    private String[] arguments(String bug, String... flags) {
        Stream<String> manifests = Stream.of(flags)
                .anyMatch(flag -> flag.endsWith("rbac.yaml") && flag.startsWith("--manifests"))
                        ? Stream.empty()
                        : Stream.of("--manifests=" + OPERATOR.resolve("config"));
        return Stream
                .of(manifests, Stream.of(flags),
                        Stream.of("--", "python3", home.resolve("operator.py").toString(), bug))
                .flatMap(Function.identity()).toArray(String[]::new);
    }

    private String report(int exitCode, String bug, String... flags) {
        Program.Output output = check.call(arguments(bug, flags));
        assertThat(output.exitCode()).as(output.err() + output.out()).isEqualTo(exitCode);
        return output.out();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theCorrectOperatorPassesAllChecksBehindItsWebhook() {
        JsonNode report = JsonMapper.shared()
                .readTree(report(0, "none", "--manifests=" + OPERATOR.resolve("webhook.yaml"),
                        "--webhook-port=" + FreePorts.one(), "--output=json"));

        assertThat(report.path("checks").findValuesAsString("verdict")).hasSize(6).containsOnly("safe");
        assertThat(report.at("/checks/1/notes/0").asString()).contains("jobs.batch (create)");
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @CsvSource(delimiter = '|', textBlock = """
            writes-the-time       | --only=settles                    | what keeps changing: status.syncedAt
            keeps-its-finalizer   | --only=cleans-up                  | keeps the finalizer example.com/role
            forgets-the-owner     | --only=cleans-up                  | configmaps/books in default is left behind
            assumes-atomic-writes | --only=survives-crashes           | deployments.apps/books in default is missing
            trusts-its-cache      | --replay=delay:secrets            | objects instead of 1
            never-relists         | --replay=expire:shops.example.com | configmaps/books in default is missing
            ignores-conflicts     | --only=survives-stale-cache       | data.motto is "read" instead of "read more"
            """)
    void findsAPlantedBug(String bug, String selection, String finding) {
        assertThat(report(2, bug, selection, SHORT_WAIT))
                .containsSubsequence("Finding: ", finding, "Requests:", "Replay: myriad check operator")
                .contains("Verdict: problems.");
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("ci")
    @CsvSource(delimiter = '|', textBlock = """
            changes-the-selector                | --only=settles                    | rejects a write for good; field is immutable; Operator's log:; field is immutable
            needs-its-parent,keeps-old-children | --only=cleans-up                  | in the order of their files; "parent" not found; books-1 in default is obsolete
            needs-its-namespace                 | --only=cleans-up                  | the samples' namespace was deleted; is being terminated
            only-handles-events                 | --replay=down:3                   | when the operator is down during step 3; shop-books exists
            only-handles-events                 | --replay=down:children            | is not recreated; configmaps/books in default is missing
            renews-its-password                 | --replay=down:2                   | data.password has another value; the new password is [secret]
            resumes-after-410                   | --replay=expire:shops.example.com | no longer watches shops.example.com
            trusts-its-cache,deletes-duplicates | --replay=delay:secrets            | deletes an object that clean runs keep; delete secrets/books-
            """)
    void showsTheEvidenceOfAFinding(String bug, String selection, String evidence) {
        assertThat(report(2, bug, selection, SHORT_WAIT))
                .containsSubsequence(("Finding: ; " + evidence).split("; ", -1))
                .doesNotContain("password-");
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("ci")
    @CsvSource(delimiter = '|', textBlock = """
            has-a-slow-pod,waits-for-its-application,reports-readiness | --only=cleans-up  | the samples became ready, although
            retries-late,waits-for-its-application                     | --replay=outage:2 | Assumed: the operator may need a server
            """)
    void raisesNoFalseAlarm(String habits, String selection, String remark) {
        assertThat(report(0, habits, selection, "--assume=servers=books.default.svc")).contains(remark);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("ci")
    void aFailingHandlerIsInconclusiveAndItsRunIsSaved() throws Exception {
        assertThat(report(3, "fails-in-its-handler", "--only=settles", "--save-runs=runs")).containsSubsequence(
                "--assume errors", "ERROR the handler failed", "Replay: ", "Created: nothing",
                "Changed: shops.example.com/books in default");

        assertThat(home.resolve("runs/001-clean.log")).content().containsSubsequence("ERROR the handler failed",
                "[end of the step in which the samples were created]");
        assertThat(home.resolve("runs/001-clean.requests")).content()
                .contains("update shops.example.com/books in default: 200");
        assertThat(Files.getPosixFilePermissions(home.resolve("runs/001-clean.log")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(check.call(arguments("none", "--save-runs=runs")).err()).contains("new or empty directory");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theEntryThatTheReportShowsAcceptsItsFinding() throws Exception {
        String bug = "forgets-the-owner";
        String entry = report(2, bug, "--only=cleans-up", "--wait=10s").lines()
                .filter(line -> line.contains("To accept: ")).findFirst().orElseThrow().replace("To accept:", "-");
        Files.writeString(home.resolve(".myriad-accept.yaml"),
                "apiVersion: config.myriad.io/v1alpha1\nkind: AcceptedFindings\nfindings:\n" + entry.strip() + """

                        - {code: operator/cleans-up, kind: configmaps, name: default/b*}
                        - {code: operator/cleans-up, kind: secrets}
                        - {code: refused, kind: Deployment}
                        """);

        assertThat(report(0, bug, "--only=cleans-up", "--wait=10s"))
                .contains("Accepted: configmaps/books in default is left behind",
                        "finding 3 (operator/cleans-up) matches")
                .doesNotContain("finding 1 (", "finding 2 (", "finding 4 (");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aPendingPodComesWithItsReason() {
        assertThat(report(3, "mounts-a-missing-volume", "--only=permissions", "--wait=10s"))
                .containsPattern("Unknown: .*pods/books in default is .*\"absent\" not found");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aConversionWebhookThatTheSamplesDoNotNeedIsNotAwaited() throws Exception {
        Files.writeString(home.resolve("converted-rbac.yaml"),
                Files.readString(OPERATOR.resolve("config/operator.yaml")).replace("  versions:\n", """
                          conversion:
                            strategy: Webhook
                            webhook: {conversionReviewVersions: [v1], clientConfig: {service: {name: a, namespace: a}}}
                          versions:
                            - {name: v1alpha1, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
                        """));

        assertThat(report(0, "serves-no-webhook", "--manifests=converted-rbac.yaml", "--only=cleans-up"))
                .contains("Created: clusterroles.rbac.authorization.k8s.io/shop-books");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void findsWhatDoesNotScale() {
        assertThat(report(2, "caches-all-secrets,polls,lists-everything,reads-all-siblings,leaks", "--only=scales"))
                .contains("Finding: the operator polls: get configmaps/books in default",
                        "Finding: requests grow faster than the number of samples: get deployments.apps",
                        "Finding: the operator repeatedly lists all configmaps of the cluster",
                        "Finding: memory grows with unrelated objects, since the operator reads secrets in the whole cluster",
                        "that exceeds the limit of 64 MiB",
                        "Finding: the operator's memory exceeds its limit of 64 MiB with 21 samples");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void anOperatorThatWaitsForItsApplicationIsInconclusive() {
        assertThat(report(3, "waits-for-its-application,writes-the-time", "--skip=scales", "--output=junit"))
                .contains("failures=\"0\" errors=\"5\" skipped=\"1\"", "an HTTP request to books.default.svc:8080");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("ci")
    void findsMissingPermissionsAndWritesRolesThatSuffice() throws Exception {
        assertThat(report(2, "lacks-a-permission", "--only=permissions", "--write-rbac=rbac.yaml"))
                .contains("may not list nodes in the whole cluster", "may not create services in default",
                        "Note: on OpenShift", "update shops.example.com/finalizers (to set blockOwnerDeletion)");
        Files.writeString(home.resolve("definition.yaml"),
                Files.readString(OPERATOR.resolve("config/operator.yaml")).split("---", 2)[0]);

        assertThat(home.resolve("rbac.yaml")).content().contains("nodes", "shops/finalizers").doesNotContain("jobs");
        assertThat(report(0, "lacks-a-permission", "--only=permissions", "--manifests=rbac.yaml",
                "--manifests=definition.yaml"))
                .doesNotContain("not used");
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @CsvSource(delimiter = '|', textBlock = """
            cat "$KUBECONFIG" ~/.kube/config; exit 7 | exited with code 7  | current-context: myriad-test
            echo starting; exec tail -f operator.py  | sent no request     | main()
            """)
    void anErrorShowsTheLastOutput(String script, String problem, String printed) {
        Program.Output output = check.call("--manifests=" + OPERATOR.resolve("config"), "--wait=3s", "--", "sh", "-c",
                script);

        assertThat(output.exitCode()).isEqualTo(1);
        assertThat(output.err()).containsSubsequence(problem, printed).doesNotContain("the user's own");
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @ValueSource(strings = {"TERM", "KILL"})
    void theOperatorEndsWithTheCommand(String signal) throws Exception {
        try (Running running = check.start(home.resolve("log"), arguments("none"))) {
            Await.until("the operator runs", TestCluster.PATIENCE, () -> processes().stream()
                    .anyMatch(process -> process.info().command().orElse("").contains("python")));
            TestCluster.signal(signal, List.of(running.pid()));
            running.end(TestCluster.PATIENCE);
        }
        if (signal.equals("KILL")) {
            // The next command deletes the directory.
            Await.until("no process is left", TestCluster.PATIENCE, () -> processes().isEmpty());
            assertThat(check.call(arguments("none", "--replay=garbage")).err()).contains("'garbage' is not a fault");
        }
    }
}

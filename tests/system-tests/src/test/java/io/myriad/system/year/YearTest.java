package io.myriad.system.year;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import io.myriad.system.MyriadCommand;
import io.myriad.system.Program;
import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Takes each installation from the previous release through the jobs of {@code docs/operations.md}. Each command is
 * killed once halfway. It tests the last commit, and prints what the client has noticed in each step.
 */
@Tag("peers")
final class YearTest {
    private static final String PREVIOUS_RELEASE = System.getenv().getOrDefault("PREVIOUS_RELEASE", "166ffda6");
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    /** For credentials whose kubeconfig does not have the cluster's current CA. */
    private static final String UNVERIFIED = " --insecure-skip-tls-verify get namespaces";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;
    private Shell shell;
    private StrictClient client;
    private final List<String> table = new ArrayList<>();
    private final SoftAssertions expectations = new SoftAssertions();

    /** The effects on the client that a step may have. */
    private enum Allowed {
        NOTHING, FAILURES, LOSS
    }

    private interface Step {
        void run() throws Exception;
    }

    @Test
    void localCluster() throws Exception {
        live(Site.local());
    }

    @Test
    void composeProject() throws Exception {
        assumeTrue(System.getenv("BASE_IMAGE") != null, "there are no base images; run this with .ci/with-docker");
        live(Site.compose());
    }

    @Test
    void helmRelease() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "a node needs root");
        assumeTrue(System.getenv("BASE_IMAGE") != null, "there are no base images; run this with .ci/with-docker");
        live(Site.helm());
    }

    private void live(Site site) throws Exception {
        Path checkout = MyriadCommand.checkout();
        Map<String, String> variables = new HashMap<>(site.variables());
        variables.putAll(Map.of("MYRIAD_HOME", directory.resolve("home").toString(), "KUBECONFIG",
                directory.resolve("kubeconfig").toString(), "MYRIAD_TRAINING_PODS", "10", "PATH",
                directory.resolve("current") + ":" + Peers.program("kubectl").getParent() + ":" + System.getenv("PATH"),
                "COMMIT", new Program(Path.of("git"), checkout, Map.of()).run("rev-parse", "HEAD").strip()));
        shell = new Shell(directory, variables);
        shell.run(
                "git clone --quiet '%1$s' current; git clone --quiet '%1$s' previous; git -C previous checkout --quiet %2$s"
                        .formatted(checkout, PREVIOUS_RELEASE));
        shell.run("myriad build");
        try {
            shell.run(site.install());
            shell.run(site.supply());
            try (StrictClient started = new StrictClient(directory.resolve("kubeconfig"),
                    directory.resolve("client.log"))) {
                client = started;
                client.report();
                operate(site);
            }
            restoreIntoNewInstallation(site);
        } finally {
            table.forEach(System.out::println);
            shell.run(site.remove());
        }
        expectations.assertAll();
    }

    private void operate(Site site) throws Exception {
        shell.run("cp $KUBECONFIG released.kubeconfig; kubectl create deployment web --image=nginx --replicas=3");
        // The address moves to a load balancer, or the only store member restarts.
        step("upgrade", Allowed.FAILURES, () -> run(site.upgrade()));
        step("grow", Allowed.NOTHING, () -> run(site.grow()));
        step("rolling restart", Allowed.NOTHING,
                () -> shell.interruptAndRepeat("myriad restart --rolling $ON", "apiserver"));
        step("issue and revoke a user", Allowed.NOTHING, this::issueAndRevokeUser);
        step("enable encryption", Allowed.NOTHING, () -> {
            shell.run("kubectl create secret generic early --from-literal=key=hunter2");
            shell.interruptAndRepeat("myriad encrypt --export keys.yaml $ON", "Encrypting with");
            shell.run("myriad snapshot save early.zip $ON");
        });
        step("rotate the encryption key", Allowed.NOTHING,
                () -> shell.interruptAndRepeat("myriad encrypt --export keys.yaml $ON", "Rewriting"));
        step("rotate the CAs", Allowed.NOTHING, () -> rotateAuthorities(site));
        step("lose a disk", Allowed.NOTHING, () -> {
            shell.run("MEMBERS=2\n" + site.lose());
            awaitMembers();
        });
        step("lose the quorum", Allowed.LOSS, () -> {
            shell.run("MEMBERS='" + site.quorum() + "'\n" + site.lose());
            eventually("myriad recover --dry-run $ON");
            assertThat(shell.interruptAndRepeat("myriad recover $ON", "The store continues from"))
                    .contains("Recovered");
            awaitMembers();
        });
        step("restore the last scheduled backup", Allowed.LOSS, () -> restoreScheduledBackup(site));
        // The remaining members restart with their new list of peers.
        step("shrink", site.members() > 1 ? Allowed.NOTHING : Allowed.FAILURES, () -> run(site.shrink()));
    }

    private void run(Site.Job job) throws Exception {
        if (job.halfway().isEmpty()) {
            shell.run(job.script());
        } else {
            shell.interruptAndRepeat(job.script(), job.halfway());
        }
    }

    private void step(String name, Allowed allowed, Step step) throws Exception {
        long startNanos = System.nanoTime();
        step.run();
        JsonNode report = client.report();
        table.add(name + ": " + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s, " + report);
        System.out.println(table.getLast());
        if (allowed != Allowed.LOSS) {
            expectations.assertThat(report.path("lost").intValue()).as("lost writes in: " + name).isZero();
        }
        if (allowed == Allowed.NOTHING) {
            expectations.assertThat(report.path("failures").toString()).as("failures in: " + name).isEqualTo("{}");
            expectations.assertThat(report.path("relists").intValue()).as("relists in: " + name).isZero();
        }
    }

    private void eventually(String script) {
        Await.until(script, PATIENCE,
                () -> shell.run("if { " + script + "; }; then echo succeeded; fi").contains("succeeded"));
    }

    /** Finalizing, even as a dry run, names each member that does not respond. */
    private void awaitMembers() {
        eventually(
                "myriad finalize-upgrade --dry-run $ON > status.txt && ! grep -q Obstacle status.txt && myriad debug collect debug.zip $ON"
                        + " && ! unzip -p debug.zip '*health*' | grep -q OUT_OF_SERVICE && ! unzip -l debug.zip | grep -q errors.txt");
    }

    private void issueAndRevokeUser() throws Exception {
        shell.run("""
                server=$(kubectl config view --minify --output 'jsonpath={.clusters[0].cluster.server}')
                myriad get kubeconfig --user jane --group payments --server $server $ON > jane.kubeconfig
                kubectl create clusterrolebinding payments --clusterrole=view --group=payments""");
        eventually("kubectl --kubeconfig jane.kubeconfig get pods");
        shell.run("kubectl delete clusterrolebinding payments");
        eventually("kubectl --kubeconfig jane.kubeconfig get pods 2>&1 | grep Forbidden");
    }

    private void rotateAuthorities(Site site) throws Exception {
        shell.run(
                """
                        kubectl create token default --duration 24h > token
                        echo '{"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token", "metadata":
                          {"name": "legacy", "annotations": {"kubernetes.io/service-account.name": "default"}}}' | kubectl create --filename -""");
        assertThat(shell.interruptAndRepeat("myriad rotate ca $ON", "Stage 2")).contains("paused");
        assertThat(shell.fail("myriad rotate ca --finish $ON")).contains("user kubernetes-admin",
                "Secret default/legacy");
        shell.run(site.supply());
        client.reload();
        shell.run("kubectl patch secret legacy --patch '{\"data\": {\"token\": null}}'");
        assertThat(shell.interruptAndRepeat("myriad rotate ca --finish $ON", "Stage 4")).contains("finished");
        requireOldCredentialsRejected();
        assertThat(shell
                .run("""
                        token=$(kubectl get secret legacy --output 'jsonpath={.data.token}' | base64 -d)
                        kubectl --kubeconfig /dev/null --server $(kubectl config view --minify --output 'jsonpath={.clusters[0].cluster.server}') \\
                          --token $token --insecure-skip-tls-verify auth whoami"""))
                .contains("system:serviceaccount:default:default");
        requireWorkingWorkloads(4);
    }

    private void requireOldCredentialsRejected() throws Exception {
        String server = " --server $(kubectl config view --minify --output 'jsonpath={.clusters[0].cluster.server}')";
        // Over TLS, client-go presents only a certificate whose issuer's name the server asks for, as the old CA's is.
        for (String credentials : List.of("released.kubeconfig", "jane.kubeconfig", "/dev/null --token $(cat token)")) {
            assertThat(shell.fail("kubectl --kubeconfig " + credentials + server + UNVERIFIED))
                    .contains("You must be logged in");
        }
    }

    private void requireWorkingWorkloads(int replicas) throws Exception {
        shell.run("kubectl scale deployment web --replicas " + replicas + " && kubectl rollout status deployment web");
        eventually("kubectl logs deployment/web --tail 1");
    }

    private void restoreScheduledBackup(Site site) throws Exception {
        shell.run("kubectl create configmap saved");
        eventually("(" + site.fetchBackup() + ") && unzip -p backup.zip store.db | grep -qa configmaps/default/saved");
        eventually("kubectl get --raw /metrics | grep '^myriad_backup_last_success_timestamp_seconds [1-9]'");
        shell.run("kubectl create configmap later");
        shell.interruptAndRepeat("myriad snapshot restore backup.zip $ON", "Waiting for the store to restart");
        assertThat(shell.run("kubectl get configmaps")).contains("saved").doesNotContain("later");
        requireWorkingWorkloads(5);
    }

    private void restoreIntoNewInstallation(Site site) throws Exception {
        shell.run(site.reinstall());
        shell.run(site.supply());
        assertThat(shell.fail("myriad snapshot restore early.zip $ON")).contains("nothing was changed");
        shell.interruptAndRepeat("myriad snapshot restore early.zip --encryption-keys keys.yaml $ON",
                "Loading the snapshot");
        assertThat(shell.run("kubectl get secret early --output 'jsonpath={.data.key}' | base64 -d"))
                .contains("hunter2");
        requireOldCredentialsRejected();
        requireWorkingWorkloads(6);
        shell.run("myriad snapshot restore early.zip --restore-credentials $ON");
        eventually("kubectl --kubeconfig released.kubeconfig --server $(kubectl config view --minify --output"
                + " 'jsonpath={.clusters[0].cluster.server}') get namespaces");
    }
}

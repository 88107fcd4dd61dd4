package io.myriad.cli.containers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.HostCluster;
import io.myriad.cli.installation.ReleaseObjects;
import io.myriad.control.client.ApiClient;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Pki;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.text;

/** The hidden commands that the pods of the Helm chart run. */
public final class ChartCommands {
    private static final String OWNER = "--owner";
    private static final String KEEP_SECRET = "--keep-secret";
    private static final String CONFIG_MAP = "--config-map";
    private static final String CLAIM = "--claim";
    private static final String SIZE = "--size";
    private static final String POD = "--pod";
    private static final String PKI = "--pki";
    private static final String WORKLOAD = "--workload";

    private ChartCommands() {}

    public static CommandSpec spec() {
        return group("chart", "Commands for the pods of the Helm chart.")
                .addSubcommand("reconcile", command(ChartCommands::reconcile,
                        "Change the objects of a release that Helm does not manage.")
                        .addOption(text(OWNER, "NAME", "the release's ServiceAccount"))
                        .addOption(text(CertificatesCommand.SECRET, "NAME", "the Secret with the keys"))
                        .addOption(flag(KEEP_SECRET, "let the Secret outlive the release"))
                        .addOption(text(CONFIG_MAP, "NAME", "a ConfigMap to delete with the release"))
                        .addOption(OptionSpec.builder(CLAIM).type(List.class).auxiliaryTypes(String.class).arity("1")
                                .paramLabel("NAME").description("a claim to grow; can be repeated").build())
                        .addOption(text(SIZE, "QUANTITY", "the new size of the claims")))
                .addSubcommand("test", command(ChartCommands::test, "Check that a cluster works.")
                        .addOption(text(OWNER, "NAME", "the release's ServiceAccount"))
                        .addOption(text(POD, "NAME", "this pod, to be deleted with the release"))
                        .addOption(text(PKI, "DIR", "the directory with the administrator's certificate"))
                        .addOption(text(Arguments.SERVER, "URL", "the API server"))
                        .addOption(text(Setting.NODES.flag(), "N", "the number of simulated nodes"))
                        .addOption(flag(WORKLOAD, "run a Deployment, which needs controllers, a scheduler and nodes"))
                        .addOption(text(Setting.WAIT.flag(), Setting.WAIT.placeholder(), "the limit for each check")));
    }

    private static void reconcile(ParseResult arguments, Session session) throws IOException {
        try (HostCluster host = HostCluster.ofPod(session.environment(), "chart reconcile")) {
            ReleaseObjects objects = new ReleaseObjects(host, arguments.matchedOptionValue(OWNER, ""));
            objects.setSecretOwned(arguments.matchedOptionValue(CertificatesCommand.SECRET, ""),
                    !Arguments.isSet(arguments, KEEP_SECRET));
            if (arguments.hasMatchedOption(CONFIG_MAP)) {
                objects.ownConfigMap(arguments.matchedOptionValue(CONFIG_MAP, ""));
            }
            for (String claim : arguments.matchedOptionValue(CLAIM, List.<String>of())) {
                objects.growClaim(claim, arguments.matchedOptionValue(SIZE, ""));
            }
        }
    }

    private static void test(ParseResult arguments, Session session) throws IOException, InterruptedException {
        try (HostCluster host = HostCluster.ofPod(session.environment(), "chart test")) {
            new ReleaseObjects(host, arguments.matchedOptionValue(OWNER, ""))
                    .ownPod(arguments.matchedOptionValue(POD, ""));
        }
        String nodes = Setting.NODES.flag();
        try (ApiClient client = AdminClients.of(new Pki(Path.of(arguments.matchedOptionValue(PKI, ""))),
                List.of(arguments.matchedOptionValue(Arguments.SERVER, "")))) {
            new SmokeTest(client, session.progress(), Arguments.waitLimit(arguments)).run(
                    Integer.parseInt(Setting.NODES.check(arguments.matchedOptionValue(nodes, "0"), nodes)),
                    Arguments.isSet(arguments, WORKLOAD));
        }
    }
}

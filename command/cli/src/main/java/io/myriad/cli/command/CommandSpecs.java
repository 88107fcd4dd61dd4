package io.myriad.cli.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

/** The building blocks of commands and their flags, and the lookup of a command by its words. */
public final class CommandSpecs {
    private CommandSpecs() {}

    public static CommandSpec group(String name, String description) {
        CommandSpec spec = CommandSpec.create().name(name);
        spec.usageMessage().description(description);
        return spec.addOption(help());
    }

    public static CommandSpec command(Action action, String description) {
        CommandSpec spec = CommandSpec.wrapWithoutInspection(action);
        spec.usageMessage().description(description);
        return spec.addOption(help());
    }

    public static CommandSpec named(CommandSpec spec) {
        return spec.addOption(text(Arguments.NAME, Setting.NAME.placeholder(),
                "name of the cluster (" + Setting.NAME.defaultValue() + "; " + Setting.NAME.variable() + ")"));
    }

    public static OptionSpec outputOption() {
        return OptionSpec.builder("-o", Arguments.OUTPUT).type(Arguments.OutputFormat.class).paramLabel("text|json")
                .description("output format (text)").build();
    }

    public static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name).type(boolean.class).arity("0").description(description).build();
    }

    public static OptionSpec text(String name, String label, String description) {
        return OptionSpec.builder(name).type(String.class).paramLabel(label).description(description).build();
    }

    public static OptionSpec repeated(String name, String label, String description) {
        return OptionSpec.builder(name).type(List.class).auxiliaryTypes(String.class).arity("1").paramLabel(label)
                .description(description + "; can be repeated").build();
    }

    public static PositionalParamSpec positional(String label, String description) {
        return PositionalParamSpec.builder().paramLabel(label).type(String.class).index("0").arity("1").required(true)
                .description(description).build();
    }

    /**
     * Resolves the subcommand named by the leading words, up to the first flag or argument.
     *
     * @throws UserError if there is no such command
     */
    public static CommandLine find(CommandLine root, List<String> words) {
        CommandLine command = root;
        for (String word : words) {
            if (command.getSubcommands().isEmpty() || word.startsWith("-")) {
                break;
            }
            CommandLine next = command.getSubcommands().get(word);
            if (next == null) {
                List<String> known = command.getSubcommands().entrySet().stream()
                        .filter(entry -> !entry.getValue().getCommandSpec().usageMessage().hidden())
                        .map(Map.Entry::getKey).toList();
                throw new UserError("unknown command '" + word + "'" + Spelling.question(word, known) + " (see '"
                        + command.getCommandSpec().qualifiedName() + " --help')");
            }
            command = next;
        }
        return command;
    }

    /** Returns {@code --wait} with its usual description. */
    public static OptionSpec waiting() {
        return waiting(Setting.WAIT.description());
    }

    public static OptionSpec waiting(String description) {
        return text(Setting.WAIT.flag(), Setting.WAIT.placeholder(),
                description + " (" + Setting.WAIT.defaultValue() + ")");
    }

    public static OptionSpec updatedKubeconfig() {
        return OptionSpec.builder(Arguments.KUBECONFIG).type(Path.class).paramLabel("FILE")
                .description(
                        "the kubeconfig file to update (the first file of $KUBECONFIG that exists, or ~/.kube/config)")
                .build();
    }

    public static OptionSpec sourceKubeconfig() {
        return OptionSpec.builder(Arguments.KUBECONFIG).type(Path.class).paramLabel("FILE")
                .description(
                        "the kubeconfig file with the context (the files of $KUBECONFIG, merged, or ~/.kube/config)")
                .build();
    }

    private static OptionSpec help() {
        return OptionSpec.builder("-h", "--help").usageHelp(true).description("show this help").build();
    }

    /** Returns {@code --kubernetes-version}; its description gets the supported versions and the default. */
    public static OptionSpec kubernetesVersion(String description, String byDefault) {
        return text(Setting.KUBERNETES_VERSION.flag(), Setting.KUBERNETES_VERSION.placeholder(),
                description + ", from " + KubernetesVersion.RANGE + " (" + byDefault + ")");
    }
}

package io.myriad.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import io.myriad.cli.settings.Setting;

/** The building blocks of commands and their flags. */
final class CommandSpecs {
    private CommandSpecs() {}

    static CommandSpec group(String name, String description) {
        CommandSpec spec = CommandSpec.create().name(name);
        spec.usageMessage().description(description);
        return spec.addOption(help());
    }

    static CommandSpec command(Action action, String description) {
        CommandSpec spec = CommandSpec.wrapWithoutInspection(action);
        spec.usageMessage().description(description);
        return spec.addOption(help());
    }

    static CommandSpec named(CommandSpec spec) {
        return spec.addOption(text(Commands.NAME, Setting.NAME.placeholder(),
                "name of the cluster (" + Setting.NAME.defaultValue() + "; " + Setting.NAME.variable() + ")"));
    }

    static OptionSpec outputOption() {
        return OptionSpec.builder("-o", Commands.OUTPUT).type(Commands.OutputFormat.class).paramLabel("text|json")
                .description("output format (text)").build();
    }

    static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name).type(boolean.class).arity("0").description(description).build();
    }

    static OptionSpec text(String name, String label, String description) {
        return OptionSpec.builder(name).type(String.class).paramLabel(label).description(description).build();
    }

    static PositionalParamSpec positional(String label, String description) {
        return PositionalParamSpec.builder().paramLabel(label).type(String.class).index("0").arity("1").required(true)
                .description(description).build();
    }

    private static OptionSpec help() {
        return OptionSpec.builder("-h", "--help").usageHelp(true).description("show this help").build();
    }
}

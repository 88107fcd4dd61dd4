package io.myriad.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.local.settings.ExtraFlags;

/** The options of {@code create cluster} that pass flags to services: {@code --apiserver-flag NAME=VALUE} and so on. */
final class ServiceFlagOptions {
    private static final String NODES = "hollow-nodes";

    private ServiceFlagOptions() {}

    static void addTo(CommandSpec command) {
        for (String service : ExtraFlags.SERVICES) {
            String[] names = service.equals(NODES)
                    ? new String[]{"--node-flag", option(service)}
                    : new String[]{option(service)};
            command.addOption(OptionSpec.builder(names).type(List.class).auxiliaryTypes(String.class).arity("1")
                    .paramLabel("NAME=VALUE")
                    .description("a flag for the service " + service
                            + "; can be repeated. Files that it names are copied into the cluster")
                    // Always consume the next word as the value, even if it is an option of this command, such as
                    // --controllers.
                    .parameterConsumer((words, option, spec) -> {
                        if (words.isEmpty()) {
                            throw new MissingParameterException(spec.commandLine(), option,
                                    "Missing required parameter for option '" + names[0] + "' (NAME=VALUE)");
                        }
                        List<String> before = option.getValue();
                        List<String> values = new ArrayList<>(before == null ? List.of() : before);
                        values.add(words.pop());
                        option.setValue(values);
                    }).build());
        }
    }

    /** Returns the service flags from the command line. */
    static ExtraFlags read(ParseResult arguments) {
        ExtraFlags flags = ExtraFlags.NONE;
        for (String service : ExtraFlags.SERVICES) {
            List<String> given = arguments.commandSpec().findOption(option(service)).getValue();
            for (String text : Objects.requireNonNullElse(given, List.<String>of())) {
                flags = flags.plus(service, ExtraFlags.Flag.parse(text, option(service)));
            }
        }
        return flags;
    }

    private static String option(String service) {
        return "--" + service + "-flag";
    }
}

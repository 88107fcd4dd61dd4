package io.myriad.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.local.settings.PoolSettings;
import io.myriad.terminal.UserError;

/** The options of {@code create cluster} that define the default pool, such as {@code --node-cpu}. */
final class PoolOptions {
    private static final String GPU = "nvidia.com/gpu";
    private static final String RESOURCE = "--node-resource";
    private static final String LABEL = "--node-label";

    /** @param values converts the option's argument into values of the pool's field */
    private record Option(String flag, String placeholder, String description, String field,
            Function<String, List<?>> values) {}

    private static final List<Option> OPTIONS = List.of(
            resource("--node-cpu", "QUANTITY", "CPU of each node (32)", "cpu"),
            resource("--node-memory", "QUANTITY", "memory of each node (256Gi)", "memory"),
            resource("--node-pods", "N", "maximum number of pods on each node (110)", "pods"),
            resource("--node-gpus", "N", "GPUs of each node, as the resource " + GPU, GPU),
            new Option(RESOURCE, "NAME=QUANTITY", "another resource of each node; can be repeated", "resources",
                    text -> pairs(RESOURCE, text, "example.com/fpga=2")),
            new Option(LABEL, "KEY=VALUE", "a label of each node; can be repeated", "labels",
                    text -> pairs(LABEL, text, "team=shop")),
            new Option("--node-taint", "KEY=VALUE:EFFECT", "a taint of each node; can be repeated", "taints",
                    text -> List.of(split(text))),
            new Option("--zones", "N|ZONE,...", "spread the nodes over this many zones, or over the named ones",
                    "zones",
                    text -> List.<Object>of(text.matches("-?[0-9]{1,9}") ? Integer.valueOf(text) : split(text))),
            scalar("--node-arch", "ARCH", "architecture of each node, such as arm64 (amd64)", "architecture"),
            scalar("--node-os", "linux|windows", "operating system of each node (linux)", "os"),
            scalar("--kubelet-version", "VERSION", "the version that each node reports", "kubeletVersion"),
            scalar("--node-ready-after", "DURATION", "how long a new node takes to become ready (0s)", "readyAfter"));

    private PoolOptions() {}

    private static Option resource(String flag, String placeholder, String description, String resource) {
        return new Option(flag, placeholder, description, "resources", text -> List.of(Map.of(resource, text)));
    }

    private static Option scalar(String flag, String placeholder, String description, String field) {
        return new Option(flag, placeholder, description, field, List::of);
    }

    private static List<String> split(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip).toList();
    }

    private static List<Map<String, String>> pairs(String flag, String text, String example) {
        List<Map<String, String>> pairs = new ArrayList<>();
        for (String pair : split(text)) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2) {
                throw new UserError(flag + ": '" + pair + "' is not valid: must have a '=', as in " + example);
            }
            pairs.add(Map.of(parts[0], parts[1]));
        }
        return pairs;
    }

    static void addTo(CommandSpec command) {
        for (Option option : OPTIONS) {
            command.addOption(OptionSpec.builder(option.flag).type(List.class).auxiliaryTypes(String.class).arity("1")
                    .paramLabel(option.placeholder).description(option.description).build());
        }
    }

    /** Returns the changes to the default pool that the command line makes. */
    static List<PoolSettings.Change> read(ParseResult arguments) {
        List<PoolSettings.Change> changes = new ArrayList<>();
        for (Option option : OPTIONS) {
            for (String text : arguments.matchedOptionValue(option.flag, List.<String>of())) {
                option.values.apply(text)
                        .forEach(value -> changes.add(new PoolSettings.Change(option.flag, option.field, value)));
            }
        }
        return changes;
    }
}

package io.myriad.cli.debug;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.Version;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Json;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.outputOption;

/** {@code debug collect [FILE]}. */
public final class DebugCollectCommand implements Action {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")
            .withZone(ZoneOffset.UTC);

    public static CommandSpec spec() {
        return group("debug", "Diagnose a cluster.").addSubcommand("collect", InstallationOptions
                .addTo(command(new DebugCollectCommand(),
                        "Write logs, metrics, thread dumps and versions into one archive, without secrets."))
                .addPositional(PositionalParamSpec.builder().paramLabel("FILE").type(String.class).index("0")
                        .arity("0..1").description("the archive to write (myriad-debug-TIME.zip)").build())
                .addOption(outputOption()));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Path file = Path.of(
                arguments.matchedPositionalValue(0, "myriad-debug-" + TIME.format(session.clock().instant()) + ".zip"));
        String versions = String.join("\n", Version.text(), "Java " + Runtime.version(),
                String.join(" ", System.getProperty("os.name"), System.getProperty("os.version"),
                        System.getProperty("os.arch")),
                Runtime.getRuntime().availableProcessors() + " processors", "");
        try (Installation installation = InstallationOptions.open(arguments, session)) {
            session.progress().replacing(file);
            List<String> errors = DebugArchive.write(file, installation, versions, session.progress());
            if (!errors.isEmpty()) {
                session.progress()
                        .line(errors.size() + " items could not be read; errors.txt in the archive lists them.");
            }
            session.terminal().out().println(Arguments.output(arguments) == Arguments.OutputFormat.json
                    ? Json.of(new TreeMap<>(Map.of("file", file, "errors", errors)))
                    : file.toString());
        }
    }
}

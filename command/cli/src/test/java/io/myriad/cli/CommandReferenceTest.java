package io.myriad.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

import io.myriad.testing.DocExample;

import static org.assertj.core.api.Assertions.assertThat;

/** Generates {@code docs/commands.md} from the commands' own help. */
final class CommandReferenceTest {
    private static final String INTRODUCTION = """
            # Commands

            <!-- Generated from the commands' help by CommandReferenceTest; see CONTRIBUTING.md. -->

            Defaults and environment variables are in parentheses. Every command has `--help`. [The `myriad` command](cli.md)
            describes settings, restarts and files.

            | command | purpose |
            |---|---|
            """;

    @Test
    void theReferenceHasEveryCommandAndFlag() throws IOException {
        List<CommandSpec> commands = visible(Commands.commandLine().getCommandSpec()).skip(1).toList();
        StringBuilder page = new StringBuilder(INTRODUCTION);
        commands.stream().filter(command -> command.parent().parent() == null)
                .forEach(command -> page.append("| [`%s`](#myriad-%1$s) | %s |\n".formatted(command.name(),
                        text(command.usageMessage().description()))));
        commands.forEach(command -> page.append(section(command)));

        Path reference = DocExample.repositoryRoot().resolve("docs/commands.md");
        if (Boolean.getBoolean("update")) {
            Files.writeString(reference, page);
        }
        assertThat(reference).as("run this test with -Dupdate=true to regenerate").hasContent(page.toString());
    }

    private static Stream<CommandSpec> visible(CommandSpec command) {
        return command.usageMessage().hidden()
                ? Stream.empty()
                : Stream.concat(Stream.of(command),
                        command.subcommands().values().stream().flatMap(child -> visible(child.getCommandSpec())));
    }

    private static String section(CommandSpec command) {
        String rows = Stream.concat(command.positionalParameters().stream().map(one -> row(one.paramLabel(), one)),
                command.options().stream().filter(option -> !option.usageHelp() && !option.hidden())
                        .map(option -> row(String.join(", ", option.names())
                                + (option.arity().max() == 0 ? "" : " " + option.paramLabel()), option)))
                .collect(Collectors.joining());
        String examples = Stream.of(command.usageMessage().footer()).filter(line -> line.startsWith("  myriad "))
                .map(line -> line.strip() + "\n").collect(Collectors.joining());
        return "\n%s %s\n\n%s\n".formatted(command.parent().parent() == null ? "##" : "###", command.qualifiedName(),
                text(command.usageMessage().description()))
                + (rows.isEmpty() ? "" : "\n| argument | description |\n|---|---|\n" + rows)
                + (examples.isEmpty() ? "" : "\n```sh\n" + examples + "```\n");
    }

    private static String row(String term, ArgSpec argument) {
        return "| `%s` | %s |\n".formatted(term.replace("|", "\\|"), text(argument.description()));
    }

    private static String text(String... lines) {
        return String.join(" ", lines).replace("%%", "%").replace("|", "\\|").replace("<", "&lt;").replace("*", "\\*");
    }
}
